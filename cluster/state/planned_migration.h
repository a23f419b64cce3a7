// A migration that is asked for and has not begun: whether it may, and what it will be like.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "cluster/base/error.h"
#include "cluster/migration/dirty_habit.h"
#include "cluster/migration/forecast.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/apply_version.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// Everything that can be known before a job exists; nothing if it may begin. With
// `may_fail_in_setup`, a migration for which fails_in_setup() is true may begin, too.
std::optional<Error> migration_refused(const ClusterState& state,
                                       const pb::Request::Migrate& request,
                                       ApplyVersion version = kNewestVersion,
                                       bool may_fail_in_setup = false);

// What the owner has seen lately.
struct Watched {
  std::optional<DirtyHabit> guest;          // nothing if it was not watched
  std::uint64_t link_bytes_per_second = 0;  // to the target; 0 = not known
};

struct PlannedMigration {
  DirtyModel guest;
  bool is_watched = false;                  // else the guest is as its configuration says
  std::uint64_t link_bytes_per_second = 0;  // within the bandwidth limit
  std::string_view link_basis;              // where that speed comes from, as a phrase
  std::uint64_t memory_bytes = 0;           // what the first round sends
  Duration setup = 0;                       // included in the forecast's total
  MigrationForecast forecast;
};

// The speed is the lowest of the bandwidth limits, MigrationLinkSpeed and the link's own speed. For
// a VM with real memory, the last is known only after a migration between the two nodes without a
// limit. If none of them is known, the error is kNotFound. Refused as migration_refused says.
Result<PlannedMigration> plan_migration(const ClusterState& state,
                                        const pb::Request::Migrate& request,
                                        const Watched& watched);

}  // namespace failsim
