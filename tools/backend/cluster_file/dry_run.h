// A dry run of the cluster's leader for `failsim whatif`: it makes and applies decisions as a real
// cluster does, and assumes that every host carries them out.
//
// It uses the cluster's own planner (cluster/planner/) and state machine (cluster/apply/apply.h).
// There are no heartbeats and no Raft log, and the clock jumps to the next deadline. The balancer
// runs only on request, so that callers can tell its effect from that of a failure.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/apply/apply.h"
#include "cluster/base/units.h"
#include "cluster/leader/resource_watch.h"
#include "cluster/leader/scheduler.h"
#include "cluster/leader/transition_watch.h"
#include "cluster/migration/migration_timeline.h"
#include "cluster/state/cluster_state.h"

namespace failsim::whatif {

// About what a link of 10 Gbit/s carries.
inline constexpr std::uint64_t kUsualLinkBytesPerSecond = kGibibyte;

// Returns true if the group has a virtual switch or an IP address.
bool has_client_link(const ClusterState& state, const pb::Vm& group);
// Returns true if the group has no such link, and its node has lost every network that
// is open to clients. The cluster does not notice that, but no client can reach the group.
bool lacks_client_network(const ClusterState& state, const pb::Vm& group);
// Returns true if the group serves its clients: it is online and has everything that it needs.
bool runs(const ClusterState& state, const pb::Vm& group);

// Returns the node that takes VMs and has the most free memory, or kNoNode.
NodeId node_with_most_memory(const ClusterState& state);

// A copy goes on by itself.
class DryRun {
 public:
  // When a group was touched last, and since when it runs; kNever while it does not.
  struct Trace {
    Time touched_at = 0;
    Time runs_since = kNever;
  };

  // A live migration has paused its guest beyond the downtime limit, or in vain.
  struct LongPause {
    std::string vm;
    Time end = 0;
    MigrationForecast migration;
  };

  // Nodes that have not joined do so.
  explicit DryRun(ClusterState state,
                  std::uint64_t link_bytes_per_second = kUsualLinkBytesPerSecond);
  // Prepares a state for real nodes. It keeps the state's events, numbers its commands after
  // `applied`, and gives them a Unix time.
  DryRun(ClusterState state, Index applied, std::int64_t wall_time_ns);

  const ClusterState& state() const { return state_; }
  Index applied() const { return index_; }
  Time now() const { return now_; }
  // Of the groups that were touched since forget_past().
  const std::map<std::string, Trace>& traces() const { return traces_; }
  const std::vector<LongPause>& long_pauses() const { return long_pauses_; }

  // As a client does. Nothing if it is accepted.
  std::optional<Error> ask(const pb::Request& request);
  // Starts a node that is Down or was just added.
  void join(NodeId node);
  // Makes a change for which there is no request, and settles.
  void edit(const std::function<void(ClusterState&)>& change);
  // They fall silent now, and the clock goes on until their leases are over.
  void lose(const std::vector<NodeId>& nodes);
  // Shuts a node down cleanly, so that it is Down at once.
  void stop(NodeId node);
  // The interfaces of these nodes fail, and the cluster notices it at once.
  void fail_interfaces(const std::map<NetworkId, NodeSet>& interfaces);
  // Lets time pass until nothing more happens, or only what is far off, goes on for ever or comes
  // after `limit`.
  void settle(Time limit = kNever);
  // Lets time pass until `is_done` returns true, and returns false if that takes longer than
  // `at_most`. `is_done` is called at every moment at which something has happened.
  bool run_until(const std::function<bool()>& is_done, Duration at_most);
  void pass(Duration time);
  // Turns VM load balancing on or off. While it is on, it follows AutoBalancerMode.
  void include_balancer(bool is_included);
  // Runs the next round of VM load balancing now, if the cluster is going to have one.
  void balance();
  // Events, answers and ended tasks, which make a copy slow; and the traces and long pauses.
  void forget_past();

 private:
  void become_leader();
  // Performs everything that is due up to `limit`. Without `is_done`, it stops when all is quiet.
  bool advance(Time limit, const std::function<bool()>& is_done);
  Applied perform(pb::Command command);
  void note(const std::string& name);
  void begin_work(const pb::Vm& vm);
  bool has_work() const { return !work_.empty() || !migrations_.empty(); }
  void end_steps();
  void end_migration(const MigrationTimeline::Ended& ended);
  bool abort_if_failed(TaskId migration);
  void abort(const pb::Task& migration, const std::string& message);
  void change_seats();
  // Whether that has changed anything; and when the next look may.
  struct Decided {
    bool has_changed = false;
    Time next_transition = kNever;  // A VM or a volume changes its state then.
    Time next_look = kNever;        // The planner has some other work then.
  };
  Decided decide();

  ClusterState state_;
  std::uint64_t link_bytes_per_second_ = kUsualLinkBytesPerSecond;
  Time now_ = std::max<Time>(kSecond, state_.cluster().time_ns());
  Index index_ = 0;
  std::int64_t wall_time_ns_ = 0;
  Scheduler scheduler_{false};
  LeaseGrantor leases_;  // Leases are in force only during lose().
  ResourceWatch resources_;
  TransitionWatch turns_;
  std::multimap<Time, pb::Command> work_;  // the steps of VM operations, by their ends
  std::set<std::string> stepping_;         // VMs whose step is among that work
  MigrationTimeline migrations_;
  std::set<TaskId> carried_;  // jobs in flight that were added to the timeline
  std::map<std::string, Trace> traces_;
  std::vector<LongPause> long_pauses_;
};

}  // namespace failsim::whatif
