// One look of a leader at what it sees, and the commands it leads to.
//
// Who decides (node_watch.h, guest_watch.h, scheduler.h, migration_conductor.h) reads the view and
// proposes. Every command has a key: while one is on its way, no other is proposed under its key.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/mistakes.h"
#include "cluster/base/time.h"
#include "cluster/membership/failure_detector.h"
#include "cluster/membership/lease.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"
#include "cluster/state/votes.h"

namespace failsim {

// What a decision looks at.
struct LeaderView {
  const ClusterState& state;
  const FailureDetector& detector;
  const LeaseGrantor& leases;
  NodeId self;
  Incarnation incarnation;  // of the leader itself
  ContactWith contact;      // how well each member follows the log
  bool leased;              // the leader itself holds a lease: it can be renewed
  Time now;
  Duration cluster_now;  // cluster time
  std::int64_t wall_now;  // Unix time, as clients have turned it on
  Mistakes mistakes;
  Incarnation boot_incarnation = 0;  // This is the leader's own value from MemberConfig.
};

// A command to propose, and the names under which it is not proposed again while it is on its way.
struct Proposal {
  std::vector<std::string> keys;
  pb::Command command;
};

class Decision {
 public:
  // `on_their_way`: the keys of what was proposed and is not applied yet.
  Decision(const LeaderView& view, const std::map<std::string, Index>& on_their_way)
      : view_(view),
        on_their_way_(on_their_way),
        detection_time_(view.detector.detection_time(view.now)) {}

  const LeaderView& view() const { return view_; }
  const ClusterState& state() const { return view_.state; }
  Duration detection_time() const { return detection_time_; }
  // As policies count time (ClusterState::policy_time).
  Duration policy_now() const { return view_.cluster_now + view_.state.cluster().passed_ns(); }
  bool is_on_its_way(const std::string& key) const { return on_their_way_.contains(key); }
  bool has_proposed(const std::string& key) const {
    return std::ranges::any_of(
        proposals_, [&key](const Proposal& one) { return std::ranges::count(one.keys, key) != 0; });
  }

  // Nothing is proposed if something is on its way under the key.
  void propose(std::string key, pb::Command command) {
    if (!is_on_its_way(key)) propose_all({std::move(key)}, std::move(command));
  }
  // One command for several keys, none of which is on its way.
  void propose_all(std::vector<std::string> keys, pb::Command command) {
    proposals_.push_back({std::move(keys), std::move(command)});
  }
  // Returns the command that this decision proposes under `key` alone, or null. The pointer is
  // valid until the next proposal or withdrawal.
  pb::Command* proposal(const std::string& key) {
    const auto found = find(key);
    return found == proposals_.end() ? nullptr : &found->command;
  }
  // Takes that command back.
  void withdraw(const std::string& key) {
    if (const auto found = find(key); found != proposals_.end()) proposals_.erase(found);
  }
  // Something can be decided at this time although nothing is heard until then.
  void look_again_at(Time time) { look_again_at_ = std::min(look_again_at_, time); }

  void look_again_at_policy_time(Duration time) {
    if (time != kNever) look_again_at(view_.now + std::max<Duration>(0, time - policy_now()));
  }

  // Moves come last: the groups that are offline have first claim on memory.
  std::vector<Proposal> take_proposals() {
    std::ranges::stable_partition(proposals_, [](const Proposal& proposal) {
      return !proposal.command.has_move() && !proposal.command.has_drain_step();
    });
    return std::move(proposals_);
  }
  std::size_t proposed() const { return proposals_.size(); }
  Time next_look() const { return look_again_at_; }

 private:
  std::vector<Proposal>::iterator find(const std::string& key) {
    return std::ranges::find_if(proposals_, [&key](const Proposal& one) {
      return one.keys.size() == 1 && one.keys.front() == key;
    });
  }

  const LeaderView& view_;
  const std::map<std::string, Index>& on_their_way_;
  const Duration detection_time_;
  std::vector<Proposal> proposals_;
  Time look_again_at_ = kNever;
};

}  // namespace failsim
