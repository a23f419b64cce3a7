// Forced quorum: an administrator says that what one node has stored is the cluster from now on.
//
// It is done to the store before its member is made. A world
//   1. asks force_refused(),
//   2. raises the recovery epoch of the shared volume to next_recovery_epoch(), by
//   compare-and-swap:
//      no two forces have the same epoch, and whoever still runs a VM can write to it no more,
//   3. writes what force_quorum() returns.
// The node is then the only voter, in a term above all before. The others learn that their logs are
// void, take a snapshot, start anew and get their votes back.
#pragma once

#include <cstdint>
#include <optional>

#include "cluster/durable.h"
#include "cluster/error.h"
#include "cluster/member.h"

namespace failsim {

std::optional<Error> force_refused(const MemberConfig& config, const Recovered& recovered);
// The second step has failed.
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
