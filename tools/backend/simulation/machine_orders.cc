#include "tools/backend/simulation/machine_orders.h"

#include "cluster/state/votes.h"

namespace failsim::sim {

std::optional<Error> start_member(World& world, NodeId member, control::Start how,
                                  const Recovered* backup) {
  using enum control::Start;
  const bool was_on = world.is_on(member);
  std::optional<Error> error = world.disk(member).refused();
  if (error) return error;
  if (how == kFromBackup || how == kForcingQuorum) {
    error = world.start_forcing_quorum(member, backup);
  } else if (how == kPreventingQuorum) {
    world.start_preventing_quorum(member);
  } else {
    world.start(member);
  }
  if (error && was_on) world.crash_service(member, World::Evidence::kReported);
  if (error && !was_on) world.kill(member, World::Evidence::kReported);
  return error;
}

void signal_member(World& world, NodeId member, control::Signal signal) {
  using enum incident::Action::Kind;
  if (signal == control::Signal::kKill) {
    world.note(action_note(kKill, member));
    world.kill(member, World::Evidence::kReported);
  } else if (signal == control::Signal::kLeave) {
    world.note(action_note(kStop, member));
    world.leave(member);
  } else if (world.is_stopped(member)) {
    world.cont(member);
  }
}

// The stop is judged only if a client could know the truth: the leader answers, it reaches every
// voter that runs, and no vote is about to change.
void audit_stop(World& world, NodeId member) {
  const NodeId leader = world.leader(World::Leads::kReady);
  if (leader == kNoNode || !world.answers(leader) || !world.has_quorum(leader)) return;
  const QuorumView seen = world.member(leader).quorum(world.process(leader)->local_now());
  const std::set<NodeId> voters = voters_of(world.member(leader).state());
  std::size_t running = 0;
  for (const QuorumView::Seat& seat : seen.seats) {
    if (!voters.contains(seat.id) || !world.is_running(seat.id)) continue;
    if (!seat.is_present) return;
    ++running;
  }
  if (!seen.is_settled || 2 * running <= voters.size()) return;
  if (voters.contains(member) && world.is_running(member)) --running;
  world.checker().expect(
      "S44", 2 * running > voters.size(),
      world.names().node(member) + " was stopped without --force, which leaves " +
          std::to_string(running) + " of " + std::to_string(voters.size()) + " voters running");
}

}  // namespace failsim::sim
