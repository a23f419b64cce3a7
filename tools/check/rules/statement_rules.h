// Checks invariant S25: the status that the cluster reports to users is true.
#pragma once

#include <variant>

#include "tools/check/invariants/statement.h"
#include "tools/check/rules/standing.h"

namespace failsim::history {

class StatementRules {
 public:
  explicit StatementRules(Standing& standing) : standing_(standing) {}

  // Any fact may affect the list of VMs, except the three kinds that an idle cluster produces.
  void before(const Fact& fact) {
    if (!std::holds_alternative<LeaseLasts>(fact) && !std::holds_alternative<Told>(fact) &&
        !std::holds_alternative<Expectation>(fact)) {
      statements_.cluster_changed();
    }
  }
  bool is_vm_list_confirmed(Time now) const { return statements_.is_vm_list_confirmed(now); }

  void take(const ClusterFormed& fact) { statements_.formed(fact.nodes); }
  void take(const Votes& fact) { statements_.votes(fact.leader, fact.voters); }
  void take(const DetectionTime& fact) { statements_.times(fact.length, fact.lease); }
  void take(const ProcessStarted& fact) { statements_.runs(fact.node, true); }
  void take(const ProcessEnded& fact) { statements_.died(fact.node, fact.computer_is_on); }
  void take(const ProcessStopped& fact) { statements_.runs(fact.node, false); }
  void take(const ProcessContinued& fact) { statements_.runs(fact.node, true); }
  void take(const LeaseLasts& fact) { statements_.leased(fact.process.node, fact.until); }
  void take(const Executes& fact) {
    statements_.executes(fact.vm, fact.node, standing_.until(fact));
  }
  void take(const Stops& fact) { statements_.stops(fact.vm, fact.node); }
  void take(const Told& fact) {
    statements_.told(fact.statement, standing_.now, standing_.findings);
  }

 private:
  Standing& standing_;
  invariants::Statements statements_;
};

}  // namespace failsim::history
