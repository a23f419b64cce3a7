// Applies the requests for checkpoints. A checkpoint saves the settings of its VM, but neither the
// guest's memory nor the contents of its disks.
#pragma once

#include "cluster/apply/change.h"

namespace failsim {

void apply_create_checkpoint(Change& change, const pb::Request::CreateCheckpoint& request);
void apply_restore_checkpoint(Change& change, const pb::Request::RestoreCheckpoint& request);
void apply_rename_checkpoint(Change& change, const pb::Request::RenameCheckpoint& request);
void apply_delete_checkpoint(Change& change, const pb::Request::DeleteCheckpoint& request);

}  // namespace failsim
