// Applies the requests for checkpoints. A checkpoint saves the settings of its VM, but neither the
// guest's memory nor the contents of its disks.
#pragma once

#include <optional>

#include "cluster/apply/hardware_edit.h"

namespace failsim {

std::optional<Error> create_checkpoint(const Change& change, HardwareEdit& edit,
                                       const pb::Request::CreateCheckpoint& request);
std::optional<Error> restore_checkpoint(const Change& change, HardwareEdit& edit,
                                        const pb::Request::RestoreCheckpoint& request);
std::optional<Error> rename_checkpoint(const Change& change, HardwareEdit& edit,
                                       const pb::Request::RenameCheckpoint& request);
std::optional<Error> delete_checkpoint(const Change& change, HardwareEdit& edit,
                                       const pb::Request::DeleteCheckpoint& request);

}  // namespace failsim
