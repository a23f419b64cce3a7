// Storage migration: moves a VM's files, its configuration or one of its disks to another volume,
// at the Speed of the slower volume.
#pragma once

#include <optional>
#include <string>

#include "cluster/apply/change.h"

namespace failsim {

void apply_move_storage(Change& change, const pb::Request::MoveStorage& request);

// Returns the move that gives the disk its new path, or nothing if that takes no time.
std::optional<pb::Vm::StorageMove> disk_move(const ClusterState& state, const pb::Vm& user,
                                             const pb::Disk& disk, const std::string& path);
std::optional<Error> storage_move_refused(const ClusterState& state, const pb::Vm& vm,
                                          const pb::Vm::StorageMove& move);
// Accepts the request with the move's task.
void begin_storage_move(Change& change, pb::Vm vm, pb::Vm::StorageMove move);

void finish_storage_move(Change& change, pb::Vm& vm);
void end_storage_move(Change& change, pb::Vm& vm, const pb::Failure& failure);
// Fails the move because the node that performs it can no longer do so.
void abort_storage_move(Change& change, pb::Vm& vm, const std::string& reason);

}  // namespace failsim
