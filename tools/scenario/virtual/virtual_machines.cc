#include "tools/scenario/virtual/virtual_machines.h"

#include "cluster/state/drain_status.h"

namespace failsim::scenario {
namespace {

constexpr Duration kLeaderCheckInterval = 500 * kMillisecond;

// A leader that is left broken may notice its fault only much later, and then causes one election.
// Its fault therefore lasts for as long as the term in which it leads now.
void watch_broken_leader(sim::World& world, NodeId node, Term term) {
  if (!world.is_running(node)) return;
  const auto& log = world.member(node).log();
  if (!log.leads() || log.term() != term) return;
  world.checker().tell(history::FaultsEnded());
  world.queue().after(kLeaderCheckInterval,
                      [&world, node, term] { watch_broken_leader(world, node, term); });
}

}  // namespace

// Message loss counts as a fault, because a leader may lose its followers for as long as it lasts.
void VirtualMachines::begin_recovery(const std::set<NodeId>& left_broken) {
  world_.network().lose_nothing();
  world_.power().reset();
  world_.checker().tell(history::FaultsEnded());
  for (const NodeId node : left_broken) {
    if (world_.is_running(node))
      watch_broken_leader(world_, node, world_.member(node).log().term());
  }
}

const ClusterState* VirtualMachines::start_members(const std::set<NodeId>& left_broken) {
  const Member* furthest = world_.furthest();
  if (furthest != nullptr) world_.follow_members(furthest->state());
  for (const NodeId member : world_.members()) {
    if (left_broken.contains(member)) continue;
    // A stop that a step has begun disturbs the cluster until the node has gone.
    const pb::Node* const row = furthest == nullptr ? nullptr : furthest->state().node(member);
    if (world_.power().status(member).is_changing ||
        (row != nullptr && row->paused_until_start() && is_draining(*row))) {
      world_.checker().tell(history::FaultsEnded());
    }
    world_.start(member);
    // A process whose disk has failed stays until its lease is over, and so long does that fault
    // last: nobody can start the next one.
    if (world_.is_running(member) && world_.member(member).is_failed()) {
      world_.checker().tell(history::FaultsEnded());
    }
  }
  return furthest == nullptr ? nullptr : &furthest->state();
}

std::vector<TaskId> VirtualMachines::transfers_on(NodeId node) const {
  const invariants::Holdings holdings = world_.process(node)->host().holdings();
  std::vector<TaskId> jobs;
  jobs.reserve(holdings.transfers.size());
  for (const auto& transfer : holdings.transfers) jobs.push_back(transfer.job);
  return jobs;
}

void VirtualMachines::check_internals(NodeId leader, const std::vector<NodeId>& nodes) {
  const ClusterState& state = world_.member(leader).state();
  for (const NodeId node : nodes) {
    const Member& member = world_.member(node);
    if (observer_.has_caught_up(node, leader)) {
      world_.checker().compare_state(member);
      // S9 does not hold across a forced quorum, so this is checked separately.
      if (member.state().hash() != state.hash())
        record("L8", false,
               node_name(node) + " has a cluster database that differs from the leader's");
    }
    world_.checker().check_leaks(world_.process(node)->host().holdings(), state);
  }
  world_.checker().check_handover_traces(state);
}

}  // namespace failsim::scenario
