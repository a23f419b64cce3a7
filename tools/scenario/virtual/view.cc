#include "tools/scenario/virtual/view.h"

#include <algorithm>

#include "cluster/event/event_record.h"
#include "cluster/migration/job.h"
#include "cluster/migration/progress.h"
#include "cluster/property/property_table.h"
#include "cluster/state/core_groups.h"
#include "tools/backend/simulation/transfer.h"
#include "tools/scenario/condition.h"
#include "tools/scenario/model_field.h"
#include "tools/scenario/requests.h"

namespace failsim::scenario {
namespace {

std::string flag(bool value) {
  return value ? "true" : "false";
}

std::string node_or_none(const sim::World& world, NodeId node) {
  return node == kNoNode ? "none" : world.names().node(node);
}

std::string job_state_text(std::uint32_t number) {
  const auto state = job_state_of(number);
  return state ? std::string(failsim::name(*state)) : "none";
}

std::string digest_text(const pb::MigrationStatistics& statistics) {
  switch (statistics.digest()) {
    case pb::MigrationStatistics::DIGEST_MATCH:
      return "Match";
    case pb::MigrationStatistics::DIGEST_MISMATCH:
      return "Mismatch";
    default:
      return "Unknown";
  }
}

std::string role_text(raft::Role role) {
  switch (role) {
    case raft::Role::kFollower:
      return "Follower";
    case raft::Role::kPreCandidate:
      return "PreCandidate";
    case raft::Role::kCandidate:
      return "Candidate";
    case raft::Role::kLeader:
      return "Leader";
  }
  return "";
}

}  // namespace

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
    const TransferReport report = sender->shown();
    pb::PeerMessage::LiveReply& reply = live[name].emplace();
    reply.set_has_transfer(true);
    reply.set_executing(source->host().is_executing(guest));
    *reply.mutable_statistics() = report.statistics;
    reply.set_bytes_remaining(report.statistics.remaining_bytes());
    reply.set_migration_progress(percent_sent(sender->bytes_sent(), reply.bytes_remaining()));
    reply.mutable_rounds()->Add(report.rounds.begin(), report.rounds.end());
  }
  return live;
}

// ---- The whole ----------------------------------------------------------------------------------

View::StateVersion View::state_version() const {
  if (std::exchange(state_version_.trace, trace()) != trace()) {
    state_version_.value = find_state_version();
  }
  return state_version_.value;
}

// Those that know most may be dead; what was agreed is agreed.
View::StateVersion View::find_state_version() const {
  const Member* member = world_.furthest();
  const sim::World::Memory& memory = world_.memory();
  if (member != nullptr && sim::World::how_far(*member) >= memory.committed) {
    return {&member->state(), sim::World::how_far(*member)};
  }
  if (member == nullptr && (version_ == Version::k1 || memory.committed.second == 0)) return {};
  return {&memory.state, memory.committed};
}

NodeId View::leader() const {
  if (std::exchange(leader_.trace, trace()) != trace()) {
    leader_.value = world_.leader(sim::World::Leads::kReady);
  }
  return leader_.value;
}

QuorumView View::votes_seen_by(NodeId node) const {
  return world_.member(node).quorum(world_.machine(node).clock.local(world_.now()));
}

bool View::has_led_node() const {
  return std::any_of(world_.nodes().begin(), world_.nodes().end(),
                     [this](NodeId node) { return world_.has_quorum(node); });
}

// Like a node process, each node checks its quorum once per heartbeat interval.
void View::note_quorum_events() {
  if (world_.now() < next_quorum_check_ || state() == nullptr) return;
  next_quorum_check_ = world_.now() + state()->heartbeat_interval();
  for (const NodeId node : world_.nodes()) {
    if (!world_.is_running(node) || world_.is_stopped(node)) continue;
    const Incarnation incarnation = world_.process(node)->incarnation();
    NodeProcess& process = processes_[node];
    if (process.incarnation != incarnation) process = {incarnation, world_.now(), {}};
    if (world_.has_quorum(node)) {
      process.events.has_quorum();
    } else if (const auto id = process.events.has_no_leader(votes_seen_by(node),
                                                            world_.now() - process.started_at,
                                                            state()->detection_time())) {
      events_.add("", {*id}, "node/" + world_.names().node(node));
    }
  }
}

void View::begin_counting() {
  is_counting_ = true;
  watch_quorum();
}

void View::watch_quorum() {
  if (version_ == Version::k1) return;
  if (is_counting_) note_quorum_events();
  const auto reaches_majority = [this](NodeId node) {
    if (!world_.is_running(node) || world_.is_stopped(node)) return false;
    const QuorumView votes = votes_seen_by(node);
    return votes.has_votes() && !votes.is_prevented && votes.lacks_index == 0;
  };
  const bool has_leader = has_led_node();
  quorum_.update(world_.now(), has_leader,
                 has_leader || (quorum_.has_quorum() &&
                                std::ranges::any_of(world_.nodes(), reaches_majority)));
}

void View::note(const pb::EventRecord& event) {
  std::vector<std::uint64_t> ids;
  for (const WindowsEvent* written : windows_events_of(event)) ids.push_back(written->id);
  events_.add(event.kind(), std::move(ids), event.object());
}

std::string View::names_of(std::string_view subject) const {
  const model::Snapshot snapshot{*state()};
  std::string names;
  for (const model::Object& one : model::find_class(subject)->list(snapshot)) {
    if (!is_core_object(std::string(subject) + "/" + one.key)) names += one.key + '\n';
  }
  return names;
}

TaskId View::newest_job(const std::string& vm) const {
  const ClusterState* agreed = state();
  const pb::Task* task = agreed == nullptr ? nullptr : agreed->last_migration(vm);
  return task == nullptr ? 0 : task->id();
}

void View::answered(const pb::Reply& reply) {
  answer_ = reply;
  if (reply.code() == 0 && reply.task() != 0) last_task_ = reply.task();
}

std::optional<std::string> View::look(std::string_view subject, const std::string& object,
                                      std::string_view field) const {
  if (subject == "answer") return look_at_answer(field);
  if (subject == "event") return events_.look(object, field);
  if (object == kEveryObject && field.empty()) {
    return state() == nullptr ? std::nullopt : Text(names_of(subject));
  }
  const Field* const known = find_field(subject, field);
  if (known != nullptr && known->of != nullptr) {
    if (state() == nullptr) return std::nullopt;
    const bool is_last_task = subject == "task" && object == "last";
    const bool is_ticking = known->property != nullptr && known->property->is_ticking;
    const model::LiveReports live =
        is_ticking ? transfers_in(world_, *state()) : model::LiveReports();
    const model::Snapshot snapshot{
        .state = *state(), .live = &live, .clock_ns = sim::kWallTimeOrigin + world_.now()};
    return read_field(*known, snapshot, is_last_task ? std::to_string(last_task_) : object);
  }
  if (subject == "node") return look_at_node(object, field);
  if (subject == "cluster") return look_at_cluster(field);
  if (state() == nullptr) return std::nullopt;
  if (subject == "vm") return look_at_vm(object, field);
  if (subject == "migration") return look_at_migration(object, field);
  return subject == "property" ? look_at_property(object) : std::nullopt;
}

// ---- Subjects -----------------------------------------------------------------------------------

NodeId View::executes_on(const std::string& vm) const {
  const std::string guest = state() == nullptr ? vm : guest_name_of(*state(), vm);
  for (const NodeId node : world_.nodes()) {
    const sim::Process* process = world_.process(node);
    if (process != nullptr && !process->is_stopped() && process->host().is_executing(guest)) {
      return node;
    }
  }
  return kNoNode;
}

View::Text View::look_at_vm(const std::string& vm, std::string_view field) const {
  const pb::Vm* row = state()->vm(vm);
  if (row == nullptr) return std::nullopt;
  if (field == "boot") return std::to_string(row->boots());
  const NodeId where = executes_on(vm);
  if (field == "executing") return flag(where != kNoNode);
  if (field == "executes_on") return node_or_none(world_, where);
  if (field != "counter") return std::nullopt;
  return std::to_string(
      where == kNoNode ? 0 : world_.process(where)->host().counter(guest_name_of(*row)));
}

// The rows know of the rounds only at the ends of phases; the sender knows them now.
std::uint32_t View::round_of(const pb::MigrationJob& job, TaskId id) const {
  sim::Process* source = world_.process(job.source());
  const sim::Sender* sender =
      source == nullptr
          ? nullptr
          : source->host().sender(guest_name_of(*state(), job.vm()), id, job.attempt());
  return std::max(job.statistics().rounds(), sender == nullptr ? 0 : sender->rounds());
}

View::Text View::look_at_migration(const std::string& vm, std::string_view field) const {
  if (state()->vm(vm) == nullptr) return std::nullopt;
  const pb::Task* task = state()->last_migration(vm);
  if (task == nullptr) return std::nullopt;
  const pb::MigrationJob& job = task->job();
  if (field == "round") return std::to_string(round_of(job, task->id()));
  if (field == "not_converging") return flag(!job.statistics().not_converging().empty());
  if (field == "digest") return digest_text(job.statistics());
  return std::nullopt;
}

bool View::has_caught_up(NodeId node) const {
  const NodeId leading = leader();
  if (leading == kNoNode || !world_.is_running(node)) return false;
  return world_.member(node).log().commit_index() == world_.member(leading).log().commit_index();
}

View::Text View::look_at_node(const std::string& name, std::string_view field) const {
  const NodeId node = world_.names().find_node(name);
  const bool runs = world_.is_running(node);
  if (field == "running") return flag(runs && !world_.is_stopped(node));
  if (field == "leads") return flag(node != kNoNode && leader() == node);
  if (field == "role") {
    return runs ? std::optional(role_text(world_.member(node).log().role())) : std::nullopt;
  }
  if (field == "caught_up") return flag(has_caught_up(node));
  if (field == "quorum") return flag(world_.has_quorum(node));
  return std::nullopt;
}

View::Text View::look_at_cluster(std::string_view field) const {
  if (field == "leader") return node_or_none(world_, leader());
  if (field == "compacted_at_once") {
    const auto& counts = world_.checker().coverage().counts();
    const auto found = counts.find(history::kCompactedAtOnce);
    return std::to_string(found == counts.end() ? 0 : found->second);
  }
  if (field != "quorum") return std::nullopt;
  return flag(version_ == Version::k1 ? has_led_node() : quorum_.has_quorum());
}

View::Text View::look_at_answer(std::string_view field) const {
  if (field == "code") return code_name(static_cast<Code>(answer_.code()));
  if (field == "return_value") return std::to_string(answer_.return_value());
  if (field == "job_state") return job_state_text(answer_.job_state());
  return std::nullopt;
}

// "web/StartMemory", "vm/web/StartMemory", "cluster/SameSubnetDelay".
View::Text View::look_at_property(const std::string& path) const {
  const std::size_t last = path.rfind('/');
  if (last == std::string::npos) return std::nullopt;
  const std::optional<ObjectName> object = parse_object(path.substr(0, last));
  if (!object || !state()->has(object->kind, object->name)) return std::nullopt;
  const PropertySpec* spec = find(object->kind, path.substr(last + 1));
  if (spec == nullptr) return std::nullopt;
  return to_text(state()->property(object->kind, object->name, spec->name));
}

}  // namespace failsim::scenario
