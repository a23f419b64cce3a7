#include "tools/scenario/virtual/virtual_observer.h"

#include "cluster/migration/progress.h"
#include "tools/backend/simulation/sender.h"

namespace failsim::scenario {

model::LiveReports transfers_in(sim::World& world, const ClusterState& state) {
  model::LiveReports live;
  for (const TaskId job : state.jobs_in_flight()) {
    const pb::Task* const task = state.task(job);
    sim::Process* const source = task == nullptr ? nullptr : world.process(task->job().source());
    if (source == nullptr) continue;
    const std::string& name = task->job().vm();
    const std::string guest = guest_name_of(state, name);
    const sim::Sender* const sender =
        source->host().sender(guest, task->id(), task->job().attempt());
    if (sender == nullptr) continue;
    pb::PeerMessage::LiveReply& reply = live[name].emplace();
    reply.set_executing(source->host().is_executing(guest));
    sender->describe(reply);
  }
  return live;
}

VirtualObserver::StateVersion VirtualObserver::state_version() const {
  if (std::exchange(state_version_.trace, trace()) != trace()) {
    state_version_.value = find_state_version();
  }
  return state_version_.value;
}

// Those that know most may be dead; what was agreed is agreed.
VirtualObserver::StateVersion VirtualObserver::find_state_version() const {
  const Member* member = world_.furthest();
  const sim::World::Memory& memory = world_.memory();
  if (member != nullptr && sim::World::how_far(*member) >= memory.committed) {
    return {&member->state(), sim::World::how_far(*member)};
  }
  if (member == nullptr && memory.committed.second == 0) return {};
  return {&memory.state, memory.committed};
}

NodeId VirtualObserver::leader() const {
  if (std::exchange(leader_.trace, trace()) != trace()) {
    leader_.value = world_.leader(sim::World::Leads::kReady);
  }
  return leader_.value;
}

QuorumView VirtualObserver::votes_seen_by(NodeId node) const {
  return world_.member(node).quorum(world_.machine(node).clock.local(world_.now()));
}

// Like a node process, each node checks its quorum once per heartbeat interval.
void VirtualObserver::count_quorum_events(EventTally& tally) {
  if (world_.now() < next_quorum_check_ || state() == nullptr) return;
  next_quorum_check_ = world_.now() + state()->heartbeat_interval();
  for (const NodeId node : world_.nodes()) {
    if (!world_.is_running(node) || world_.is_stopped(node)) continue;
    const Incarnation incarnation = world_.process(node)->incarnation();
    NodeProcess& process = processes_[node];
    if (process.incarnation != incarnation) process = {incarnation, world_.now(), {}};
    const Time now = world_.machine(node).clock.local(world_.now());
    for (const LocalEvent& event :
         process.events.check(world_.member(node), now, world_.now() - process.started_at)) {
      tally.add_local(event.id, world_.names().node(node), event.data);
    }
  }
}

TaskId VirtualObserver::newest_job(const std::string& vm) const {
  const ClusterState* agreed = state();
  const pb::Task* task = agreed == nullptr ? nullptr : agreed->last_migration(vm);
  return task == nullptr ? 0 : task->id();
}

const ClusterState* VirtualObserver::state_of(NodeId node) const {
  return world_.is_running(node) ? &world_.member(node).state() : nullptr;
}

model::Snapshot VirtualObserver::snapshot_for(const Field& field) const {
  const bool is_ticking = field.property != nullptr && field.property->is_ticking;
  live_ = is_ticking ? transfers_in(world_, *state()) : model::LiveReports();
  return {.state = *state(), .live = &live_, .clock_ns = world_.wall_time()};
}

NodeStatus VirtualObserver::status_of(NodeId node) const {
  if (!world_.is_running(node)) return {};
  const Member& member = world_.member(node);
  return {!world_.is_stopped(node), world_.answers(node), member.log().leads(), member.leader(),
          member.incarnation()};
}

bool VirtualObserver::reaches_majority(NodeId node) const {
  if (!world_.is_running(node) || world_.is_stopped(node)) return false;
  const QuorumView votes = votes_seen_by(node);
  return votes.has_votes() && !votes.is_prevented && votes.lacks_index == 0;
}

bool VirtualObserver::has_caught_up(NodeId node, NodeId leader) const {
  if (leader == kNoNode || !world_.is_running(node)) return false;
  return world_.member(node).log().commit_index() == world_.member(leader).log().commit_index();
}

bool VirtualObserver::are_votes_settled(NodeId leader) const {
  const QuorumView votes = votes_seen_by(leader);
  const QuorumView::Seat& last = votes.seats.back();
  return votes.is_settled &&
         (state()->cluster().witness() == kNoNode || (is_witness(last.id) && last.is_present));
}

NodeId VirtualObserver::executes_on(const pb::Vm& vm) const {
  for (const NodeId node : world_.nodes()) {
    const sim::Process* process = world_.computer(node);
    if (process != nullptr && !process->is_stopped() &&
        process->host().is_executing(guest_name_of(vm))) {
      return node;
    }
  }
  return kNoNode;
}

std::optional<bool> VirtualObserver::owner_reports_executing(const pb::Vm& vm) const {
  const sim::Process* owner = world_.computer(vm.owner());
  return owner != nullptr && owner->host().is_executing(guest_name_of(vm));
}

std::optional<Duration> VirtualObserver::measured_downtime(const pb::Vm& vm) const {
  const NodeId owner = vm.owner();
  const bool executes = executes_on(vm) != kNoNode;
  if (!status_of(owner).is_running) return executes ? std::optional<Duration>(0) : std::nullopt;
  const Member& member = world_.member(owner);
  const Time now = world_.machine(owner).clock.local(world_.now());
  const Duration measured = member.measured_downtime(vm.name(), now);
  // The figure grows for as long as the owner knows of a pause.
  const bool is_counting = member.measured_downtime(vm.name(), now + 1) > measured;
  const bool is_complete = executes && !world_.process(owner)->has_posted_pause(guest_name_of(vm));
  return is_complete || is_counting ? std::optional(measured) : std::nullopt;
}

std::uint64_t VirtualObserver::counter_of(const pb::Vm& vm) const {
  return world_.computer(executes_on(vm))->host().counter(guest_name_of(vm));
}

std::uint32_t VirtualObserver::rounds_sent(const pb::Task& migration) const {
  const pb::MigrationJob& job = migration.job();
  sim::Process* source = world_.process(job.source());
  if (source == nullptr) return 0;
  const sim::Sender* sender =
      source->host().sender(guest_name_of(*state(), job.vm()), migration.id(), job.attempt());
  return sender == nullptr ? 0 : sender->rounds();
}

std::optional<std::string> VirtualObserver::internal_field(const std::string& object,
                                                           std::string_view field) const {
  if (field == "compacted_at_once") {
    const auto& counts = world_.checker().coverage().counts();
    const auto found = counts.find(history::kCompactedAtOnce);
    return std::to_string(found == counts.end() ? 0 : found->second);
  }
  const NodeId node = world_.names().find_node(object);
  if (field == "caught_up") return has_caught_up(node, leader()) ? "true" : "false";
  if (field != "role" || !world_.is_running(node)) return std::nullopt;
  return std::string(kRoles[static_cast<std::size_t>(world_.member(node).log().role())]);
}

}  // namespace failsim::scenario
