// The forecast of one live migration, and how much it can be trusted.
#pragma once

#include <array>
#include <string_view>
#include <vector>

#include "cluster/migration/migration_timeline.h"

namespace failsim {

// These can make a real migration faster or slower than its forecast.
inline constexpr std::array<std::string_view, 5> kNotForecast = {
    "compression", "duplicate pages", "zero pages in the working set", "network latency", "faults"};

// The migration begins at `start`, and shares its links with `others`.
MigrationForecast forecast(const MigrationPlan& plan, MigrationTimeline others = {},
                           Time start = 0);

// Returns the names of the limits that the migration is close to: a change of the limit by
// kCloseToLimitPercent gives another outcome, another number of rounds or another throttle. Chance
// then decides what a real migration does. The speed of the link is such a limit if a change of the
// dirty rate by 1 % changes the downtime by more than 10 %.
inline constexpr std::int64_t kCloseToLimitPercent = 5;
std::vector<std::string_view> close_limits(const MigrationPlan& plan,
                                           const MigrationTimeline& others = {}, Time start = 0);

}  // namespace failsim
