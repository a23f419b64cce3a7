#include "cluster/migration/forecast.h"

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <tuple>

namespace failsim {
namespace {

constexpr TaskId kForecastJob = std::numeric_limits<TaskId>::max();

auto course_of(const MigrationForecast& one) {
  return std::tuple(one.succeeds(), one.ends_with, one.rounds, one.throttle_percent);
}

}  // namespace

MigrationForecast forecast(const MigrationPlan& plan, MigrationTimeline others, Time start) {
  others.add(kForecastJob, plan, start);
  for (;;) {
    MigrationTimeline::Ended ended = others.run_until(kNever).value();
    if (ended.job == kForecastJob) return std::move(ended.forecast);
  }
}

std::vector<std::string_view> close_limits(const MigrationPlan& plan,
                                           const MigrationTimeline& others, Time start) {
  const MigrationForecast expected = forecast(plan, others, start);
  std::vector<std::string_view> names;
  MigrationPlan changed = plan;
  const auto check = [&]<typename Number>(std::string_view name, Number& limit) {
    const Number given = limit;
    if (given == 0 || given > std::numeric_limits<Number>::max() / 2) return;
    const Number margin = given / 100 * static_cast<Number>(kCloseToLimitPercent);
    for (const Number tried : {given - margin, given + margin}) {
      limit = tried;
      if (course_of(forecast(changed, others, start)) == course_of(expected)) continue;
      names.push_back(name);
      break;
    }
    limit = given;
  };
  check("--downtime-limit", changed.settings.downtime_limit);
  check("--max-downtime", changed.settings.max_downtime);
  check("--max-bytes", changed.settings.max_bytes);
  check("--timeout", changed.settings.timeout);
  check("MigrationMoveTimeout", changed.times.move_timeout);
  // If the guest writes about as fast as the link copies, a small error grows with each round.
  const std::uint64_t steps = plan.guest.steps_per_second();
  for (const std::uint64_t tried : {steps / 100 * 99, steps + steps / 100}) {
    changed.guest.set_steps_per_second(tried);
    const Duration change = std::abs(forecast(changed, others, start).downtime - expected.downtime);
    if (change <= std::max(expected.downtime / 10, kHandoverTime)) continue;
    if (names.empty()) names.emplace_back("the speed of the link");
    break;
  }
  return names;
}

}  // namespace failsim
