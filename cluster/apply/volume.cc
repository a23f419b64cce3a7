#include "cluster/apply/volume.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "cluster/apply/configuration.h"
#include "cluster/apply/needs.h"
#include "cluster/apply/work.h"
#include "cluster/base/unicode.h"
#include "cluster/state/affinity.h"
#include "cluster/state/disks.h"
#include "cluster/state/object_name.h"
#include "cluster/state/storage_silence.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/volumes.h"

namespace failsim {
namespace {

std::string of_volume_called(const std::string& name) {
  return "Volume '" + name + "'";
}

void put_volume(Change& change, pb::SharedVolume volume) {
  change.applied().volumes = true;
  change.state().put(std::move(volume));
}

void enter_state(Change& change, pb::SharedVolume volume, const VolumeTransition& turn) {
  const ClusterState& state = change.state();
  const pb::Node& coordinator = *state.node(turn.coordinator);
  change.event("volume-state", "volume/" + volume.name(), turn.coordinator)
      .named("from", volume.state())
      .named("to", turn.to)
      .text("coordinator", coordinator.name())
      .reason(turn.reason);
  volume.set_state(turn.to);
  volume.set_since_ns(state.policy_time());
  volume.set_coordinator(turn.coordinator);
  volume.set_coordinator_incarnation(coordinator.incarnation());
  mark_vms_on_volume(change, volume.name());
  put_volume(change, std::move(volume));
}

// Whoever has asked sees at once what follows from it.
void accept_for_volume(Change& change, const std::string& name, std::string_view kind) {
  const TaskId task = change.create_task(kind, "volume/" + name);
  change.accept(task);
  if (change.state().volumes().contains(name)) settle_volume(change, name);
  change.complete(task, VMTaskResult::kSuccess);
}

void set_offline(Change& change, const std::string& typed, bool is_offline) {
  std::optional<pb::SharedVolume> volume = known_volume(change, typed);
  if (!volume) return;
  volume->set_is_offline(is_offline);
  put_volume(change, *volume);
  accept_for_volume(change, volume->name(), is_offline ? "offline" : "online");
}

}  // namespace

void settle_volume(Change& change, const std::string& name) {
  const ClusterState& state = change.state();
  put_volume(change, volume_named(state, name));
  for (;;) {
    const pb::SharedVolume volume = volume_named(state, name);
    const std::optional<VolumeTransition> turn = next_transition(state, volume);
    if (!turn || turn->at > state.policy_time()) return;
    enter_state(change, volume, *turn);
  }
}

std::optional<pb::SharedVolume> known_volume(Change& change, const std::string& typed) {
  const std::string name = volume_called(change.state(), typed);
  if (change.state().has(ObjectKind::kVolume, name)) return volume_named(change.state(), name);
  change.refuse(no_such_volume(typed));
  return std::nullopt;
}

void balance_volumes(Change& change, NodeId to) {
  const ClusterState& state = change.state();
  if (state.cluster_dword("CsvBalancer") == 0 || state.node(to)->paused()) return;
  std::map<NodeId, std::size_t> coordinated;
  std::vector<pb::SharedVolume> movable;
  for (const auto& [name, volume] : state.volumes()) {
    ++coordinated[volume->coordinator()];
    if (is_usable(state, name) && reaches(state, to, name) &&
        coordinator_by_rule(state, name) == kNoNode) {
      movable.push_back(*volume);
    }
  }
  const auto load = [&](const pb::SharedVolume& volume) {
    return coordinated[volume.coordinator()];
  };
  while (!movable.empty()) {
    const auto next = std::ranges::max_element(movable, {}, load);
    if (load(*next) < coordinated[to] + 2) return;
    --coordinated[next->coordinator()];
    ++coordinated[to];
    enter_state(change, *next, {pb::VOLUME_PAUSED, to, 0, why(Why::VOLUMES_BALANCED)});
    settle_volume(change, next->name());
    movable.erase(next);
  }
}

std::optional<Error> volume_unavailable(const ClusterState& state, const std::string& name) {
  if (is_usable(state, name) || volume_named(state, name).state() == pb::VOLUME_PAUSED) {
    return std::nullopt;
  }
  return Error{Code::kInvalidState, of_volume_called(name) + " is Unavailable.",
               "'failsim volume show " + quoted_name(name) + "' shows the cause."};
}

void apply_add_volume(Change& change, const pb::Request::AddVolume& request) {
  const ClusterState& state = change.state();
  if (const auto error = volume_name_refused(request.name())) return change.refuse(*error);
  const std::string known = volume_called(state, request.name());
  if (state.has(ObjectKind::kVolume, known)) {
    return change.refuse({Code::kAlreadyExists, "A volume called '" + known + "' already exists.",
                          "Choose another name."});
  }
  if (state.volumes().size() >= kVolumesMax) {
    return change.refuse({Code::kNoSystemResources,
                          "A cluster has " + std::to_string(kVolumesMax) + " volumes at most.",
                          "Remove one: 'failsim volume list'."});
  }
  settle_volume(change, first_volume(state));
  put_volume(change, volume_named(state, known));
  change.event("volume-added", "volume/" + known, volume_named(state, known).coordinator());
  accept_for_volume(change, known, "add");
}

void apply_remove_volume(Change& change, const pb::Request::RemoveVolume& request) {
  const std::optional<pb::SharedVolume> volume = known_volume(change, request.volume());
  if (!volume) return;
  if (const auto vms = vms_on_volume(change.state(), volume->name()); !vms.empty()) {
    return change.refuse(
        {Code::kNotEmpty,
         of_volume_called(volume->name()) + " contains files of VM '" + vms.front() + "'.",
         "Move them with 'failsim vm move-storage', or delete the VM."});
  }
  for (const auto& [key, disk] : change.state().disks()) {
    if (volume_of_path(change.state(), disk->path()) != volume->name()) continue;
    return change.refuse({Code::kNotEmpty,
                          of_volume_called(volume->name()) + " contains '" + disk->path() + "'.",
                          "Delete the disk with 'failsim disk delete'."});
  }
  change.event("volume-removed", "volume/" + volume->name());
  change.applied().volumes = true;
  forget_member(change, {ObjectKind::kVolume, volume->name()});
  change.state().erase_volume(volume->name());
  accept_for_volume(change, volume->name(), "remove");
}

void apply_online_volume(Change& change, const pb::Request::OnlineVolume& request) {
  set_offline(change, request.volume(), false);
}

void apply_offline_volume(Change& change, const pb::Request::OfflineVolume& request) {
  set_offline(change, request.volume(), true);
}

void apply_move_volume(Change& change, const pb::Request::MoveVolume& request) {
  const ClusterState& state = change.state();
  const std::optional<pb::SharedVolume> volume = known_volume(change, request.volume());
  if (!volume) return;
  const std::string& name = volume->name();
  if (const auto error = volume_unavailable(state, name)) return change.refuse(*error);
  const NodeId to = request.target() != kNoNode
                        ? request.target()
                        : best_coordinator(state, name, volume->coordinator());
  const pb::Node* node = state.node(to);
  if (node == nullptr || node->paused() || !reaches(state, to, name)) {
    return change.refuse({Code::kHostNodeNotAvailable,
                          of_volume_called(name) +
                              " moves only to a node that is Up, not paused, and reaches its disk.",
                          "See 'failsim volume show " + quoted_name(name) + "'."});
  }
  if (to != volume->coordinator()) {
    enter_state(change, *volume, {pb::VOLUME_PAUSED, to, 0, in_words("a client has moved it")});
  }
  accept_for_volume(change, name, "move");
}

void apply_turns(Change& change, const pb::Command::Turns& command) {
  for (const std::string& name : command.volumes()) {
    if (change.state().volumes().contains(name)) settle_volume(change, name);
  }
  for (const std::string& name : command.vms()) {
    if (const pb::Vm* vm = change.state().vm(name)) take_turn(change, *vm);
  }
}

void apply_storage_seen(Change& change, const pb::Command::StorageSeen& command) {
  const pb::Node* found = change.state().node(command.node());
  const bool is_silent = command.silent_ns() != 0;
  if (!lives(change.state(), command.node(), command.incarnation()) ||
      is_storage_silent(*found) == is_silent) {
    return change.too_late();
  }
  pb::Node node = *found;
  const Duration silence =
      change.wall_time() - std::max(command.silent_ns(), node.storage_silent_ns());
  const auto silent_ms = static_cast<std::uint64_t>(std::max<Duration>(silence, 0) / kMillisecond);
  const std::string object = "node/" + node.name();
  if (is_silent) {
    change.event("storage-silent", object, node.id()).number("for_ms", silent_ms);
  } else {
    change.event("storage-silence-ended", object, node.id())
        .number("for_ms", silent_ms)
        .flag("has_expired", command.has_expired());
  }
  node.set_storage_silent_ns(command.silent_ns());
  change.put(std::move(node));
}

}  // namespace failsim
