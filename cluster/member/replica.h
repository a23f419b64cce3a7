// This node's copy of the agreed state: recovered, brought forward entry by entry, or replaced by a
// snapshot, and compared with the leader's now and then.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "cluster/apply/apply.h"
#include "cluster/base/durable.h"
#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/member.h"
#include "cluster/member/apply_cache.h"
#include "cluster/member/state_audit.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

class Replica {
 public:
  Replica(const MemberConfig& config, const Recovered& recovered, Time now);

  const ClusterState& state() const { return state_; }
  Index applied() const { return applied_; }
  // Cluster time as this node sees it at `now`.
  Duration cluster_time(Time now) const { return state_.cluster().time_ns() + (now - applied_at_); }

  EntryCache& entries() const {
    return apply_cache_ != nullptr ? apply_cache_->entries() : *entries_;
  }

  // The entry after the last applied one. The outcome is valid until the next call of any kind.
  const EntryOutcome& apply(const EntryPtr& entry, Time now);
  // False: the state has turned out to differ from the leader's.
  bool agrees() const { return agrees_; }
  // Replaces everything; what has to be stored goes into `durable`.
  void install(const raft::InstalledSnapshot& snapshot, Time now, DurableBatch& durable);
  // The rows changed since the last call go into `durable`.
  void store(DurableBatch& durable);

  // On the leader: the next comparison of the states, if it is time to propose one (state_audit.h).
  std::optional<pb::Command> due_check() const { return audit_.due(applied_); }
  void check_proposed(Index index) { audit_.proposed(index); }

 private:
  EntryOutcome work_out(const pb::LogEntry& entry);
  bool follows_apply_cache(const pb::LogEntry& entry) const;
  const EntryOutcome& step_in_apply_cache(const EntryPtr& entry);
  std::shared_ptr<const SharedRows> unstored_rows() const;

  ClusterState state_;
  Index applied_;
  Time applied_at_;  // local time of the newest cluster time
  StateAudit audit_;
  bool agrees_ = true;
  EntryOutcome outcome_;  // The last entry's outcome, unless the apply cache has it.
  ApplyCache* apply_cache_;
  std::unique_ptr<EntryCache> entries_;     // unless there is an apply cache
  std::shared_ptr<ApplyCache::Inbox> inbox_;   // null: it applies by itself
  std::vector<ApplyCache::StepPtr> unstored_;  // whose rows are not handed over yet
  Mistakes mistakes_;
};

}  // namespace failsim
