// Evaluates a condition of the scenario language on a running cluster, outside a scenario. `failsim
// wait` and the fault sweep use it.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "tools/scenario/condition.h"
#include "tools/scenario/processes/sampled_condition.h"
#include "tools/scenario/run/view.h"

namespace failsim::cli {

// Returns the condition, or throws a usage error if it is invalid or needs a scenario.
scenario::Condition observable_condition(Result<scenario::Condition> parsed);

// Watches a cluster with threads of its own. Its methods throw a Failure (105) if the condition
// names an object that does not exist.
class ConditionWait {
 public:
  // event() counts the events after `since`, or by default those from now on.
  ConditionWait(const ClusterDirectory& directory, const ClusterDescription& description,
                scenario::Condition condition, std::optional<std::uint64_t> since);

  // Returns true if the condition has been met since the last call, or nothing if that is unknown.
  std::optional<bool> look();
  // Returns how long it has waited, or nothing if the time is over first. It gives the cluster time
  // to answer at least once. No other method sleeps or has a deadline.
  std::optional<Duration> run(Duration timeout);

  // Returns true if the next look() takes this event into account.
  bool has_seen(std::uint64_t event);
  // Returns "vm(web).owner is node-1, cluster.quorum is true".
  std::string values_text();

 private:
  void begin_with_quorum();
  void count_events();
  bool can_evaluate() const;
  bool is_known(const scenario::Operand& operand) const;

  Client client_;
  scenario::Condition condition_;
  std::optional<std::uint64_t> since_;
  const Time began_;
  ProcessObserver cluster_;
  scenario::View view_;
  std::optional<SampledCondition> watch_;
  std::size_t events_seen_ = 0;
  std::optional<std::uint64_t> newest_at_start_;  // It is unknown until the cluster has quorum.
};

}  // namespace failsim::cli
