// What the leader does about what it sees. It brings what is heard and what is applied to those who
// decide, each about one thing, and hands their commands to the log:
//
//   node_watch.h           nodes that come and go
//   guest_watch.h          operations of VMs, and guests that were lost
//   migration_conductor.h  migrations whose next condition has come
//   target_storage.h       moves whose target node has to reach the Cluster Shared Volume
//   host_checks.h          requests that a VM's host has to acknowledge
//   silence_watch.h        nodes that storage does not answer
//   scheduler.h            every start, stop and move of a group, as the planner decides it
//   resource_watch.h       resources whose properties say how they behave
//   transition_watch.h           what takes time for a VM, and shared volumes
//
// They only propose. Every command carries what it was decided on, and apply compares, so deciding
// twice, or by two leaders, is harmless; whatever is seen missing is proposed again. It looks at
// what was touched or reported, and at everything in flight once per heartbeat interval.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cluster/apply/apply.h"
#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "cluster/leader/cold_start.h"
#include "cluster/leader/decision.h"
#include "cluster/leader/guest_watch.h"
#include "cluster/leader/host_checks.h"
#include "cluster/leader/lease_bound_watch.h"
#include "cluster/leader/migration_conductor.h"
#include "cluster/leader/network_watch.h"
#include "cluster/leader/node_watch.h"
#include "cluster/leader/resource_watch.h"
#include "cluster/leader/scheduler.h"
#include "cluster/leader/silence_watch.h"
#include "cluster/leader/target_storage.h"
#include "cluster/leader/transition_watch.h"
#include "cluster/proto/command.pb.h"
#include "cluster/proto/message.pb.h"
#include "cluster/state/cluster_state.h"

namespace failsim {

class Coordinator {
 public:
  // ---- heard by every member, leader or not ----

  // A process is dead, and its guests with it.
  void evidence(const pb::PeerMessage::Evidence& evidence);
  bool is_dead(NodeId node, Incarnation process) const { return nodes_.is_dead(node, process); }

  // ---- heard by the leader ----

  // This member was elected: everything is looked at anew.
  void elected(const ClusterState& state, Index applied);
  void report(NodeId from, Incarnation incarnation, const pb::PeerMessage::Report& report);
  void storage_probed(NodeId from, const pb::PeerMessage::StorageProbeReply& reply);
  // Returns true if decide() is going to propose the request, once its hosts have acknowledged it.
  bool hold(const ClusterState& state, const pb::Request& request, Time now);
  void applied(const ClusterState& state, const Applied& applied, Index index);
  void proposed(const Proposal& proposal, Index index);
  // Adds to a command about to be proposed how far the migrations are that it may end, when
  // the guests that it recovers failed, and the cold start that it belongs to.
  void observe(const ClusterState& state, pb::Command& command) const {
    migrations_.observe(state, command);
    guests_.observe(command);
    cold_start_.add_to(state, command);
  }

  std::vector<Proposal> decide(const LeaderView& view);
  std::map<NodeId, std::uint64_t> take_storage_probes() { return storage_.take_requests(); }
  bool has_storage_probes() const { return storage_.has_requests(); }
  // Returns true if decide() would do nothing for a leader that holds a lease: the last call
  // proposed nothing, no report or entry has arrived since, and no deadline has passed.
  bool is_idle(Time now) const { return is_idle_ && now < next_look_; }
  // When deciding again can bring something new although nothing was heard.
  Time next_deadline() const { return next_look_; }
  bool plans_like_successor(const LeaderView& view) const;
  NodeSet better_leaders() const { return networks_.better_leaders(); }

 private:
  void look_at(const ClusterState& state, const std::string& vm);
  void make_all_due(const LeaderView& view);
  void decide_pauses(Decision& decision);

  NodeWatch nodes_;
  NetworkWatch networks_;
  GuestWatch guests_;
  MigrationConductor migrations_;
  TargetStorage storage_;
  HostChecks hosts_;
  SilenceWatch silences_;
  ColdStart cold_start_;
  Scheduler scheduler_;
  ResourceWatch resources_;
  TransitionWatch turns_;
  LeaseBoundWatch vm_bound_{LeaseKind::kVms};
  LeaseBoundWatch role_bound_{LeaseKind::kRoles};

  std::map<std::string, Index> on_their_way_;  // keys of proposals not applied yet
  std::multimap<Index, std::string> keys_by_entry_;  // the same
  std::set<std::string> due_;                  // VMs to look at now
  std::set<std::string> unsettled_;            // VMs with an operation, job or open digest
  bool nodes_due_ = true;
  bool is_idle_ = false;
  Time next_look_ = 0;
  std::map<NodeId, pb::Command::RecordPauses> pauses_;  // reported, and not proposed yet
};

}  // namespace failsim
