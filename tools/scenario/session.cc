#include "tools/scenario/session.h"

#include <algorithm>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "cluster/apply/apply.h"
#include "cluster/fault/effect_traits.h"
#include "cluster/vm/task_result.h"
#include "cluster/vm/vm_state.h"
#include "tools/scenario/action_plan.h"
#include "tools/scenario/fault_text.h"
#include "tools/scenario/field.h"
#include "tools/scenario/own_names.h"
#include "tools/scenario/request_text.h"

namespace failsim::scenario {
namespace {

constexpr Duration kTriggerMin = 30 * kSecond;
constexpr Duration kOutcomeWithin = 60 * kSecond;
// A launcher tells of a fault and of a death at about the same time.
constexpr std::int64_t kTellsWithin = 2 * kSecond;
// A node that a fault has ended is back some time after it.
constexpr std::int64_t kReturnsWithin = 15 * kSecond;

// What a trigger may ask for, "node(node-2).state" -> "Down".
using Sight = std::map<std::string, std::string>;

bool is_settled_state(const std::string& name) {
  static const std::set<std::string> kSettled = {"Running", "Paused", "Saved", "TurnedOff"};
  return kSettled.contains(name);
}

std::string node_state_name(pb::NodeState state) {
  return state == pb::NODE_UP ? "Up" : state == pb::NODE_DOWN ? "Down" : "";
}

Sight sight_of(const ClusterState& state) {
  Sight sight;
  for (const auto& [id, node] : state.nodes()) {
    sight["node(" + node->name() + ").state"] = node_state_name(node->state());
  }
  for (const auto& [name, vm] : state.vms()) {
    const auto at = vm_state_of(vm->state());
    const std::string shown = subject_text("vm", name);
    sight[shown + ".state"] = at ? without_spaces(failsim::name(*at)) : "";
    sight[shown + ".owner"] = state.names().node(vm->owner());
    const pb::Task* job = state.job_of(*vm);
    const auto phase = job == nullptr ? std::nullopt : migration_state_of(job->job().phase());
    sight[subject_text("migration", name) + ".state"] =
        phase && *phase != MigrationState::kNoMigration ? without_spaces(failsim::name(*phase))
                                                        : "";
  }
  return sight;
}

// A fault as its notes tell of it.
struct Told {
  fault::Order order;
  std::int64_t begins = 0;
  std::int64_t ends = std::numeric_limits<std::int64_t>::max() / 2;
  bool is_healed = false;  // rather than over
  std::vector<fault::Selector> parts = {};  // each performer tells of what it has hit
  bool is_caused_by_failpoint = false;
  pb::Request::NoteFault injection = {};
  std::size_t actions_before_end = 0;  // It is the same for faults that were healed together.
};

bool names(const fault::Order& order, const std::string& node) {
  const auto has = [&](const fault::Members& members) {
    return members.role == fault::Members::Role::kAll ||
           std::find(members.names.begin(), members.names.end(), node) != members.names.end();
  };
  return has(order.on.from) || (order.on.is_link && has(order.on.to));
}

// A scenario never reports a power failure to the other nodes, but a session does so by default.
bool is_reported_power_failure(const fault::Order& order) {
  return fault_to_inject(order) != order;
}

// The cluster refuses a move to the owner node, but the command of a step succeeds.
bool is_at_destination(const Action& action, const ClusterState& state) {
  const std::string destination = destination_of(action);
  return !destination.empty() && is_on_node(state, moved_object(action), destination);
}

// The step does not wait, because the node may need the later steps to come Up.
Do start_step(std::vector<std::string> nodes) {
  return {{"node start", std::move(nodes), {{"--no-wait", ""}}}, Do::Answer::kAccepted, ""};
}

class Recorder {
 public:
  Recorder(const Session& session, std::int64_t since)
      : session_(session), since_(since), state_(ClusterState::born(session.bootstrap)) {}

  Result<RecordedSession> record();

 private:
  Result<std::vector<pb::Command>> read_commands();
  void read_faults(const std::vector<pb::Command>& commands);
  void begin(const pb::Command& first);
  void add_settings();
  void add_vms();

  void take(const pb::Command& command, Index index);
  void take_request(const pb::Command& command, Index index);
  void take_note(const pb::Request::NoteFault& note);
  void heal_consequence(const Told& consequence);
  void take_cause_of_death(NodeId node);
  void take_down(const pb::Command::NodeDown& down);
  void take_joined(const pb::Command::NodeJoined& joined);
  bool is_explained(NodeId node, bool has_died) const;
  bool stays_down(NodeId node) const;
  // The step begins where the cluster is now.
  void add_step(Effect effect);
  std::optional<Condition> trigger(const Effect& effect, bool& is_in_migration) const;
  void end();

  std::vector<pb::Command> between_resets(std::vector<pb::Command> commands);
  bool is_on() const { return begins_.has_value(); }
  std::string task_word(TaskId task) const;
  std::string label(std::uint64_t fault) const { return "fault-" + std::to_string(fault); }
  void remark(std::string text) { recorded_.remarks.push_back(std::move(text)); }

  const Session& session_;
  std::int64_t since_;
  ClusterState state_;
  RecordedSession recorded_;
  std::optional<std::int64_t> begins_;  // wall time of the first step
  std::int64_t now_ = 0;                // wall time of the command at hand
  std::int64_t before_ = 0;             // of the step before
  Sight seen_;                          // when the step before was taken
  std::map<std::uint64_t, Told> faults_;
  std::set<std::uint64_t> injected_;
  bool has_failpoint_ = false;
  // A recorded failpoint caused these faults. They get no step, because it causes them again.
  std::set<std::uint64_t> consequences_;
  // The wall times at which each node joins, in the whole session.
  std::map<NodeId, std::set<std::int64_t>> joins_;
  std::set<NodeId> joined_;                // once, or more often
  std::set<NodeId> down_;                  // by an operator
  std::map<TaskId, std::uint64_t> tasks_;  // as the scenario counts them
  std::set<TaskId> ended_;                 // that a trigger has asked for
};

// ---- Reading ------------------------------------------------------------------------------------

Result<std::vector<pb::Command>> Recorder::read_commands() {
  std::vector<pb::Command> commands;
  Index expected = 1;
  for (const EntryPtr& entry : session_.entries) {
    pb::Command command;
    if (entry->index() != expected++ || !command.ParseFromString(entry->command())) {
      return Error{Code::kInvalidData, "The Raft log no longer starts at its first entry.",
                   "A session can be recorded only until the cluster first compacts its Raft log."};
    }
    commands.push_back(std::move(command));
  }
  return commands;
}

void Recorder::read_faults(const std::vector<pb::Command>& commands) {
  ClusterState replayed = state_;  // knows the names of added nodes
  std::size_t actions = 0;
  Index index = 0;
  for (const pb::Command& command : commands) {
    ++index;
    if (command.body_case() != pb::Command::BODY_NOT_SET) apply(replayed, command, index);
    if (command.has_node_joined()) {
      joins_[command.node_joined().node()].insert(command.wall_time_ns());
    }
    if (command.has_request() && !command.request().has_note_fault()) ++actions;
    if (!command.request().has_note_fault()) continue;
    const pb::Request::NoteFault& note = command.request().note_fault();
    const std::int64_t at = command.wall_time_ns();
    if (note.what() == pb::Request::NoteFault::INJECTED) {
      const auto order = fault::parse_order(note.order(), replayed.names());
      if (!order) continue;
      ++actions;
      Told& told = faults_.try_emplace(note.fault(), Told{order.value(), at}).first->second;
      told.injection = note;
      told.is_caused_by_failpoint = note.by() == "failpoint";
      auto& parts = told.parts;
      if (std::ranges::count(parts, order.value().on) == 0) parts.push_back(order.value().on);
      continue;
    }
    const auto found = faults_.find(note.fault());
    if (found == faults_.end()) continue;
    found->second.ends = at;
    found->second.actions_before_end = actions;
    found->second.is_healed = note.what() == pb::Request::NoteFault::HEALED;
  }
}

// A scenario cannot reset its cluster, so it covers the last period between resets in which
// something was done.
std::vector<pb::Command> Recorder::between_resets(std::vector<pb::Command> commands) {
  const auto is_reset = [](const pb::Command& one) { return one.request().has_reset(); };
  const auto last_action = std::find_if(commands.rbegin(), commands.rend(), [&](const auto& one) {
    const pb::Request& request = one.request();
    const bool is_healing = request.note_fault().what() != pb::Request::NoteFault::INJECTED;
    return one.has_node_down() || (one.has_request() && !is_reset(one) && !is_healing);
  });
  const auto before = std::find_if(last_action, commands.rend(), is_reset);
  if (before != commands.rend() && before->wall_time_ns() >= since_) {
    since_ = before->wall_time_ns() + 1;
    remark("The cluster was reset, and what happened before that is left out.");
  }
  commands.erase(std::find_if(last_action.base(), commands.end(), is_reset), commands.end());
  return commands;
}

Result<RecordedSession> Recorder::record() {
  auto all = read_commands();
  if (!all) return all.error();
  const std::vector<pb::Command> commands = between_resets(all.take());
  read_faults(commands);
  Index index = 0;
  for (const pb::Command& command : commands) {
    ++index;
    if (command.body_case() == pb::Command::BODY_NOT_SET) continue;  // the no-op of a new term
    now_ = command.wall_time_ns();
    take(command, index);
  }
  if (!is_on() || recorded_.scenario.steps.empty()) {
    return Error{Code::kNotFound, "Nothing was done to the cluster in that time.",
                 "Record from an earlier time, or do something first."};
  }
  end();
  return std::move(recorded_);
}

// ---- The cluster as it was in the beginning -----------------------------------------------------

void Recorder::add_settings() {
  std::set<std::string> set = {"SameSubnetDelay", "SameSubnetThreshold"};
  for (const pb::Bootstrap::Property& property : session_.bootstrap.properties()) {
    set.insert(property.name());
  }
  for (const std::string& name : set) {
    const PropertySpec* spec = find(ObjectKind::kCluster, name);
    if (spec == nullptr) continue;
    const std::string value = to_text(state_.property(ObjectKind::kCluster, "", spec->name));
    const auto usual = kSettings.find(name);
    if (!set.contains("Profile") && usual != kSettings.end() && usual->second == value) continue;
    recorded_.scenario.topology.settings[name] = value;
  }
}

void Recorder::add_vms() {
  for (const auto& [name, row] : state_.vms()) {
    Vm vm;
    vm.name = name;
    vm.owner = state_.names().node(row->owner());
    vm.config = row->config();
    vm.options.set_unclustered(row->is_unclustered());
    vm.start = should_run(*row);
    const auto at = vm_state_of(row->state());
    const bool is_kept = at == VmState::kRunning || at == VmState::kTurnedOff;
    if (!is_kept) {
      remark("VM " + name + " was " + std::string(at ? failsim::name(*at) : "in no known state") +
             " when the recording begins; in the scenario it is " +
             (vm.start ? "Running." : "TurnedOff."));
    }
    recorded_.scenario.vms.push_back(std::move(vm));
  }
}

void Recorder::begin(const pb::Command& first) {
  begins_ = before_ = now_;
  Topology& topology = recorded_.scenario.topology;
  topology.nodes = static_cast<std::uint32_t>(state_.nodes().size());
  topology.names = state_.names();
  topology.node_memory_bytes = session_.bootstrap.nodes(0).memory_bytes();
  topology.leader = state_.names().node(first.proposer());
  add_settings();
  add_vms();
  seen_ = sight_of(state_);
  for (const auto& [id, node] : state_.nodes()) {
    if (node->state() == pb::NODE_UP) continue;
    remark(node->name() + " was not Up when the recording begins; in the scenario it is.");
  }
}

// ---- One command after another ------------------------------------------------------------------

void Recorder::take(const pb::Command& command, Index index) {
  const bool is_ours = now_ >= since_ && joined_.size() == state_.nodes().size();
  const bool may_begin = command.has_request() || command.has_node_down();
  if (!is_on() && is_ours && may_begin) begin(command);
  if (command.has_request()) return take_request(command, index);
  if (command.has_node_down()) take_down(command.node_down());
  if (command.has_node_joined()) take_joined(command.node_joined());
  if (command.has_force_quorum() && is_on()) {
    remark("The quorum was forced on " + state_.names().node(command.proposer()) +
           ": this is left out, as are the events that led to it, which are not in the Raft log.");
  }
  apply(state_, command, index);
}

void Recorder::take_request(const pb::Command& command, Index index) {
  const pb::Request request = with_known_names(state_, command.request());
  const bool is_repeated = state_.reply(request.client(), request.sequence()) != nullptr;
  const ClusterState before = state_;
  const Applied applied = apply(state_, command, index);
  if (!is_on() || is_repeated || request.has_mark_snapshot()) return;
  if (request.has_note_fault()) return take_note(request.note_fault());
  const auto action = action_of(request, [this](TaskId task) { return task_word(task); });
  if (!action || !applied.reply) {
    return remark("A request that has no equivalent command is left out.");
  }
  Do done{*action, Do::Answer::kAccepted, ""};
  use_own_names(done.action, before.names());
  const auto code = static_cast<Code>(applied.reply->code());
  if (code != Code::kOk && !is_at_destination(done.action, before)) {
    done.answer = Do::Answer::kRefused;
    done.code = code_name(code);
  }
  const ClusterState after = std::exchange(state_, before);
  add_step(std::move(done));
  state_ = after;
  for (const auto& [id, task] : state_.tasks()) {
    if (before.task(id) != nullptr) continue;
    tasks_[id] = recorded_.scenario.vms.size() + tasks_.size() + 1;
  }
}

void Recorder::take_note(const pb::Request::NoteFault& note) {
  const auto found = faults_.find(note.fault());
  if (found == faults_.end()) {
    return remark("The fault \"" + note.order() + "\" is not one that this failsim knows.");
  }
  const Told& told = found->second;
  if (note.what() == pb::Request::NoteFault::INJECTED) {
    if (told.is_caused_by_failpoint && has_failpoint_) {
      consequences_.insert(note.fault());
      return;
    }
    has_failpoint_ = has_failpoint_ || told.order.kind->place == fault::Place::kPoint;
    if (!injected_.insert(note.fault()).second) return;  // told by every node that performs it
    Inject inject{told.order, label(note.fault())};
    if (told.order.kind->effect == fault::Effect::kPowerOff &&
        is_reported_power_failure(told.order)) {
      inject.order.kind = fault::find_kind("kill");  // It has the same parameters.
    } else if (is_reported_power_failure(told.order)) {
      remark("The fault \"" + note.order() +
             "\" was reported to the other nodes at once. In the scenario, they notice only the "
             "missed heartbeats.");
    }
    // A lease that was renewed.
    const std::int64_t lasted = told.ends - told.begins;
    if (lasted > inject.order.lease && lasted < fault::kMaximumLease) {
      inject.order.lease = (lasted / kSecond + 1) * kSecond;
    }
    for (const fault::Selector& part : told.parts) {
      inject.order.on = part;
      add_step(inject);
    }
    return;
  }
  if (consequences_.erase(note.fault()) > 0 && told.is_healed) return heal_consequence(told);
  const bool is_first = injected_.erase(note.fault()) > 0;
  if (is_first && note.what() == pb::Request::NoteFault::HEALED) {
    add_step(Heal{label(note.fault())});
  }
}

// The consequence of a failpoint has no label, so a scenario can heal it only with all other
// faults.
void Recorder::heal_consequence(const Told& consequence) {
  const auto ends_with_it = [&](std::uint64_t id) {
    const Told& other = faults_.at(id);
    return other.actions_before_end == consequence.actions_before_end &&
           other.ends <= consequence.ends + kTellsWithin;
  };
  if (std::ranges::all_of(injected_, ends_with_it) &&
      std::ranges::all_of(consequences_, ends_with_it)) {
    injected_.clear();
    consequences_.clear();
    return add_step(Heal{""});
  }
  if (consequence.order.kind->effect == fault::Effect::kKill) {
    return add_step(start_step(consequence.order.on.from.names));
  }
  remark("A failpoint caused the fault \"" + fault::to_text(consequence.order) +
         "\", which was healed early. In the scenario, the fault lasts until it expires.");
}

// ---- Nodes --------------------------------------------------------------------------------------

// A fault has to do with it, or had a moment ago. One of links or of guests ends no process.
bool Recorder::is_explained(NodeId node, bool has_died) const {
  const auto joins_before = [&](std::int64_t time) {
    const auto joins = joins_.find(node);
    if (joins == joins_.end()) return false;
    const auto next = joins->second.lower_bound(now_);
    return next != joins->second.end() && *next < time;
  };
  return std::any_of(faults_.begin(), faults_.end(), [&](const auto& entry) {
    const Told& told = entry.second;
    const fault::Place place = told.order.kind->place;
    if (has_died && (place == fault::Place::kLink || place == fault::Place::kGuest)) return false;
    // A lasting fault does not explain an outage that was over before the fault began.
    if (told.order.kind->lasts && joins_before(told.begins)) return false;
    return names(told.order, state_.names().node(node)) && now_ >= told.begins - kTellsWithin &&
           now_ <= told.ends + kReturnsWithin;
  });
}

// Whether a node that is Down is still Down when a replay reaches this moment. After the end of a
// fault the node is on its way back, and it may return sooner in the replay than it did here.
bool Recorder::stays_down(NodeId node) const {
  return down_.contains(node) || std::ranges::any_of(faults_, [&](const auto& entry) {
           const Told& told = entry.second;
           return names(told.order, state_.names().node(node)) && told.begins <= now_ &&
                  now_ <= told.ends;
         });
}

// The log can show a death before the fault that caused it, above all if the leader has died. The
// step then belongs here, where a migration that the death will end is still running.
void Recorder::take_cause_of_death(NodeId node) {
  for (const auto& [id, told] : faults_) {
    const fault::Effect effect = told.order.kind->effect;
    const bool kills = effect == fault::Effect::kKill || fault::cuts_power(effect);
    const bool follows = told.begins >= now_ && told.begins <= now_ + kTellsWithin;
    if (kills && follows && names(told.order, state_.names().node(node))) take_note(told.injection);
  }
}

void Recorder::take_down(const pb::Command::NodeDown& down) {
  if (!is_on()) return;
  if (is_explained(down.node(), down.fenced())) {
    if (down.fenced() && !down_.contains(down.node())) take_cause_of_death(down.node());
    return;
  }
  const pb::Node* row = state_.node(down.node());
  const bool is_news = row != nullptr && row->incarnation() == down.incarnation();
  if (!is_news || down_.contains(down.node())) return;
  if (!down.fenced()) {
    return remark(state_.names().node(down.node()) +
                  " became unreachable without an injected fault; this is not in the scenario.");
  }
  add_step(Do{{"node kill", {state_.names().node(down.node())}, {}}, Do::Answer::kAccepted, ""});
  down_.insert(down.node());
}

void Recorder::take_joined(const pb::Command::NodeJoined& joined) {
  const bool is_first = joined_.insert(joined.node()).second;
  const bool was_killed = down_.contains(joined.node());
  if (is_first || !is_on() || (!was_killed && is_explained(joined.node(), true))) return;
  const std::string name = state_.names().node(joined.node());
  // Back before anybody had taken it for dead.
  if (!was_killed) add_step(Do{{"node kill", {name}, {}}, Do::Answer::kAccepted, ""});
  add_step(start_step({name}));
  down_.erase(joined.node());
}

// ---- Steps --------------------------------------------------------------------------------------

std::string Recorder::task_word(TaskId task) const {
  const auto found = tasks_.find(task);
  return std::to_string(found == tasks_.end() ? task : found->second);
}

// What has come about since the step before, as far as it lasts. What a fault does to a node may be
// agreed before the note that tells of the fault: that is no moment to wait for.
std::optional<Condition> Recorder::trigger(const Effect& effect, bool& is_in_migration) const {
  const Inject* fault = std::get_if<Inject>(&effect);
  std::set<std::string> unreliable;
  for (const auto& [id, node] : state_.nodes()) {
    const bool is_caused = fault != nullptr && names(fault->order, node->name());
    const bool is_passing = node->state() == pb::NODE_DOWN && !stays_down(id);
    if (is_caused || is_passing) unreliable.insert("node(" + node->name() + ").state");
  }
  std::string text;
  const auto ask = [&text](const std::string& one) { text += (text.empty() ? "" : " and ") + one; };
  for (const auto& [what, value] : sight_of(state_)) {
    const auto known = seen_.find(what);
    const bool is_news = known == seen_.end() || known->second != value;
    const bool is_migration = what.starts_with("migration(") && !value.empty();
    is_in_migration = is_in_migration || is_migration;
    if (!is_news || value.empty() || unreliable.contains(what)) continue;
    const bool is_vm_state = what.starts_with("vm(") && what.ends_with(".state");
    if (is_vm_state && !is_settled_state(value)) continue;
    ask(what + " == " + value);
  }
  for (const auto& [id, number] : tasks_) {
    const pb::Task* task = state_.task(id);
    if (task == nullptr || !task->complete() || ended_.contains(id)) continue;
    ask("task(" + std::to_string(number) + ").complete");
  }
  if (text.empty()) return std::nullopt;
  return parse_condition(text, nullptr, state_.names()).take();
}

void Recorder::add_step(Effect effect) {
  Step step;
  bool is_in_migration = false;
  step.when = trigger(effect, is_in_migration);
  // A phase of a migration does not wait for a clock.
  if (!is_in_migration) step.at = (now_ - *begins_) / kMillisecond * kMillisecond;
  if (step.when) step.when_within = std::max(kTriggerMin, 2 * (now_ - before_) / kSecond * kSecond);
  step.effect = std::move(effect);
  recorded_.scenario.steps.push_back(std::move(step));
  seen_ = sight_of(state_);
  for (const auto& [id, number] : tasks_) {
    const pb::Task* task = state_.task(id);
    if (task != nullptr && task->complete()) ended_.insert(id);
  }
  before_ = now_;
}

// Every task comes out as it did, and every VM ends up where it was.
void Recorder::end() {
  const auto expect = [this](const std::string& text, std::int64_t took) {
    Step step;
    const Duration within = std::max(kOutcomeWithin, 2 * took / kSecond * kSecond);
    step.effect = Expect{parse_condition(text, nullptr, state_.names()).take(), within};
    recorded_.scenario.steps.push_back(std::move(step));
  };
  for (const auto& [id, number] : tasks_) {
    const pb::Task* task = state_.task(id);
    if (task == nullptr || !task->complete()) continue;
    const auto result = task_result_of(task->result());
    if (!result) continue;
    expect("task(" + std::to_string(number) + ").result == " + std::string(name(*result)),
           task->ended_wall_ns() - before_);
  }
  for (const auto& [name, vm] : state_.vms()) {
    const auto at = vm_state_of(vm->state());
    if (!at || !is_settled_state(std::string(failsim::name(*at)))) continue;
    const std::string shown = subject_text("vm", name);
    expect(shown + ".state == " + std::string(failsim::name(*at)) + " and " + shown +
               ".owner == " + state_.names().node(vm->owner()),
           0);
  }
}

}  // namespace

Result<RecordedSession> record_session(const Session& session, std::int64_t since_wall_ns) {
  return Recorder(session, since_wall_ns).record();
}

}  // namespace failsim::scenario
