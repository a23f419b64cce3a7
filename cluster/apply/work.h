// Begins, ends and cancels the timed steps of a VM's operations (state/vm_transition.h).
#pragma once

#include <cstdint>
#include <string_view>

#include "cluster/apply/change.h"

namespace failsim {

// Starts the timer of the step that the VM has just entered. end_work() clears it.
void begin_work(Change& change, pb::Vm& vm);
void end_work(pb::Vm& vm);
// Abandons the current operation and turns the VM off. `task` ends when the VM is off.
void cut_short(Change& change, pb::Vm& vm, TaskId task);
void turn_off_at_work(Change& change, pb::Vm vm);
// The same for the cluster's own sake, which leaves what an operator wants of the VM as it is.
void give_up_work_for_eviction(Change& change, pb::Vm vm);
// Returns false if the task has no timed step that can be canceled.
bool cancel_work(Change& change, const pb::Task& task);
void take_turn(Change& change, const pb::Vm& found);

// The values of VMUndoAction. A VM that is not Undoable always uses kKeep.
enum class UndoAction : std::uint8_t { kDiscard, kKeep, kMerge };
UndoAction undo_action(const ClusterState& state, const pb::Vm& vm);
// Called when the guest stops writing.
void close_undo_disks(Change& change, pb::Vm& vm);
void empty_undo_disks(Change& change, pb::Vm& vm, std::string_view how);

}  // namespace failsim
