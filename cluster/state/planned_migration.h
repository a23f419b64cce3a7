// A migration that is asked for and has not begun: whether it may, and what it will be like.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/migration/dirty_habit.h"
#include "cluster/migration/forecast.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// Everything that can be known before a job exists; nothing if it may begin. With
// `may_fail_in_setup`, a migration for which fails_in_setup() is true may begin, too.
std::optional<Error> migration_refused(const ClusterState& state,
                                       const pb::Request::Migrate& request,
                                       bool may_fail_in_setup = false);

// Returns the plan of a VM's migration from its owner, as the VM and the cluster are configured.
// `own_link` is the speed of the link if MigrationLinkSpeed is 0.
MigrationPlan migration_plan(const ClusterState& state, const pb::Vm& vm, NodeId target,
                             const pb::MigrationParameters& parameters, std::uint64_t own_link);

// What the owner has seen lately.
struct Watched {
  std::optional<DirtyHabit> guest;          // nothing if it was not watched
  std::uint64_t link_bytes_per_second = 0;  // to the target; 0 = not known
};

struct PlannedMigration {
  MigrationPlan plan;
  bool is_watched = false;                  // else the guest is as its configuration says
  std::uint64_t link_bytes_per_second = 0;  // within the bandwidth limit, if no other shares it
  std::string_view link_basis = {};         // where that speed comes from, as a phrase
  std::uint32_t other_migrations = 0;       // that its two nodes take part in when it begins
  MigrationForecast forecast = {};
  std::vector<std::string_view> close_limits = {};
};

// The speed is the lowest of the bandwidth limits, MigrationLinkSpeed and the link's own speed. For
// a VM with real memory, the last is known only after a migration between the two nodes without a
// limit. If none of them is known, the error is kNotFound. Refused as migration_refused says.
//
// The migrations that are under way are played from their start until `wall_time_ns`, which is the
// present as a Unix time without Cluster.passed_ns.
Result<PlannedMigration> plan_migration(const ClusterState& state,
                                        const pb::Request::Migrate& request, const Watched& watched,
                                        std::int64_t wall_time_ns);

}  // namespace failsim
