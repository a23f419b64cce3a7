// Shares the work of applying Raft log entries among the replicas of one simulation.
//
// Replicas that have applied the same entries to one state have the same result. The first replica
// to reach an entry applies it, and the others reuse the result, so a large simulated cluster needs
// the time and memory of a single state.
//
// A replica leaves the apply cache permanently if it sees a different entry, installs a snapshot,
// stops, or lags too far behind. It then applies entries itself, as the replica of a real node
// always does. Not thread-safe.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <vector>

#include "cluster/apply/apply.h"
#include "cluster/base/durable.h"
#include "cluster/member/entry_cache.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// What applying one entry did.
struct EntryOutcome {
  CommandPtr command;  // null: the first entry of a term
  Applied applied;
  std::vector<NodeId> hosts;  // that own one of its VMs now, send it or receive it
};

class ApplyCache {
 public:
  struct Step {
    EntryPtr entry;
    EntryOutcome outcome;
    std::shared_ptr<const SharedRows> rows;  // after it
    // The same for so many steps that end with this one, once a replica has stored them together.
    mutable std::map<std::size_t, std::shared_ptr<const SharedRows>> united;
  };
  using StepPtr = std::shared_ptr<const Step>;

  // A replica is in the apply cache as long as it holds its inbox.
  struct Inbox {
    std::deque<StepPtr> steps;  // that another has taken and this one not yet, oldest first
    bool is_left_behind = false;
  };

  // Every step that waits holds a state: a replica that lags further is left behind.
  static constexpr std::size_t kStepsKept = 1'024;

  // The cache for all replicas of the simulation, including those that left the apply cache.
  EntryCache& entries() { return entries_; }

  bool has_begun() const { return has_begun_; }

  // Adds a replica that starts from `origin`, or from the bootstrap if that is null. Returns null
  // if the others have another origin, or have already applied an entry.
  std::shared_ptr<Inbox> join(const std::shared_ptr<const ClusterState>& origin) {
    if (has_begun_ || (!inboxes_.empty() && origin != origin_)) return nullptr;
    origin_ = origin;
    auto inbox = std::make_shared<Inbox>();
    inboxes_.push_back(inbox);
    return inbox;
  }

  // Publishes a step to the other replicas. `first` is the empty inbox of the replica that applied
  // it.
  void tell(const Inbox& first, const StepPtr& step) {
    has_begun_ = true;
    std::erase_if(inboxes_, [&](const std::weak_ptr<Inbox>& one) {
      const std::shared_ptr<Inbox> inbox = one.lock();
      if (inbox == nullptr) return true;
      if (inbox.get() != &first) inbox->steps.push_back(step);
      if (inbox->steps.size() > kStepsKept) *inbox = Inbox{{}, true};
      return inbox->is_left_behind;
    });
  }

 private:
  std::vector<std::weak_ptr<Inbox>> inboxes_;
  std::shared_ptr<const ClusterState> origin_;
  bool has_begun_ = false;
  EntryCache entries_{kStepsKept};
};

}  // namespace failsim
