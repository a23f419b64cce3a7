#include "cluster/state/migration_check.h"

#include <algorithm>
#include <cassert>
#include <iterator>

#include "cluster/base/units.h"
#include "cluster/event/reasons.h"
#include "cluster/state/object_name.h"
#include "cluster/state/placement_filters.h"
#include "cluster/state/vm_row.h"
#include "cluster/vm/vm_state.h"

namespace failsim {
namespace {

constexpr std::string_view kReturnNames[] = {
    "Completed with No Error", "Not Supported",          "Failed", "Timeout", "Invalid Parameter",
    "Invalid State",           "Incompatible Parameters"};

// One migration looked at from all sides.
class Check {
 public:
  Check(const ClusterState& state, const pb::Vm& vm, const pb::Node& target,
        const pb::Request::Migrate& asked)
      : state_(state), vm_(vm), source_(*state.node(vm.owner())), target_(target), asked_(asked) {}

  std::vector<FailedCheck> run() {
    vm_state();
    place();
    return std::move(failed_);
  }

 private:
  void vm_state();
  void place();
  void filter(const planner::Refusal& refusal);
  // Its memory goes along, while it runs.
  bool is_live() const { return asked_.type() == pb::MOVE_LIVE; }
  bool may_be_off() const { return is_off(vm_) && !is_live(); }

  void fail(std::string_view check, CheckReturn returns, Code code, std::string message,
            std::string next) {
    failed_.push_back({check, returns, {code, std::move(message), std::move(next)}});
  }
  std::string vm() const { return "VM '" + vm_.name() + "'"; }

  const ClusterState& state_;
  const pb::Vm& vm_;
  const pb::Node& source_;
  const pb::Node& target_;
  const pb::Request::Migrate& asked_;
  std::vector<FailedCheck> failed_;
};

void Check::vm_state() {
  const pb::Task* task = state_.open_migration(vm_);
  // One whose MigrationState is 0 again comes to its end, and the next one waits for that.
  const bool is_over = task == state_.job_of(vm_) && task != nullptr && task->job().phase() == 0;
  if (task != nullptr && !is_over) {
    const bool waits = task->job().queued_index() != 0;
    fail(
        "migrations", CheckReturn::kInvalidState, Code::kClusterBusy,
        vm() +
            (waits ? " already has a queued migration (job " : " is already being migrated (job ") +
            std::to_string(task->id()) + ").",
        "Wait for it, or run 'failsim migrate cancel " + quoted_name(vm_.name()) + "'.");
  }
  if (vm_.has_storage_move()) {
    const Error error = *vm_busy(vm_);
    fail("migrations", CheckReturn::kInvalidState, Code::kClusterBusy, error.message, error.next);
  }
  if (vm_.requested() == pb::REQUESTED_OFFLINE) {
    return fail("VM state", CheckReturn::kInvalidState, Code::kClusterBusy,
                vm() + " is being taken offline.",
                "Try again when that has ended: 'failsim task list'.");
  }
  if (may_be_off()) return;
  const auto state = vm_state_of(vm_.state()).value_or(VmState::kInvalid);
  if (!is_live()) {
    const auto plan = plan_of(method_of(asked_.type()), state, vm_.name());
    const bool is_at_rest = !vm_.has_operation() && vm_.job() == 0;
    if (plan.ok() && is_at_rest) return;
    const Error error = plan.ok() ? Error{Code::kClusterBusy, vm() + " is being changed.",
                                          "Try again when that has ended: 'failsim task list'."}
                                  : plan.error();
    return fail("VM state", CheckReturn::kInvalidState, error.code, error.message, error.next);
  }
  if (state == VmState::kRunning && !vm_.has_operation()) return;
  if (is_starting(vm_)) return;  // it waits until the VM runs
  std::string next = "Start it first: 'failsim vm start " + quoted_name(vm_.name()) + "'.";
  if (is_off(vm_)) {
    next = "Start it first, or move it with a quick migration: --type quick.";
  } else if (vm_.has_operation()) {
    next = "Try again when its current operation has ended: 'failsim task list'.";
  } else if (state == VmState::kPaused) {
    next = "Resume it first: 'failsim vm resume " + quoted_name(vm_.name()) + "'.";
  }
  fail("VM state", CheckReturn::kInvalidState, Code::kInvalidState,
       vm() + " is " + std::string(name(state)) + " and only a Running VM can be migrated live.",
       next);
}

void Check::place() {
  if (asked_.source() != kNoNode && asked_.source() != vm_.owner()) {
    fail("source", CheckReturn::kInvalidParameter, Code::kInvalidParameter,
         vm() + " is on " + source_.name() + " and not on " + state_.names().node(asked_.source()) +
             ".",
         "Check its owner node ('failsim vm show " + quoted_name(vm_.name()) +
             "'), or leave out --from.");
  }
  if (target_.id() == vm_.owner()) {
    fail("target", CheckReturn::kInvalidParameter, Code::kInvalidParameter,
         vm() + " is on " + target_.name() + " already.",
         "Choose another node: 'failsim node list'.");
  }
  const planner::Way way = may_be_off() ? planner::Way::kOwnership
                           : is_live()  ? planner::Way::kLiveMigration
                                        : planner::Way::kStopAndStart;
  planner::Demand demand(state_, &vm_, pb::TRIGGER_MOVE, way);
  demand.ignores_lock = asked_.ignore_locked();
  const std::vector<planner::Refusal> refusals = planner::refusals(demand, target_);
  const auto about_group = std::ranges::find_if(refusals, [](const planner::Refusal& refusal) {
    return refusal.filter > planner::FilterId::kNotPaused;
  });
  for (auto refusal = refusals.begin(); refusal != about_group; ++refusal) filter(*refusal);
  if (!owner_lives(state_, vm_)) {
    fail("source", CheckReturn::kFailed, Code::kNodeNotAvailable,
         "The owner of " + vm() + ", " + source_.name() + ", is not Up.",
         vm_.is_unclustered() ? "Reconnect or start the node." : "Wait until the VM has failed over.");
  }
  for (auto refusal = about_group; refusal != refusals.end(); ++refusal) filter(*refusal);
}

// Reports a filter of the planner under the name and the return value of its check.
void Check::filter(const planner::Refusal& refusal) {
  using enum planner::FilterId;
  const auto report = [&](std::string_view check, CheckReturn returns) {
    const bool is_about_target = refusal.filter == kMemory || refusal.filter == kProcessor ||
                                 refusal.filter == kSwitch || refusal.filter == kVersion;
    failed_.push_back({check, returns, refusal.error, is_about_target && is_live()});
  };
  const auto report_once = [&](std::string_view check) {
    if (failed_.empty() || failed_.back().check != check) report(check, CheckReturn::kFailed);
  };
  switch (refusal.filter) {
    case kNodeUp:
    case kNotPaused:
      return report_once("target");
    case kLock:
      return report("lock", CheckReturn::kInvalidState);
    case kPossibleOwners:
    case kAntiAffinity:
      return report_once("owners");
    case kSourceMigrates:
    case kTargetMigrates:
      return report("migration limits", CheckReturn::kNotSupported);
    case kStorageAnswers:
      return report(planner::filter_of(refusal.filter).label, CheckReturn::kFailed);
    case kMemory:
      if (target_.id() != vm_.owner()) report_once("memory");
      return;
    default:
      return report(planner::filter_of(refusal.filter).label, CheckReturn::kIncompatibleParameters);
  }
}

}  // namespace

VmMethod method_of(pb::MoveType type) {
  switch (type) {
    case pb::MOVE_QUICK:
      return VmMethod::kSave;
    case pb::MOVE_SHUTDOWN:
      return VmMethod::kShutdown;
    default:
      return VmMethod::kTurnOff;
  }
}

std::string_view name(CheckReturn value) {
  const auto index = static_cast<std::size_t>(value);
  assert(index < std::size(kReturnNames));
  return kReturnNames[index];
}

std::vector<FailedCheck> failed_checks(const ClusterState& state, const pb::Vm& vm,
                                       const pb::Request::Migrate& asked) {
  const pb::Node* node = state.node(asked.target());
  if (node != nullptr) return Check(state, vm, *node, asked).run();
  if (asked.target() == kNoNode && asked.target_name().empty()) {
    return {{"target",
             CheckReturn::kFailed,
             {Code::kNoPossibleOwner, "No other node that is Up can take VM '" + vm.name() + "'.",
              "'failsim explain placement " + quoted_name(vm.name()) +
                  "' shows why each node is rejected."}}};
  }
  const std::string named =
      asked.target_name().empty() ? node_name(asked.target()) : asked.target_name();
  return {{"target", CheckReturn::kInvalidParameter, no_such_node(named)}};
}

bool fails_in_setup(const std::vector<FailedCheck>& failed) {
  return !failed.empty() && std::ranges::all_of(failed, &FailedCheck::is_made_in_setup);
}

std::optional<Error> new_obstacle(const ClusterState& state, const pb::MigrationJob& job) {
  planner::Demand demand(state, state.vm(job.vm()), pb::TRIGGER_MOVE, planner::Way::kLiveMigration);
  demand.ignores_lock = job.ignores_lock();
  for (planner::Refusal& refusal : planner::refusals(demand, *state.node(job.target()))) {
    using enum planner::FilterId;
    // The memory is reserved, and the loss of the target has an error of its own.
    if (refusal.filter == kMemory || refusal.filter == kNodeUp) continue;
    // The leader probes the target's storage itself, and gives it time (leader/target_storage.h).
    if (refusal.filter == kStorageAnswers) continue;
    // A paused node can run the VM, so a blackout that has begun is not wasted.
    const bool is_moving = job.phase() == static_cast<std::uint32_t>(MigrationState::kMove);
    if (refusal.filter != kNotPaused || !is_moving) return std::move(refusal.error);
  }
  return std::nullopt;
}

Error target_lacks_storage(const ClusterState& state, const pb::Vm& vm, NodeId target) {
  const std::string outcome = vm.owner() == target ? "loses its memory and restarts on another node"
                                                   : "does not move there";
  return {Code::kOperationAborted,
          "The target " + state.names().node(target) +
              " cannot reach the Cluster Shared Volume, so VM '" + vm.name() + "' " + outcome + ".",
          "Restore that node's access to the volume, or choose another node."};
}

CheckReturn check_return(const std::vector<FailedCheck>& failed) {
  return failed.empty() ? CheckReturn::kCompleted : failed.front().returns;
}

Error joined(const std::vector<FailedCheck>& failed) {
  assert(!failed.empty());
  Error error = failed.front().error;
  for (std::size_t i = 1; i < failed.size(); ++i) error.message += " " + failed[i].error.message;
  return error;
}

}  // namespace failsim
