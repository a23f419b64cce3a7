#include "tools/check/rules/guest_rules.h"

#include <map>
#include <string>

namespace failsim::history {

void GuestRules::take(const ProcessEnded& fact) {
  // If only the service has ended, each guest counts as executing until it reports its stop.
  if (!fact.computer_is_on) executions_.node_died(fact.node, standing_.now);
  quorum_contact_.died(fact.node, standing_.now, standing_.of_clocks());
}

void GuestRules::take(const LinkChanged& fact) {
  quorum_contact_.link(fact.from, fact.to, fact.open, standing_.now, standing_.of_clocks());
}

void GuestRules::take(const Executes& fact) {
  const invariants::Until until = standing_.until(fact);
  executions_.executes(fact.vm, fact.node, standing_.now, until, standing_.of_clocks());
  if (fact.until != kNever) {
    return quorum_contact_.executes(fact.vm, fact.node, until, standing_.of_clocks());
  }
  standing_.findings.evaluated("S2");
  if (until <= standing_.now || unclustered_.contains(fact.vm)) return;
  standing_.findings.add("S2", "the clustered VM " + fact.vm + " executes on " +
                                   node_name(fact.node) + " without a lease");
}

void GuestRules::take(const EventApplied& fact) {
  if (!standing_.is_first_seen) return;
  const pb::EventRecord& event = *fact.event;
  if (is_event(event.kind(), "vm-deleted")) unclustered_.erase(vm_of(event));
  if (!is_event(event.kind(), "vm-clustered")) return;
  const std::string vm = vm_of(event);
  if (!event_field(event, "is_clustered").flag()) {
    unclustered_.insert(vm);
    return;
  }
  unclustered_.erase(vm);
  if (!executions_.is_executing(vm, kNever - 1)) return;
  standing_.findings.add("S2", "VM " + vm + " becomes clustered while it executes without a lease");
}

void GuestRules::take(const Stops& fact) {
  executions_.stops(fact.vm, fact.node, standing_.now);
  quorum_contact_.stops(fact.vm, fact.node, standing_.now);
}

void GuestRules::take(const VolumeRecord& fact) {
  journals_.record(fact.vm, fact.epoch, fact.counter, fact.node, fact.writer, standing_.findings,
                   fact.count);
}

void GuestRules::take(const HandoverStep& fact) {
  // Of a post-copy the state, whose pages follow: which of the two the owner needed, the rule
  // "handover" knows.
  const handover::Step step = fact.action.step;
  if (step != handover::Step::kHoldAll && step != handover::Step::kHoldState) return;
  images_.held(fact.action.process.node, fact.action.process.incarnation, fact.action.job);
}

void GuestRules::take(const Held& fact) {
  std::map<std::string, pb::Vm> vms;
  for (const RowPtr<pb::Vm>& vm : fact.vms) vms.emplace(vm->name(), *vm);
  invariants::check_leaks(fact.holdings, vms, {fact.in_flight.begin(), fact.in_flight.end()},
                          standing_.findings);
}

}  // namespace failsim::history
