#include "cluster/apply/members.h"

#include <algorithm>
#include <string>
#include <utility>

#include "cluster/apply/drain.h"
#include "cluster/apply/job.h"
#include "cluster/apply/node.h"
#include "cluster/apply/references.h"
#include "cluster/apply/witness.h"
#include "cluster/apply/work.h"
#include "cluster/base/incarnation.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/raft/voters.h"
#include "cluster/state/job_row.h"
#include "cluster/state/node_ids.h"
#include "cluster/state/node_names.h"
#include "cluster/state/object_name.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_transition.h"
#include "cluster/state/votes.h"
#include "cluster/state/witness.h"

namespace failsim {
namespace {

std::optional<Error> addition_refused(const Change& change, const std::string& name) {
  const ClusterState& state = change.state();
  if (const pb::Node* known = state.find_node(name)) {
    return Error{Code::kNodeExists, known->name() + " is already a node of the cluster.",
                 "If the node is stopped, run 'failsim node start " + known->name() + "'."};
  }
  if (state.ring()) {
    return Error{
        Code::kNoSystemResources,
        "Nodes cannot be added to a cluster of more than " + std::to_string(kLastNode) + " nodes.",
        "Form a new cluster."};
  }
  const NodeId id = id_for_new_node(state, name);
  const pb::Node* namesake = state.node(state.names().find_node(name));
  if (namesake != nullptr && id != namesake->id()) {
    return Error{
        Code::kNoSystemResources,
        namesake->name() + " has been replaced " + std::to_string(kLastGeneration) + " times.",
        "Choose another name."};
  }
  if (id == kNoNode) {
    return Error{Code::kNoSystemResources,
                 "All " + std::to_string(kLastNode) + " node IDs of the cluster are in use.",
                 "Evict a node first."};
  }
  const std::string next = node_name(id);
  if (name == next) return std::nullopt;
  if (ClusterNames().find_node(name) == kNoNode) {
    if (folded(name) != folded(state.cluster().name())) {
      return node_name_refused(name, id, state.names());
    }
    return Error{Code::kInvalidParameter,
                 "A node cannot be called '" + name + "': the cluster has that name.",
                 "Choose another name."};
  }
  return Error{
      Code::kInvalidParameter,
      "A new node cannot be called '" + shortened(name) + "': nodes are numbered consecutively.",
      "The next one is " + next + "."};
}

// Makes `node` the successor of the evicted node whose ID it takes.
void succeed(const Change& change, const pb::Node& evicted, pb::Node& node) {
  const ClusterState& state = change.state();
  const std::uint32_t generation = generation_of(evicted.incarnation()) + 1;
  node.set_incarnation(make_incarnation(generation, 0, 0));
  node.set_store_id(change.makes(Mistake::kReuseStoreId)
                        ? evicted.store_id()
                        : store_of_added(state.cluster().cluster_id(), node.id(), generation));
  if (node.site() == kNoSite && evicted.name() == node.name()) node.set_site(evicted.site());
  const TaskId first_task = state.tasks().empty() ? 0 : state.tasks().begin()->first;
  for (const pb::Node::Former& former : evicted.formers()) {
    if (former.last_event() >= state.cluster().first_event() || former.last_task() >= first_task) {
      *node.add_formers() = former;
    }
  }
  if (evicted.name() == node.name()) return;
  pb::Node::Former& former = *node.add_formers();
  former.set_name(evicted.name());
  former.set_last_event(state.cluster().last_event());
  former.set_last_task(state.cluster().last_task());
}

// A group that is there, or on its way from or to there; null if none is.
const pb::Vm* group_tied_to(const ClusterState& state, NodeId node) {
  for (const pb::Vm* group : state.groups()) {
    const pb::Task* task = state.open_migration(*group);
    const pb::MigrationJob* job = task == nullptr ? nullptr : &task->job();
    const bool migrates =
        job != nullptr && (job->target() == node || (job->source() == node && job->phase() != 0));
    if (group->owner() == node || group->moves_to() == node || migrates) return group;
  }
  return nullptr;
}

std::optional<Error> not_empty(const ClusterState& state, const pb::Node& node) {
  const pb::Vm* group = group_tied_to(state, node.id());
  if (group == nullptr) return std::nullopt;
  if (group->is_unclustered()) {
    return Error{Code::kNotEmpty,
                 "The unclustered VM '" + group->name() + "' is on " + node.name() + ".",
                 "Migrate it, delete it, or add it to the cluster."};
  }
  return Error{
      Code::kNotEmpty,
      "Group '" + group->name() + "' is on " + node.name() + ", or is moving to or from that node.",
      node.state() == pb::NODE_UP
          ? "Drain the node first: 'failsim node pause " + node.name() + " --drain'."
          : "Wait for its failover: 'failsim explain placement " + quoted_name(group->name()) +
                "' shows the eligible nodes."};
}

// Windows evicts a node whatever runs on it. Here its VMs are turned off first, so that none can
// run twice. That needs the node to be Up, and an unclustered VM would have no computer afterwards.
bool may_lose_roles(const ClusterState& state, const pb::Node& node) {
  return node.state() == pb::NODE_UP &&
         std::ranges::none_of(state.groups_on(node.id()), &pb::Vm::is_unclustered);
}

void evict(Change& change, pb::Node& node) {
  take_down(change, node, why(Why::EVICTED));
  node.set_evicted(true);
  change.event("node-evicted", "node/" + node.name(), node.id());
  forget_node(change, node);
  change.complete(node.eviction(), VMTaskResult::kSuccess);
}

}  // namespace

void end_forced_quorum(Change& change) {
  const ClusterState& state = change.state();
  if (!state.cluster().is_forced()) return;
  std::set<NodeId> all;
  for (const auto& [id, node] : state.nodes()) {
    if (may_vote(state, *node)) all.insert(id);
  }
  const auto is_up = [&state](NodeId id) { return state.node(id)->state() == pb::NODE_UP; };
  if (!raft::is_quorum(all, is_up)) return;
  pb::Cluster cluster = state.cluster();
  cluster.set_is_forced(false);
  change.state().put(std::move(cluster));
  change.event("quorum-not-forced", "cluster");
}

std::optional<Error> site_refused(const ClusterState& state, const std::string& name) {
  const ClusterNames& names = state.names();
  const SiteId site = names.find_site(name);
  const SiteId sites = state.layout().sites;
  if (name.empty() || (site != kNoSite && site <= sites)) return std::nullopt;
  std::string next = "Its sites are site-1 to " + site_name(sites) + ".";
  if (!names.own_sites().empty()) {
    next = "Its sites are " + names.site(1);
    for (SiteId id = 2; id <= sites; ++id) next += ", " + names.site(id);
    next += ".";
  } else if (sites == 1) {
    next = "'failsim up --sites 2' creates one with site-1 and site-2.";
  }
  return Error{Code::kInvalidData, "The cluster has no site '" + shortened(name) + "'.", next};
}

Error being_evicted(const pb::Node& node) {
  return {Code::kInvalidState, node.name() + " is being evicted.",
          "Wait for task " + std::to_string(node.eviction()) + "."};
}

void give_up_blocked_eviction(Change& change, pb::Node& node) {
  if (node.eviction() == 0) return;
  const pb::Vm* group = group_tied_to(change.state(), node.id());
  if (group == nullptr) return;
  change.complete(
      node.eviction(), VMTaskResult::kUnexpectedError,
      {Code::kNotEmpty,
       node.name() + " was not evicted, because group '" + group->name() + "' could not leave it.",
       "See 'failsim explain placement " + quoted_name(group->name()) +
           "'. The node stays paused."});
  node.clear_eviction();
}

void end_waits_on_evicted_nodes(Change& change) {
  const ClusterState& state = change.state();
  std::set<NodeId> nodes;
  for (const std::string& name : change.applied().vms) {
    if (const pb::Vm* vm = state.vm(name)) nodes.insert(vm->owner());
  }
  if (change.applied().nodes || change.applied().volumes ||
      change.command().request().has_request_state_change()) {
    for (const auto& [id, node] : state.nodes()) nodes.insert(id);
  }
  for (const NodeId id : nodes) {
    const pb::Node* node = state.node(id);
    if (node == nullptr || node->eviction() == 0 || !is_draining(*node)) continue;
    for (const pb::Vm* vm : state.groups_on(id)) {
      const pb::Task* job = state.job_of(*vm);
      if (job != nullptr && stands_still(standing_of(job->job()).state)) {
        cancel_migration_if_possible(change, *vm);
      } else if (const Work work = work_under_way(*vm); (work != Work::kNone || is_starting(*vm)) &&
                                                        work != Work::kMerge &&
                                                        lost_volume(state, *vm) != nullptr) {
        give_up_work_for_eviction(change, *vm);
      }
    }
  }
}

std::optional<Error> vote_needed(const ClusterState& state, const pb::Node& node) {
  std::set<NodeId> rest;
  for (const auto& [id, other] : state.nodes()) {
    const bool would_vote = other->state() == pb::NODE_UP ||
                            (other->seat() == pb::SEAT_VOTES && !has_dynamic_quorum(state));
    if (id != node.id() && would_vote && may_vote(state, *other)) rest.insert(id);
  }
  if (rest.empty()) {
    return Error{Code::kInvalidState, node.name() + " is the last node that can vote.",
                 "Start or add another node first, or set the NodeWeight of another node to 1."};
  }
  const NodeId witness = is_witness_stopped(state) ? kNoNode : state.cluster().witness();
  if (witness != kNoNode && rest.size() % 2 == 0) rest.insert(witness);
  const auto is_up = [&](NodeId id) {
    return id == witness || state.node(id)->state() == pb::NODE_UP;
  };
  if (node.seat() != pb::SEAT_VOTES || raft::is_quorum(rest, is_up)) return std::nullopt;
  return Error{
      Code::kInvalidState,
      "Without the vote of " + node.name() + ", the nodes that are Up would have no quorum.",
      "Start or evict the nodes that are Down first: see 'failsim quorum show'."};
}

void apply_add_node(Change& change, const pb::Request::AddNode& request) {
  const ClusterState& state = change.state();
  if (const auto error = addition_refused(change, request.name())) return change.refuse(*error);
  const SiteId site = state.names().find_site(request.site());
  if (const auto error = site_refused(state, request.site())) return change.refuse(*error);
  const NodeId id = id_for_new_node(state, request.name());
  const pb::Node* evicted = state.node(id);
  const pb::Node& model = evicted != nullptr ? *evicted : *state.node(state.last_node());
  const std::string& address = model.address();
  pb::Node node;
  node.set_id(id);
  node.set_name(request.name());
  node.set_store_id(store_of_added(state.cluster().cluster_id(), node.id()));
  node.set_state(pb::NODE_JOINING);
  node.set_seat(pb::SEAT_NONE);
  node.set_memory_bytes(request.memory_bytes() != 0 ? request.memory_bytes()
                                                    : model.memory_bytes());
  node.set_site(site);
  if (evicted != nullptr) succeed(change, *evicted, node);
  // An evicted node of the same name may have left its properties behind.
  change.state().erase_properties(ObjectKind::kNode, node.name());
  node.set_address(address.substr(0, address.find_last_not_of("0123456789") + 1) +
                   std::to_string(node.id()));
  change.event("node-added", "node/" + node.name(), node.id());
  change.accept_as_done("add-node", "node/" + node.name());
  change.put(std::move(node));
}

void apply_set_node(Change& change, const pb::Request::SetNode& request) {
  const ClusterState& state = change.state();
  const pb::Node* found = state.find_node(node_name(request.node()));
  if (found == nullptr) return change.refuse(no_such_node(node_name(request.node())));
  if (request.memory_bytes() < kMebibyte) {
    return change.refuse({Code::kInvalidParameter, "A node needs at least 1 MiB of memory.",
                          "Give the new size with --memory."});
  }
  pb::Node node = *found;
  if (node.first_memory_bytes() == 0) node.set_first_memory_bytes(node.memory_bytes());
  node.set_memory_bytes(request.memory_bytes());
  const std::uint64_t in_use = state.memory_in_use(node.id());
  if (node.memory_bytes() - reserved_on(state, node) < in_use) {
    return change.refuse({Code::kNoSystemResources,
                          "The VMs on " + node.name() + " use " + show_mebibytes(in_use) +
                              ", which would no longer fit.",
                          "Move or stop VMs first, or give a larger size."});
  }
  change.event("node-resized", "node/" + node.name(), node.id())
      .number("memory_bytes", node.memory_bytes());
  change.accept_as_done("resize", "node/" + node.name());
  change.put(std::move(node));
}

void apply_evict_node(Change& change, const pb::Request::EvictNode& request) {
  const pb::Node* found = change.state().find_node(node_name(request.node()));
  if (found == nullptr) return change.refuse(no_such_node(node_name(request.node())));
  if (found->eviction() != 0) return change.refuse(being_evicted(*found));
  if (const auto error = vote_needed(change.state(), *found)) return change.refuse(*error);
  pb::Node node = *found;
  if (const auto error = not_empty(change.state(), node)) {
    if (!may_lose_roles(change.state(), node)) return change.refuse(*error);
    end_drain(change, node, DrainStatus::kFailed, node.name() + " is being evicted.");
    begin_drain(change, node, change.create_task("drain", "node/" + node.name())).set_force(true);
  }
  node.set_eviction(change.create_task("evict", "node/" + node.name()));
  node.set_paused(true);
  node.set_paused_until_start(false);
  change.accept(node.eviction());
  change.put(std::move(node));
}

void apply_set_quorum(Change& change, const pb::Request::SetQuorum& request) {
  pb::Cluster cluster = change.state().cluster();
  const NodeId witness = member_of(request.witness());
  const bool is_cloud = request.witness() == pb::WITNESS_CLOUD;
  if (witness == cluster.witness() && is_cloud == cluster.is_cloud_witness()) {
    return change.accept_as_done("set-quorum", "cluster");
  }
  if (witness != cluster.seated_witness()) {
    if (const auto error = witness_needed(change.state())) return change.refuse(*error);
  }
  if (const std::optional<ResourceView> former = witness_resource(change.state())) {
    change.state().erase_properties(ObjectKind::kResource, former->name);
  }
  if (witness != cluster.witness()) cluster.clear_is_witness_missing();
  cluster.clear_witness_resource();
  cluster.set_witness(witness);
  cluster.set_is_cloud_witness(is_cloud);
  change.state().put(std::move(cluster));
  change.applied().nodes = true;
  change.event("witness", "cluster").text("name", witness == kNoNode ? "none" : node_name(witness));
  change.accept_as_done("set-quorum", "cluster");
}

void apply_witness_seen(Change& change, const pb::Command::WitnessSeen& command) {
  pb::Cluster cluster = change.state().cluster();
  if (command.witness() != cluster.witness()) return change.too_late();
  const std::optional<ResourceView> before = witness_resource(change.state());
  cluster.set_is_witness_missing(command.is_missing());
  change.state().put(std::move(cluster));
  const bool fails = command.is_missing() && before && before->state == pb::RESOURCE_ONLINE;
  if (!fails) return;
  change.event("witness-unreachable", "resource/" + before->name,
               change.state().group(before->group)->owner());
}

// It never comes too late: the configuration in its entry is in force, whatever the rows say.
void apply_change_seat(Change& change, const pb::Command::ChangeSeat& command) {
  const NodeId member = command.member();
  const bool votes = command.to() == pb::SEAT_VOTES;
  const std::set<NodeId> before = voters_of(change.state());
  if (votes != before.contains(member)) {
    change.event("vote", "cluster")
        .text("of", change.state().names().node(member))
        .number("weight", votes ? 1 : 0)
        .number("votes", votes ? before.size() + 1 : before.size() - 1)
        .reason(command.why());
  }
  if (is_witness(member)) {
    pb::Cluster cluster = change.state().cluster();
    cluster.set_seated_witness(command.to() == pb::SEAT_NONE ? kNoNode : member);
    cluster.set_witness_votes(votes);
    change.state().put(std::move(cluster));
    change.applied().nodes = true;
    return;
  }
  pb::Node node = *change.state().node(member);
  node.set_seat(command.to());
  if (command.to() == pb::SEAT_NONE) evict(change, node);
  change.put(std::move(node));
}

// No process of before has a part any more, so every VM is granted anew, in the new epoch.
void apply_force_quorum(Change& change, const pb::Command::ForceQuorum& command) {
  const NodeId forced = change.command().proposer();
  pb::Cluster cluster = change.state().cluster();
  if (!change.makes(Mistake::kForceInOldEpoch))
    cluster.set_recovery_epoch(command.recovery_epoch());
  cluster.set_witness_votes(false);
  cluster.set_is_forced(true);
  change.state().put(std::move(cluster));
  change.event("quorum-forced", "cluster", forced)
      .number("recovery_epoch", command.recovery_epoch());
  for (const auto& [id, row] : SharedMap(change.state().nodes())) {
    pb::Node node = *row;
    take_down(change, node, why(Why::QUORUM_FORCED));
    if (node.seat() == pb::SEAT_VOTES) node.set_seat(pb::SEAT_LEARNS);
    if (id == forced) {
      node.set_seat(pb::SEAT_VOTES);
      if (node.quarantined_until_ns() != 0) {
        node.clear_quarantined_until_ns();
        change.event("node-quarantine-cleared", "node/" + node.name(), id);
      }
    }
    change.put(std::move(node));
  }
}

void apply_quorum_gap(Change& change, const pb::QuorumGap& gap) {
  pb::Cluster cluster = change.state().cluster();
  if (gap.from_ns() <= cluster.quorum_regained_ns()) return change.too_late();
  cluster.set_quorum_regained_ns(gap.to_ns());
  change.state().put(std::move(cluster));
  const auto since_loss = [&gap](std::int64_t time) {
    return static_cast<std::uint64_t>(std::max<Duration>(time - gap.from_ns(), 0) / kMillisecond);
  };
  change.event("quorum-lost", "cluster")
      .number("ago_ms", since_loss(change.command().wall_time_ns()));
  change.event("quorum-regained", "cluster").number("for_ms", since_loss(gap.to_ns()));
}

}  // namespace failsim
