// Decides how much memory to count for the VMs of a file that a cluster of failsim cannot have as
// they are. In failsim a VM never has less than its startup memory, and it must fit on its node
// even while it is off. On Windows neither is true.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "tools/backend/cluster_file/cluster_file.h"

namespace failsim::whatif {

struct VmMemory {
  std::uint64_t assigned_bytes = 0;  // 0 if the file gives only the startup memory
  bool is_stopped = false;           // off or saved
};

// A running VM counts with the larger of its startup and its assigned memory. If the VMs of a node
// do not fit that way, this lowers their sizes in the steps of `file`, and adds a warning.
void fit_vm_memory(const std::map<std::string, VmMemory>& vms, ClusterFile& file);

}  // namespace failsim::whatif
