#include "tools/check/judge.h"

#include <algorithm>
#include <utility>

#include "cluster/membership/lease.h"
#include "cluster/state/core_groups.h"
#include "tools/check/fact_names.h"

namespace failsim::history {
void Judge::take(Time now, const Fact& fact) {
  // Messages are told only when somebody records, and not all of them: no verdict may hang on them.
  if (std::holds_alternative<Sent>(fact) || std::holds_alternative<Received>(fact)) return;
  // A computer that continues does not bring its stopped Cluster service back.
  const auto* continued = std::get_if<ProcessContinued>(&fact);
  if (continued != nullptr && without_service_.contains(continued->node)) return;
  standing_.now = now;
  standing_.findings.set_now(now);
  standing_.broken_assumptions.set_now(now);
  std::get<FailoverRules>(families_).time_passes();
  std::get<StatementRules>(families_).before(fact);
  std::visit(
      [this](const auto& one) {
        note(one);
        const auto ask = [&one](auto& family) {
          if constexpr (requires { family.take(one); }) family.take(one);
        };
        std::apply([&](auto&... family) { (ask(family), ...); }, families_);
      },
      fact);
}

void Judge::note(const ClusterFormed& fact) {
  learn_names(fact, standing_.names);
}

void Judge::note(const ProcessEnded& fact) {
  if (fact.computer_is_on) without_service_.insert(fact.node);
}

void Judge::note(const EventApplied& fact) {
  if (is_event(fact.event->kind(), "quorum-forced")) {
    const std::uint64_t epoch = event_field(*fact.event, "recovery_epoch").number();
    if (epoch > standing_.recovery_epoch) {
      standing_.recovery_epoch = epoch;
      *std::exchange(standing_.unleased_until, std::make_shared<Time>(kNever)) = standing_.now;
    }
  }
  standing_.is_first_seen = fact.event->number() > last_event_;
  if (!standing_.is_first_seen) return;
  last_event_ = fact.event->number();
  learn_names(*fact.event, standing_.names);
  const std::int64_t wall_time = fact.event->wall_time_ns();
  standing_.event_time += std::max(wall_time - std::exchange(last_wall_time_, wall_time),
                                   standing_.now - std::exchange(last_event_at_, standing_.now));
  // The invariants about policies describe what the planner does, and it leaves core groups alone.
  if (is_core_object(fact.event->object())) standing_.is_first_seen = false;
}

void Judge::note(const LeaseLasts& fact) {
  std::shared_ptr<Time>& end = standing_.leases[fact.process];
  if (end == nullptr || *end <= standing_.now) end = std::make_shared<Time>();
  *end = fact.until;
}

void Judge::note(const ClockRate& fact) {
  clock_ppm_[fact.node] = fact.ppm;
  const auto less = [](const auto& one, const auto& other) { return one.second < other.second; };
  const auto slowest = std::min_element(clock_ppm_.begin(), clock_ppm_.end(), less)->second;
  const auto fastest = std::max_element(clock_ppm_.begin(), clock_ppm_.end(), less)->second;
  const std::int64_t apart =
      std::max<std::int64_t>(fastest, 0) - std::min<std::int64_t>(slowest, 0);
  if (apart > kClockRatePerMille * 1000) standing_.clocks_are_bounded = false;
}

// The run itself has looked.
void Judge::note(const Expectation& fact) {
  const Rule* rule = invariants::find_rule(fact.rule);
  if (rule != nullptr) standing_.findings.evaluated(invariants::RuleLabel(*rule));
  if (!fact.held) standing_.findings.add(fact.rule, fact.text);
}

}  // namespace failsim::history
