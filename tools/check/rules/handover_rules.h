// handover: the steps an ownership takes, of a run whose clocks are bounded.
#pragma once

#include "tools/check/invariants/handover_trace.h"
#include "tools/check/rules/standing.h"

namespace failsim::history {

class HandoverRules {
 public:
  explicit HandoverRules(Standing& standing) : standing_(standing), trace_(standing.findings) {}

  void take(const EventApplied& fact);
  void take(const LeaseLasts& fact);
  void take(const ProcessEnded& fact) { gone({fact.node, fact.incarnation}, fact.computer_is_on); }
  void take(const GuestsStopped& fact) { gone(fact.process, fact.computer_is_on); }
  void take(const ServiceRestarted& fact) { trace_.boots().restarted(fact.process, fact.boot); }
  void take(const VmRow& fact) { trace_.follow_adoption(*fact.vm); }
  void take(const Executes& fact);
  void take(const Stops& fact);
  void take(const VolumeRecord& fact);
  void take(const OwnershipBegan& fact);
  void take(const HandoverStep& fact) { step(fact.vm, fact.action); }
  void take(const TraceExpected& fact);

  const invariants::HandoverTrace& trace() const { return trace_; }

 private:
  bool is_judged() const { return standing_.clocks_are_bounded; }
  void gone(const handover::Process& process, bool computer_is_on);
  void step(const std::string& vm, const handover::Action& action);

  Standing& standing_;
  invariants::HandoverTrace trace_;
};

}  // namespace failsim::history
