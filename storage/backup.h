// Reads a backup of the cluster database. A backup is one node's copy of the database, stored as a
// recording without steps (recording.h). It does not include the disks of the VMs.
#pragma once

#include <string>

#include "storage/recording.h"

namespace failsim {

// Returns an error unless the file is complete and belongs to this cluster.
inline Result<Recording> read_backup(const std::string& path, const pb::Bootstrap& cluster) {
  Result<Recording> backup = Recording::read(path);
  if (!backup) {
    return Error{backup.error().code,
                 "The file is not a complete backup. " + backup.error().message,
                 "Give a file that 'failsim backup' wrote."};
  }
  if (backup.value().store_format() > kStoreFormat) {
    return Error{Code::kInvalidData, "A newer release of failsim wrote the backup " + path + ".",
                 "Restore it with that release."};
  }
  const pb::Bootstrap of_backup = backup.value().config().bootstrap;
  if (of_backup.cluster_id() == cluster.cluster_id()) return backup;
  return Error{Code::kInvalidData,
               path + " is a backup of another cluster, called '" + of_backup.cluster_name() + "'.",
               "A backup can be restored only to the cluster that it was taken from."};
}

}  // namespace failsim
