#include "cluster/apply/storage_move.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "cluster/apply/disks.h"
#include "cluster/apply/volume.h"
#include "cluster/apply/work.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/state/disks.h"
#include "cluster/state/object_name.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/volumes.h"

namespace failsim {
namespace {

// Returns an empty name for a disk that is on no volume.
std::string source_volume(const ClusterState& state, const pb::Vm& vm,
                          const pb::Vm::StorageMove& move) {
  return move.disk().empty() ? volume_of(vm) : volume_of_path(state, move.disk());
}

Duration duration_of(const ClusterState& state, const pb::Vm& vm, const pb::Vm::StorageMove& move) {
  const std::string from = source_volume(state, vm, move);
  return std::max(from.empty() ? 0 : time_to_pass(state, from, vm.owner(), move.bytes()),
                  time_to_pass(state, move.to(), vm.owner(), move.bytes()));
}

std::optional<Error> destination_refused(const ClusterState& state, const pb::Vm& vm,
                                         const pb::Vm::StorageMove& move) {
  if (move.to() == volume_of(vm)) {
    return Error{Code::kInvalidParameter,
                 "The files of VM '" + vm.name() + "' are already on '" + move.to() + "'.",
                 "Choose another volume: 'failsim volume list'."};
  }
  if (move.keeps_disks()) return std::nullopt;
  for (const pb::Disk* disk : disks_to_move(state, vm, move.to())) {
    const std::string path = path_on(disk->path(), move.to());
    if (!find_disk(state, path)) continue;
    return Error{Code::kFileExists, "The file '" + path + "' exists.",
                 "Delete it, or choose another volume."};
  }
  return std::nullopt;
}

// A disk stays where it is if another one has taken its new path meanwhile.
void move_disks(Change& change, const pb::Vm& vm, const std::string& to) {
  const ClusterState& state = change.state();
  if (state.disks().empty()) return;
  std::set<std::string> moving = {folded(own_disk_path(vm))};
  std::set<std::string> taken;
  for (const pb::Disk* disk : disks_to_move(state, vm, to)) {
    const std::string path = path_on(disk->path(), to);
    if (!find_disk(state, path) && taken.insert(folded(path)).second)
      moving.insert(folded(disk->path()));
  }
  move_paths(change, [&](const std::string& path) {
    return moving.contains(folded(path)) ? path_on(path, to) : path;
  });
}

}  // namespace

std::optional<Error> storage_move_refused(const ClusterState& state, const pb::Vm& vm,
                                          const pb::Vm::StorageMove& move) {
  const std::string& to = move.to();
  const std::string files = "The files of VM '" + vm.name() + "'";
  if (auto error = vm_busy(vm)) return error;
  if (state.open_migration(vm) != nullptr) {
    return Error{Code::kInvalidState, "VM '" + vm.name() + "' has a queued migration.",
                 "Wait for it, or run 'failsim migrate cancel " + quoted_name(vm.name()) + "'."};
  }
  std::vector<std::string> needed = volumes_of(state, vm);
  needed.push_back(to);
  for (const std::string& volume : needed) {
    if (auto error = volume_unavailable(state, volume)) return error;
  }
  const pb::Node& owner = *state.node(vm.owner());
  if (!owner_lives(state, vm)) {
    return Error{Code::kNodeNotAvailable, "The owner of VM '" + vm.name() + "' is not Up.",
                 "Wait until the VM has failed over."};
  }
  if (const auto why = lacks_space(state, to, move.bytes())) {
    return Error{Code::kWriteFault, files + " cannot be moved. " + *why,
                 "Choose another volume, or raise the Size of this one."};
  }
  const std::vector<const pb::Vm*> owned = state.groups_on(owner.id());
  const auto moving = static_cast<std::uint64_t>(std::count_if(
      owned.begin(), owned.end(), [](const pb::Vm* one) { return one->has_storage_move(); }));
  if (moving <
      state.property(ObjectKind::kNode, owner.name(), "MaximumStorageMigrations").number()) {
    return std::nullopt;
  }
  return Error{Code::kClusterBusy,
               owner.name() + " has reached its limit of " + std::to_string(moving) +
                   " storage moves (MaximumStorageMigrations).",
               "Try again when a storage move has ended: 'failsim task list'."};
}

void begin_storage_move(Change& change, pb::Vm vm, pb::Vm::StorageMove move) {
  const ClusterState& state = change.state();
  move.set_task(change.create_task("move-storage", "vm/" + vm.name()));
  move.mutable_wait()->set_since_ns(state.policy_time());
  move.mutable_wait()->set_until_ns(state.policy_time() + duration_of(state, vm, move));
  change.vm_event("storage-moves", vm)
      .text("from", move.disk().empty() ? volume_of(vm) : move.disk())
      .text("to", move.to())
      .number("bytes", move.bytes());
  change.accept(move.task());
  *vm.mutable_storage_move() = std::move(move);
  change.put(std::move(vm));
}

void apply_move_storage(Change& change, const pb::Request::MoveStorage& request) {
  ClusterState& state = change.state();
  const pb::Vm* vm = state.vm(request.vm());
  if (vm == nullptr) return change.refuse(no_such_vm(request.vm()));
  if (request.volume().empty()) {
    return change.refuse({Code::kInvalidParameter, "The target volume is missing.",
                          "Give it with --to; 'failsim volume list' shows the volumes."});
  }
  const std::optional<pb::SharedVolume> target = known_volume(change, request.volume());
  if (!target) return;
  pb::Vm::StorageMove move;
  move.set_to(target->name());
  move.set_keeps_disks(request.keep_disks());
  move.set_bytes(move.keeps_disks() ? bytes_without_disks(state, *vm)
                                    : bytes_to_move(state, *vm, move.to()));
  if (const auto error = vm_busy(*vm)) return change.refuse(*error);
  if (const auto error = destination_refused(state, *vm, move)) return change.refuse(*error);
  if (const auto error = storage_move_refused(state, *vm, move)) return change.refuse(*error);
  if (move.keeps_disks()) separate_own_disk(state, *vm);
  begin_storage_move(change, *vm, std::move(move));
}

std::optional<pb::Vm::StorageMove> disk_move(const ClusterState& state, const pb::Vm& user,
                                             const pb::Disk& disk, const std::string& path) {
  const std::string from = volume_of_path(state, disk.path());
  const std::string to = volume_of_path(state, path);
  if (from == to) return std::nullopt;
  pb::Vm::StorageMove move;
  move.set_to(to.empty() ? from : to);
  move.set_bytes(file_bytes_of(disk));
  move.set_disk(disk.path());
  move.set_disk_to(path);
  if (duration_of(state, user, move) == 0) return std::nullopt;
  return move;
}

void finish_storage_move(Change& change, pb::Vm& vm) {
  const pb::Vm::StorageMove move = vm.storage_move();
  if (move.disk().empty()) {
    if (!move.keeps_disks()) move_disks(change, vm, move.to());
    move_other_files(change.state(), vm, move.to(), move.keeps_disks());
    vm.set_volume(move.to());
  } else if (find_disk(change.state(), move.disk()) && !find_disk(change.state(), move.disk_to())) {
    move_paths(change, [&move](const std::string& path) {
      return folded(path) == folded(move.disk()) ? move.disk_to() : path;
    });
  } else {
    return abort_storage_move(change, vm, "the disk is gone, or its new path is taken");
  }
  change.vm_event("storage-moved", vm).text("to", move.to());
  end_storage_move(change, vm, {});
}

void end_storage_move(Change& change, pb::Vm& vm, const pb::Failure& failure) {
  change.complete(vm.storage_move().task(), result_of(failure), error_of(failure));
  vm.clear_storage_move();
}

void abort_storage_move(Change& change, pb::Vm& vm, const std::string& reason) {
  end_storage_move(change, vm,
                   failure_of(VMTaskResult::kUnexpectedError,
                              "The files of VM '" + vm.name() + "' stay on '" + volume_of(vm) +
                                  "': " + reason + ".",
                              "Move them again."));
}

}  // namespace failsim
