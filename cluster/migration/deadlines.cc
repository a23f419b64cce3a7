#include "cluster/migration/deadlines.h"

#include <algorithm>

#include "cluster/migration/transfer_rate.h"

namespace failsim {

Time phase_deadline(MigrationState phase, const PhaseTimes& times, Time now, Time started,
                    Duration timeout) {
  Time deadline = 0;
  if (phase == MigrationState::kSetup && times.setup_timeout != 0) {
    deadline = now + times.setup_time + times.setup_timeout;
  } else if (phase == MigrationState::kMove && times.move_timeout != 0) {
    deadline = now + times.move_timeout;
  }
  if (timeout == 0) return deadline;
  const Time end = add(started, timeout);
  return deadline == 0 ? end : std::min(deadline, end);
}

std::string_view limit_of_deadline(MigrationState phase, Time deadline, Time started,
                                   Duration timeout) {
  if (timeout != 0 && deadline == add(started, timeout)) return "--timeout";
  return phase == MigrationState::kSetup ? "MigrationSetupTimeout" : "MigrationMoveTimeout";
}

}  // namespace failsim
