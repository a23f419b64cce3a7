// Forced quorum: an administrator makes one node's copy of the cluster database authoritative.
//
// The node process or the simulation changes the database before it constructs the Member:
//   1. It calls force_refused() to check that quorum may be forced.
//   2. It raises the shared volume's recovery epoch to next_recovery_epoch() by compare-and-swap.
//      This gives each forced quorum its own epoch, and fences nodes that still run a VM.
//   3. It writes the batch that force_quorum() returns.
//
// The node is then the only voter, in a term higher than any before. The other nodes discard their
// Raft logs, install a snapshot, restart, and regain their votes.
#pragma once

#include <cstdint>
#include <optional>

#include "cluster/base/durable.h"
#include "cluster/base/error.h"
#include "cluster/member.h"

namespace failsim {

// Returns the members as the end of the stored Raft log has them.
pb::RaftConfiguration last_configuration(const pb::Bootstrap& bootstrap,
                                         const Recovered& recovered);

std::optional<Error> force_refused(const MemberConfig& config, const Recovered& recovered);
// Returns the error to report when step 2 fails.
Error volume_not_raised(NodeId node);

std::uint64_t next_recovery_epoch(const MemberConfig& config, const Recovered& recovered,
                                  std::uint64_t of_volume);

// A backup is what the store of some node once held. Its log and rows take the place of those in
// `recovered`; the batch does the same to the store, and is handed to force_quorum() as `first`.
DurableBatch take_backup(Recovered& recovered, const Recovered& backup);

// `recovered` becomes what the store holds once the batch is written.
DurableBatch force_quorum(const MemberConfig& config, Recovered& recovered,
                          std::uint64_t recovery_epoch, std::int64_t wall_time_ns,
                          DurableBatch first = {});

}  // namespace failsim
