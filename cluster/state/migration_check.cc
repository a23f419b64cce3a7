#include "cluster/state/migration_check.h"

#include <algorithm>
#include <cassert>
#include <iterator>

#include "cluster/state/change.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/host_fit.h"
#include "cluster/state/object_name.h"
#include "cluster/units.h"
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
        const pb::Request::Migrate& asked, Rules rules)
      : state_(state),
        vm_(vm),
        source_(*state.node(vm.owner())),
        target_(target),
        asked_(asked),
        rules_(rules) {}

  std::vector<FailedCheck> run() {
    vm_state();
    place();
    if (rules_ >= Rules::kFormat3) group();
    limits();
    memory();
    host();
    return std::move(failed_);
  }

 private:
  void vm_state();
  void place();
  void group();
  void limits();
  void memory();
  void host();
  // Its memory goes along, while it runs.
  bool is_live() const { return asked_.type() == pb::MOVE_LIVE && !may_be_off(); }
  bool may_be_off() const {
    return rules_ >= Rules::kFormat3 && is_off(vm_) && !asked_.only_live();
  }

  void fail(std::string_view check, CheckReturn returns, Code code, std::string message,
            std::string next) {
    failed_.push_back({check, returns, {code, std::move(message), std::move(next)}});
  }
  std::string vm() const { return "VM '" + vm_.name() + "'"; }
  Value of_node(const pb::Node& node, std::string_view property) const {
    return state_.property(ObjectKind::kNode, node.name(), property);
  }

  const ClusterState& state_;
  const pb::Vm& vm_;
  const pb::Node& source_;
  const pb::Node& target_;
  const pb::Request::Migrate& asked_;
  const Rules rules_;
  std::vector<FailedCheck> failed_;
};

void Check::vm_state() {
  const pb::Task* task = state_.open_migration(vm_);
  // One whose MigrationState is 0 again comes to its end, and the next one waits for that.
  const bool is_over = task == state_.job_of(vm_) && task != nullptr && task->job().phase() == 0;
  if (task != nullptr && !(is_over && rules_ >= Rules::kFormat2)) {
    const bool waits = task->job().queued_index() != 0;
    fail("migrations", CheckReturn::kInvalidState, Code::kClusterBusy,
         vm() +
             (waits ? " waits for a migration already (job " : " is being migrated already (job ") +
             std::to_string(task->id()) + ").",
         "Wait for it, or 'failsim migrate cancel " + quoted_name(vm_.name()) + "'.");
  }
  if (vm_.has_storage_move()) {
    const Error error = *vm_busy(vm_);
    fail("migrations", CheckReturn::kInvalidState, Code::kClusterBusy, error.message, error.next);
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
  if (is_starting(vm_) && rules_ >= Rules::kFormat2) return;  // it waits until the VM runs
  fail("VM state", CheckReturn::kInvalidState, Code::kInvalidState,
       vm() + " is " + std::string(name(state)) + " and only a Running VM can be migrated live.",
       "Start it first: 'failsim vm start " + quoted_name(vm_.name()) + "'.");
}

void Check::place() {
  if (asked_.source() != kNoNode && asked_.source() != vm_.owner()) {
    fail("source", CheckReturn::kInvalidParameter, Code::kInvalidParameter,
         vm() + " is on " + source_.name() + " and not on " + node_name(asked_.source()) + ".",
         "Look where it is ('failsim vm show " + quoted_name(vm_.name()) +
             "'), or leave out --from.");
  }
  if (target_.id() == vm_.owner()) {
    fail("target", CheckReturn::kInvalidParameter, Code::kInvalidParameter,
         vm() + " is on " + target_.name() + " already.",
         "Choose another node: 'failsim node list'.");
  } else if (target_.state() != pb::NODE_UP) {
    fail("target", CheckReturn::kFailed, Code::kNodeNotAvailable,
         vm() + " cannot be migrated to " + target_.name() + ": it is not Up.",
         "Start it ('failsim node start " + target_.name() + "') or choose another node.");
  } else if (target_.paused()) {
    fail("target", CheckReturn::kFailed, Code::kNodePaused,
         vm() + " cannot be moved to " + target_.name() + ": it is paused.",
         "Choose another node, or 'failsim node resume " + target_.name() + "'.");
  }
  if (source_.state() != pb::NODE_UP || source_.incarnation() != vm_.owner_incarnation()) {
    fail("source", CheckReturn::kFailed, Code::kNodeNotAvailable,
         "The owner of " + vm() + ", " + source_.name() + ", is not Up.",
         "Wait until the VM has failed over.");
  }
}

void Check::group() {
  if (const auto locked = group_locked(state_, vm_.name(), asked_.ignore_locked())) {
    fail("lock", CheckReturn::kInvalidState, locked->code, locked->message, locked->next);
  }
  const auto error = place_refused(state_, vm_, target_);
  if (error) fail("owners", CheckReturn::kFailed, error->code, error->message, error->next);
}

void Check::limits() {
  if (!is_live()) return;
  for (const pb::Node* node : {&source_, &target_}) {
    if (of_node(*node, "EnableVirtualSystemMigration").number() != 0) continue;
    fail("migration limits", CheckReturn::kNotSupported, Code::kInvalidState,
         vm() + " cannot be migrated " + (node == &source_ ? "from " : "to ") + node->name() +
             ": its EnableVirtualSystemMigration is 0 and has to be 1.",
         "'failsim property set node/" + node->name() + " EnableVirtualSystemMigration 1'.");
  }
}

void Check::memory() {
  if (may_be_off()) return;
  const pb::Task* job = state_.job_of(vm_);
  const bool is_there =
      target_.id() == vm_.owner() || (job != nullptr && job->job().target() == target_.id());
  if (is_there) return;
  const std::uint64_t free = state_.memory_free(target_);
  if (assigned_memory(vm_) <= free) return;
  fail("memory", CheckReturn::kFailed, Code::kNoSystemResources,
       target_.name() + " has " + show_mebibytes(free) + " of memory free and " + vm() + " needs " +
           show_mebibytes(assigned_memory(vm_)) + ".",
       "Choose another node or stop a VM there.");
}

void Check::host() {
  for (Misfit& misfit : misfits(needs_of(state_, vm_.name()), offer_of(state_, target_))) {
    failed_.push_back({misfit.what, CheckReturn::kIncompatibleParameters, std::move(misfit.error)});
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
                                       const pb::Request::Migrate& asked, Rules rules) {
  const pb::Node* node = state.node(asked.target());
  if (node != nullptr) return Check(state, vm, *node, asked, rules).run();
  if (asked.target() == kNoNode && asked.target_name().empty()) {
    return {
        {"target",
         CheckReturn::kFailed,
         {Code::kNoPossibleOwner, "No other node that is Up will do for VM '" + vm.name() + "'.",
          "'failsim explain placement " + quoted_name(vm.name()) +
              "' says what speaks against each."}}};
  }
  const std::string named =
      asked.target_name().empty() ? node_name(asked.target()) : asked.target_name();
  return {{"target", CheckReturn::kInvalidParameter, no_such_node(named)}};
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
