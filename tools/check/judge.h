// The judge of a run: hands each fact to the rules it concerns.
//
// There is one of it: the virtual world asks it while it runs, `failsim check` when it reads a
// history, and both come to the same findings. The rules are kept in families (rules/); a family
// that has no take() for a kind of fact is not asked about it.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <tuple>

#include "tools/check/fact.h"
#include "tools/check/rules/client_rules.h"
#include "tools/check/rules/failover_rules.h"
#include "tools/check/rules/guest_rules.h"
#include "tools/check/rules/handover_rules.h"
#include "tools/check/rules/log_rules.h"
#include "tools/check/rules/membership_rules.h"
#include "tools/check/rules/migration_rules.h"
#include "tools/check/rules/policy_rules.h"
#include "tools/check/rules/record_rules.h"
#include "tools/check/rules/resource_rules.h"
#include "tools/check/rules/standing.h"
#include "tools/check/rules/statement_rules.h"

namespace failsim::history {

using invariants::Rule;
using invariants::rules;

class Judge {
 public:
  Judge() {
    standing_.findings.use_names(standing_.names);
    standing_.broken_assumptions.use_names(standing_.names);
  }
  Judge(const Judge&) = delete;  // its families know each other's standing
  Judge& operator=(const Judge&) = delete;

  // Time never falls.
  void take(Time now, const Fact& fact);
  const invariants::Findings& findings() const { return standing_.findings; }
  // What broke a rule while an assumption of it was broken: no fault of the product.
  const invariants::Findings& broken_assumptions() const { return standing_.broken_assumptions; }
  bool clocks_are_bounded() const { return standing_.clocks_are_bounded; }
  const ClusterNames& names() const { return standing_.names; }
  // What is agreed about each VM: who follows the log names the next step by it.
  const invariants::HandoverTrace& handover() const {
    return std::get<HandoverRules>(families_).trace();
  }
  bool is_vm_list_confirmed(Time now) const {
    return std::get<StatementRules>(families_).is_vm_list_confirmed(now);
  }

 private:
  // What is no rule's own: the standing of the run.
  template <typename Kind>
  void note(const Kind&) {}
  void note(const ClusterFormed& fact);
  void note(const ProcessStarted& fact) { without_service_.erase(fact.node); }
  void note(const ProcessEnded& fact);
  void note(const EventApplied& fact);
  void note(const LeaseLasts& fact);
  void note(const ClockRate& fact);
  void note(const Expectation& fact);

  Standing standing_;
  std::uint64_t last_event_ = 0;
  Time last_event_at_ = 0;
  std::int64_t last_wall_time_ = 0;
  std::map<NodeId, std::int64_t> clock_ppm_;
  std::set<NodeId> without_service_;  // Their computers are on.
  std::tuple<LogRules, RecordRules, GuestRules, MigrationRules, MembershipRules, FailoverRules,
             HandoverRules, ClientRules, StatementRules, PolicyRules, ResourceRules>
      families_{standing_, standing_, standing_, standing_, standing_, standing_,
                standing_, standing_, standing_, standing_, standing_};
};

}  // namespace failsim::history
