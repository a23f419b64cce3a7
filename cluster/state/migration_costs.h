// Reads the settings that decide how long a migration takes. Transfers, their deadlines and
// forecasts all use these functions, so they agree.
#pragma once

#include <cstdint>

#include "cluster/migration/bandwidth.h"
#include "cluster/migration/deadlines.h"
#include "cluster/state/cluster_state.h"
#include "cluster/state/job_row.h"

namespace failsim {

// Returns MigrationLinkSpeed in bytes per second, or 0 if the link has its own speed.
inline std::uint64_t migration_link_speed(const ClusterState& state) {
  return state.property(ObjectKind::kCluster, "", "MigrationLinkSpeed").number();
}

inline LinkLimits link_limits(const ClusterState& state, const pb::Node& source) {
  return {migration_link_speed(state),
          state.property(ObjectKind::kNode, source.name(), "MigrationBandwidthLimit").number()};
}

// Returns the migrations that send memory now.
inline LinkLoad link_load(const ClusterState& state) {
  LinkLoad load;
  for (const TaskId id : state.jobs_in_flight()) {
    const pb::Task* task = state.task(id);
    if (task == nullptr) continue;
    const pb::MigrationJob& job = task->job();
    const std::optional<MigrationState> phase = migration_state_of(job.phase());
    if (phase == MigrationState::kMove || (phase == MigrationState::kDataTransfer && !is_held(job)))
      load.add(job.source(), job.target());
  }
  return load;
}

inline PhaseTimes phase_times(const ClusterState& state) {
  const auto time = [&state](std::string_view name) {
    return Duration{state.cluster_dword(name)} * kMillisecond;
  };
  return {time("MigrationSetupTime"), time("MigrationSetupTimeout"), time("MigrationMoveTimeout")};
}

}  // namespace failsim
