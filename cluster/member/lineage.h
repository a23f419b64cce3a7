// Replicas in one process that have applied the same entries from the first on: they have the same
// state, so the first to come to an entry applies it, and the others take over what came of it.
//
// So a large virtual cluster takes the time and the memory of one state. A replica leaves for good
// when its way parts from that of the others: it has another entry, takes a snapshot, ends, or lags
// too far. From then on it applies by itself, as every replica of a node process does. Of one
// thread, as a world is.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <vector>

#include "cluster/durable.h"
#include "cluster/member/entry_cache.h"
#include "cluster/state/apply.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

// What applying one entry did.
struct EntryOutcome {
  CommandPtr command;  // null: the first entry of a term
  Applied applied;
  std::vector<NodeId> hosts;  // that own one of its VMs now, send it or receive it
};

class Lineage {
 public:
  struct Step {
    EntryPtr entry;
    EntryOutcome outcome;
    std::shared_ptr<const SharedRows> rows;  // after it
    // The same for so many steps that end with this one, once a replica has stored them together.
    mutable std::map<std::size_t, std::shared_ptr<const SharedRows>> united;
  };
  using StepPtr = std::shared_ptr<const Step>;

  // A replica is in the lineage as long as it holds its inbox.
  struct Inbox {
    std::deque<StepPtr> steps;  // that another has taken and this one not yet, oldest first
    bool is_left_behind = false;
  };

  // Every step that waits holds a state: a replica that lags further is left behind.
  static constexpr std::size_t kStepsKept = 1'024;

  // Of all replicas of the world, those that have left too.
  EntryCache& entries() { return entries_; }

  // For a replica that is as it was born. Null when the others have begun without it.
  std::shared_ptr<Inbox> join() {
    if (has_begun_) return nullptr;
    auto inbox = std::make_shared<Inbox>();
    inboxes_.push_back(inbox);
    return inbox;
  }

  // The replica of this inbox, which is empty, has taken the step first.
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
  bool has_begun_ = false;
  EntryCache entries_{kStepsKept};
};

}  // namespace failsim
