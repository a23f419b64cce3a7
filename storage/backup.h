// A backup of the cluster's database: what the store of one node held, in the form of a recording
// without steps (recording.h). The disks of the VMs are not in it.
#pragma once

#include <string>

#include "storage/recording.h"

namespace failsim {

// An error unless the file is whole and of this cluster.
inline Result<Recording> read_backup(const std::string& path, const pb::Bootstrap& cluster) {
  Result<Recording> backup = Recording::read(path);
  if (!backup) {
    return Error{backup.error().code,
                 "The file is not a complete backup. " + backup.error().message,
                 "Give a file that 'failsim backup' wrote."};
  }
  const pb::Bootstrap of_backup = backup.value().config().bootstrap;
  if (of_backup.cluster_id() == cluster.cluster_id()) return backup;
  return Error{Code::kInvalidData,
               path + " is a backup of another cluster, called '" + of_backup.cluster_name() + "'.",
               "A backup can be restored only to the cluster that it was taken from."};
}

}  // namespace failsim
