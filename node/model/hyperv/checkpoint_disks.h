// The differencing disks (.avhdx) that checkpoints put on top of the disks of a VM.
//
// A checkpoint freezes the disk that the VM was writing to, and the VM continues with a new
// differencing disk, which is named after the checkpoint. These disks have no rows and use no
// space: they follow from the checkpoints, and go with them.
#pragma once

#include <string>
#include <vector>

#include "cluster/proto/hardware.pb.h"
#include "cluster/proto/state.pb.h"

namespace failsim::model {

struct CheckpointDisk {
  std::string path;
  std::string parent;
  std::string base;        // the disk at the end of the chain of parents
  bool is_in_use = false;  // It is in the chain that the VM uses now.
};

// Returns the file that a VM with the disk `base` writes to.
std::string written_disk(const pb::Vm& vm, const pb::Hardware& hardware, const std::string& base);
std::vector<CheckpointDisk> checkpoint_disks(const pb::Vm& vm, const pb::Hardware& hardware);

}  // namespace failsim::model
