#include "cluster/apply/checkpoints.h"

#include <algorithm>
#include <optional>
#include <string>

#include "cluster/apply/vm.h"
#include "cluster/apply/vm_settings.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/hardware/hardware.h"

namespace failsim {
namespace {

// Returns the position of the checkpoint with this ID, or of the only one with this name.
Result<int> checkpoint_called(const HardwareEdit& edit, const std::string& typed) {
  const auto& all = edit.hardware.checkpoints();
  const std::string wanted = folded(typed);
  const auto matches = [&wanted](const pb::Checkpoint& one) {
    return one.id() == wanted || folded(one.name()) == wanted;
  };
  const auto count = std::ranges::count_if(all, matches);
  if (count == 1) return static_cast<int>(std::ranges::find_if(all, matches) - all.begin());
  return Error{count == 0 ? Code::kNotFound : Code::kInvalidParameter,
               "VM '" + edit.vm.name() + "' has " +
                   (count == 0 ? "no checkpoint" : "several checkpoints") + " called '" +
                   shortened(typed) + "'.",
               "Give a name or an ID from 'failsim checkpoint list' with --name."};
}

std::optional<Error> checkpoint_refused(const HardwareEdit& edit, const std::string& name) {
  const std::string vm = "VM '" + edit.vm.name() + "'";
  if (effective_options(edit.hardware.settings().options()).checkpoint_type() ==
      pb::CHECKPOINTS_DISABLED) {
    return Error{Code::kInvalidState, "Checkpoints of " + vm + " are disabled.",
                 "Enable them with 'failsim vm set --checkpoint-type'."};
  }
  if (edit.hardware.checkpoints_size() >= kMostCheckpoints) {
    return Error{Code::kNoSystemResources,
                 vm + " has " + std::to_string(kMostCheckpoints) + " checkpoints.",
                 "Delete one first."};
  }
  return setting_refused("--name", name);
}

}  // namespace

std::optional<Error> create_checkpoint(const Change& change, HardwareEdit& edit,
                                       const pb::Request::CreateCheckpoint& request) {
  if (auto error = checkpoint_refused(edit, request.name())) return error;
  const std::string number = std::to_string(change.state().cluster().last_task() + 1);
  pb::Checkpoint& checkpoint = *edit.hardware.add_checkpoints();
  checkpoint.set_id(folded(make_guid(change.state(), "checkpoint/" + number, change.index())));
  checkpoint.set_name(request.name().empty() ? edit.vm.name() + " - " + number : request.name());
  checkpoint.set_created_ms(change.wall_time() / kMillisecond);
  checkpoint.set_parent(edit.hardware.current_checkpoint());
  *checkpoint.mutable_settings() = edit.settings();
  checkpoint.set_first_switch(edit.first_switch);
  checkpoint.set_memory_bytes(edit.vm.config().memory_bytes());
  checkpoint.set_maximum_memory_mb(edit.maximum_memory_mb);
  edit.hardware.set_current_checkpoint(checkpoint.id());
  return std::nullopt;
}

std::optional<Error> restore_checkpoint(const Change& change, HardwareEdit& edit,
                                        const pb::Request::RestoreCheckpoint& request) {
  const ClusterState& state = change.state();
  const Result<int> position = checkpoint_called(edit, request.checkpoint());
  if (!position) return position.error();
  if (auto error = edit.unless_off(state, "its current checkpoint")) return error;
  const pb::Checkpoint& checkpoint = edit.hardware.checkpoints(position.value());
  edit.settings() = checkpoint.settings();
  edit.first_switch = checkpoint.first_switch();
  edit.hardware.set_current_checkpoint(checkpoint.id());
  if (auto error = validate(*find(ObjectKind::kVm, "VirtualSwitch"), Value::sz(edit.first_switch)))
    return error;
  if (checkpoint.memory_bytes() == 0) return std::nullopt;
  edit.maximum_memory_mb = checkpoint.maximum_memory_mb();
  return set_startup_memory(state, edit, checkpoint.memory_bytes());
}

std::optional<Error> rename_checkpoint(const Change&, HardwareEdit& edit,
                                       const pb::Request::RenameCheckpoint& request) {
  const Result<int> position = checkpoint_called(edit, request.checkpoint());
  if (!position) return position.error();
  if (request.to().empty())
    return Error{Code::kInvalidParameter, "A checkpoint needs a name.", "Give one with --to."};
  edit.hardware.mutable_checkpoints(position.value())->set_name(request.to());
  return setting_refused("--to", request.to());
}

// The children of the checkpoint become children of its parent.
std::optional<Error> delete_checkpoint(const Change&, HardwareEdit& edit,
                                       const pb::Request::DeleteCheckpoint& request) {
  const Result<int> position = checkpoint_called(edit, request.checkpoint());
  if (!position) return position.error();
  const pb::Checkpoint gone = edit.hardware.checkpoints(position.value());
  edit.hardware.mutable_checkpoints()->DeleteSubrange(position.value(), 1);
  for (pb::Checkpoint& other : *edit.hardware.mutable_checkpoints()) {
    if (other.parent() == gone.id()) other.set_parent(gone.parent());
  }
  if (edit.hardware.current_checkpoint() == gone.id())
    edit.hardware.set_current_checkpoint(gone.parent());
  return std::nullopt;
}

}  // namespace failsim
