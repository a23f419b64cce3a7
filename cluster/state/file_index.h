// Finds the VMs that depend on a file or a volume, so that a failure costs only what it affects.
//
// The index follows from the rows of VMs, hardware and disks in a ClusterState, in whatever order
// they are put. Each update takes the former row and the new one, either of which may be null.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cluster/proto/hardware.pb.h"
#include "cluster/proto/state.pb.h"
#include "cluster/state/shared_map.h"

namespace failsim {

class FileIndex {
 public:
  void update_vm(const pb::Vm* former, const pb::Vm* row);
  void update_hardware(const pb::Hardware* former, const pb::Hardware* row);
  void update_disk(const pb::Disk* former, const pb::Disk* row);

  // Both include the VMs that reach a file only through their differencing disks.
  std::set<std::string> vms_using(const std::string& path) const;
  std::set<std::string> vms_on(const std::string& volume) const;

 private:
  using Edges = SharedMap<std::pair<std::string, std::string>>;

  void add_users(std::vector<std::string> paths, std::set<std::string>& vms) const;

  Edges own_volumes_;  // A volume, and a VM that lives there or is moving there.
  Edges users_;        // A folded path, and a VM that has this file or configuration folder.
  Edges children_;     // The folded paths of a parent and of its differencing disk.
};

// Returns the folder with backslashes, and with one at its end.
std::string as_folder(std::string path);

}  // namespace failsim
