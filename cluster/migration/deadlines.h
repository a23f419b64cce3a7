// The time limits of a live migration. The cluster enforces them, and forecasts use the same
// functions. Post-copy has a deadline of its own (post_copy.h).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "cluster/base/error.h"
#include "cluster/base/time.h"
#include "cluster/migration/migration_state.h"

namespace failsim {

// The source gives up if the target accepts nothing for this long.
inline constexpr Duration kStreamSilenceLimit = 30 * kSecond;

// The cluster properties that apply to the phases. A timeout of 0 is no limit.
struct PhaseTimes {
  // A requested blackout does not count against the Move phase.
  PhaseTimes with_blackout(Duration blackout) const {
    return {setup_time, setup_timeout, move_timeout == 0 ? 0 : move_timeout + blackout};
  }

  Duration setup_time = 0;     // MigrationSetupTime
  Duration setup_timeout = 0;  // MigrationSetupTimeout, which counts from the end of `setup_time`
  Duration move_timeout = 0;   // MigrationMoveTimeout
};

// Returns when a phase that begins at `now` is aborted, or 0 if it never is. The migration began at
// `started`, and `timeout` is its own limit, or 0.
Time phase_deadline(MigrationState phase, const PhaseTimes& times, Time now, Time started,
                    Duration timeout);

// Returns the name of the option or property from which a phase has its `deadline`.
std::string_view limit_of_deadline(MigrationState phase, Time deadline, Time started,
                                   Duration timeout);

inline std::optional<Error> blackout_refused(Duration blackout) {
  if (blackout >= 0 && blackout <= kHour) return std::nullopt;
  return Error{Code::kInvalidParameter, "A blackout can last at most an hour.",
               "Choose a shorter one."};
}

}  // namespace failsim
