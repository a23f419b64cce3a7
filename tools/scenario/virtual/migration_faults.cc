#include "tools/scenario/virtual/migration_faults.h"

#include <optional>
#include <utility>

namespace failsim::scenario {

// A fault in Setup can strike before the request has been answered.
struct MigrationFaults::Aim {
  fault::MigrationFault fault;
  std::string vm;
  std::string vm_id;
  Operator::Done done;
  std::optional<pb::Reply> reply = {};
  std::optional<Error> outcome = {};  // It has the code kOk if the fault has struck.
};

void MigrationFaults::aim(const fault::MigrationFault& fault, const pb::Vm& vm, const Begin& begin,
                          const Operator::Done& done) {
  if (const auto order = fault.order(world_.names()); !order) {
    return answer(done, order.error().code, order.error().message);
  }
  const auto aim = std::make_shared<Aim>(Aim{fault, vm.name(), vm.vm_id(), done});
  if (fault.breakpoint) {
    const auto at_breakpoint = [this, aim](NodeId source, NodeId target) {
      strike(*aim, source, target);
    };
    if (!world_.breakpoints().insert({aim->vm_id, {*fault.breakpoint, at_breakpoint}}).second) {
      const Error busy = fault::breakpoint_in_use();
      return answer(done, busy.code, busy.message);
    }
  }
  aims_.push_back(aim);
  begin([this, aim](const pb::Reply& reply) {
    aim->reply = reply;
    watch(aim);
  });
}

void MigrationFaults::give_up() {
  world_.breakpoints().clear();
  for (const std::shared_ptr<Aim>& aim : aims_) {
    if (aim->outcome) continue;
    aim->outcome = aim->fault.missed(aim->vm);
    if (!aim->reply) aim->reply.emplace();
    conclude(*aim);
  }
}

void MigrationFaults::strike(Aim& aim, NodeId source, NodeId target) {
  const auto order = aim.fault.order(world_.names(), {source, target, view_.leader()});
  const Result<sim::FaultId> injected =
      order ? faults_.inject(Inject{order.value(), ""}, version_, {}) : order.error();
  aim.outcome = injected ? Error{} : aim.fault.never_struck(injected.error().message);
  conclude(aim);
}

void MigrationFaults::watch(const std::shared_ptr<Aim>& aim) {
  constexpr Duration kInterval = 10 * kMillisecond;
  if (aim->outcome || !aim->reply) return conclude(*aim);
  const pb::Task* task =
      view_.state() == nullptr ? nullptr : view_.state()->task(aim->reply->task());
  const auto& breakpoint = aim->fault.breakpoint;
  if (task == nullptr || !task->has_job() || task->complete() ||
      (breakpoint && task->job().phase() > static_cast<std::uint32_t>(breakpoint->phase))) {
    if (breakpoint) world_.breakpoints().erase(aim->vm_id);
    aim->outcome = aim->fault.missed(aim->vm);
    return conclude(*aim);
  }
  if (!breakpoint) return strike(*aim, task->job().source(), task->job().target());
  world_.queue().after(kInterval, [this, aim] { watch(aim); });
}

void MigrationFaults::conclude(Aim& aim) {
  if (!aim.reply || !aim.outcome || !aim.done) return;
  const Operator::Done done = std::exchange(aim.done, nullptr);
  if (aim.reply->code() != 0 || aim.outcome->code == Code::kOk) return done(*aim.reply);
  answer(done, aim.outcome->code, aim.outcome->message);
}

}  // namespace failsim::scenario
