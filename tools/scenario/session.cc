#include "tools/scenario/session.h"

#include <algorithm>
#include <deque>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "cluster/apply/apply.h"
#include "cluster/vm/task_result.h"
#include "cluster/vm/vm_state.h"
#include "tools/scenario/action_plan.h"
#include "tools/scenario/field.h"
#include "tools/scenario/own_names.h"
#include "tools/scenario/requests.h"
#include "tools/scenario/session_journal.h"

namespace failsim::scenario {
namespace {

constexpr Duration kTriggerMin = 30 * kSecond;
constexpr Duration kOutcomeWithin = 60 * kSecond;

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

// The cluster refuses a move to the owner node, but the command of a step succeeds.
bool is_at_destination(const Action& action, const ClusterState& state) {
  const std::string destination = destination_of(action);
  return !destination.empty() && is_on_node(state, moved_object(action), destination);
}

Result<std::vector<pb::Command>> commands_in(const Session& session) {
  std::vector<pb::Command> commands;
  for (const EntryPtr& entry : session.entries) {
    pb::Command command;
    if (entry->index() != commands.size() + 1 || !command.ParseFromString(entry->command())) {
      return Error{Code::kInvalidData, "The Raft log no longer starts at its first entry.",
                   "A session can be recorded only until the cluster first compacts its Raft log."};
    }
    commands.push_back(std::move(command));
  }
  return commands;
}

// The cluster only takes note of these requests, so a replay does not need them.
bool is_note(const pb::Request& request) {
  return request.has_note_fault() || request.has_mark_snapshot();
}

class Recorder {
 public:
  Recorder(const Session& session, std::int64_t since)
      : session_(session), since_(since), state_(ClusterState::born(session.bootstrap)) {}

  Result<RecordedSession> record();

 private:
  void choose_period(const std::vector<pb::Command>& commands);
  void begin();
  void add_settings();
  void add_vms();

  void take_interventions_until(std::int64_t time);
  void take(const pb::Command& command, Index index);
  void take_request(const pb::Command& command, Index index);
  bool take_as_part_of_stop(const pb::Request& request);
  // The step begins where the cluster is now.
  void add_step(Effect effect, const std::string& condition, bool is_request);
  std::vector<std::string> news(bool is_request) const;
  bool has_new_phase() const;
  void end();

  bool is_on() const { return begins_.has_value(); }
  std::string task_word(TaskId task) const;
  void remark(std::string text) {
    if (!text.empty() && std::ranges::count(recorded_.remarks, text) == 0)
      recorded_.remarks.push_back(std::move(text));
  }

  const Session& session_;
  std::int64_t since_;
  std::int64_t until_ = kNever;
  ClusterState state_;
  NodeId leader_ = kNoNode;
  std::deque<Intervention> ahead_;
  Intervention latest_;
  RecordedSession recorded_;
  // These three are wall times: of the first step, of the one at hand, and of the one before it.
  std::optional<std::int64_t> begins_;
  std::int64_t now_ = 0;
  std::int64_t before_ = 0;
  Sight seen_;                 // The previous step has seen this.
  std::set<NodeId> stopping_;  // A step stops these nodes, and they have not joined since.
  std::map<TaskId, std::string> tasks_;  // The values are the labels of their steps.
  std::set<TaskId> ended_;               // A step has waited for these tasks.
  std::map<std::string, std::uint64_t> earlier_restarts_;  // The keys are the IDs of VMs.
};

// A scenario cannot reset its cluster, so it covers the last period between resets in which
// something was done. It ends before a stop of the cluster that no start has followed.
void Recorder::choose_period(const std::vector<pb::Command>& commands) {
  ClusterState last = state_;  // It knows the names of added nodes.
  std::set<std::int64_t> resets;
  std::int64_t acted = 0;
  for (Index index = 1; const pb::Command& command : commands) {
    if (command.body_case() != pb::Command::BODY_NOT_SET) apply(last, command, index);
    ++index;
    if (command.request().has_reset()) {
      resets.insert(command.wall_time_ns());
    } else if (command.has_request() && !is_note(command.request())) {
      acted = command.wall_time_ns();
    }
  }
  for (const Intervention& one : interventions_in(session_.journal, last.names(), since_)) {
    const bool is_harmful =
        one.effect && !std::holds_alternative<Heal>(*one.effect) && !one.impaired.empty();
    if (is_harmful) acted = std::max(acted, one.time_ns);
  }
  const auto next_reset = resets.upper_bound(acted);
  if (next_reset != resets.end()) until_ = *next_reset;
  if (next_reset != resets.begin() && *std::prev(next_reset) >= since_) {
    since_ = *std::prev(next_reset) + 1;
    remark("The cluster was reset, and what happened before that is left out.");
  }
  std::ranges::move(interventions_in(session_.journal, last.names(), since_),
                    std::back_inserter(ahead_));
  if (!ahead_.empty() && stops_cluster(ahead_.back()))
    until_ = std::min(until_, ahead_.back().time_ns);
}

Result<RecordedSession> Recorder::record() {
  const auto commands = commands_in(session_);
  if (!commands) return commands.error();
  choose_period(commands.value());
  Index index = 0;
  for (const pb::Command& command : commands.value()) {
    ++index;
    if (command.body_case() == pb::Command::BODY_NOT_SET) continue;  // It begins a new term.
    if (command.wall_time_ns() >= until_) break;
    take_interventions_until(command.wall_time_ns());
    now_ = std::max(now_, command.wall_time_ns());
    take(command, index);
  }
  take_interventions_until(until_);
  if (recorded_.scenario.steps.empty()) {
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
    earlier_restarts_[row->vm_id()] = row->restarts();
    recorded_.scenario.vms.push_back(std::move(vm));
  }
}

void Recorder::begin() {
  if (is_on()) return;
  begins_ = before_ = now_;
  Topology& topology = recorded_.scenario.topology;
  topology.nodes = static_cast<std::uint32_t>(state_.nodes().size());
  topology.names = state_.names();
  topology.node_memory_bytes = session_.bootstrap.nodes(0).memory_bytes();
  if (leader_ != kNoNode) topology.leader = state_.names().node(leader_);
  add_settings();
  add_vms();
  seen_ = sight_of(state_);
  for (const auto& [id, node] : state_.nodes()) {
    if (node->state() == pb::NODE_UP) continue;
    remark(node->name() + " was not Up when the recording begins; in the scenario it is.");
  }
}

// ---- The journal and the log, in the order of their times ---------------------------------------

void Recorder::take_interventions_until(std::int64_t time) {
  for (; !ahead_.empty() && ahead_.front().time_ns < time; ahead_.pop_front()) {
    const Intervention& next = ahead_.front();
    now_ = std::max(now_, next.time_ns);
    remark(next.remark);
    if (next.effect) {
      begin();
      add_step(*next.effect, next.condition, false);
      if (next.stops != kNoNode) stopping_.insert(next.stops);
    }
    latest_ = next;
  }
}

void Recorder::take(const pb::Command& command, Index index) {
  leader_ = command.proposer();
  if (command.has_node_joined()) stopping_.erase(command.node_joined().node());
  const pb::Request& request = command.request();
  const bool is_step = command.has_request() && now_ >= since_ && !is_note(request) &&
                       state_.reply(request.client(), request.sequence()) == nullptr;
  if (is_step && !take_as_part_of_stop(request)) return take_request(command, index);
  apply(state_, command, index);
}

// The stop of a node or of the cluster begins with requests, and the journal has only its end. Its
// step belongs at the first of those requests, which it makes again.
bool Recorder::take_as_part_of_stop(const pb::Request& request) {
  const pb::Request::PauseNode& pause = request.pause_node();
  if (!pause.until_start() && !request.has_stop_unclustered_vms()) return false;
  const NodeId node = pause.until_start() ? pause.node() : request.stop_unclustered_vms().node();
  if (stopping_.contains(node)) return true;
  const auto stop = std::ranges::find(ahead_, node, &Intervention::stops);
  if (stop == ahead_.end()) return false;
  Do done = std::get<Do>(stop->effect.value());
  std::set<NodeId> nodes = {node};
  if (pause.until_start() && !pause.drain()) {
    done.action.options.erase("--force");
    done.action = {"cluster stop", {}, done.action.options};
    for (const auto& [id, row] : state_.nodes()) {
      if (row->state() == pb::NODE_UP) nodes.insert(id);
    }
  }
  begin();
  add_step(std::move(done), "", true);
  for (const NodeId one : nodes) {
    stopping_.insert(one);
    const auto own = std::ranges::find(ahead_, one, &Intervention::stops);
    if (own == ahead_.end()) continue;
    own->effect.reset();
    own->stops = kNoNode;
  }
  return true;
}

void Recorder::take_request(const pb::Command& command, Index index) {
  begin();
  const auto action = action_of(with_known_names(state_, command.request()),
                                [this](TaskId task) { return task_word(task); });
  ClusterState after = state_;
  const Applied applied = apply(after, command, index);
  if (action && applied.reply) {
    Do done{*action, Do::Answer::kAccepted, ""};
    use_own_names(done.action, state_.names());
    const auto code = static_cast<Code>(applied.reply->code());
    const TaskId task = applied.reply->task();
    if (code != Code::kOk && !is_at_destination(done.action, state_)) {
      done.answer = Do::Answer::kRefused;
      done.code = code_name(code);
    } else if (code == Code::kOk && task != 0 && state_.task(task) == nullptr) {
      done.label = "step-" + std::to_string(recorded_.scenario.steps.size() + 1);
    }
    add_step(done, "", true);
    if (!done.label.empty()) tasks_[task] = done.label;
  } else {
    remark("A request that has no equivalent command is left out.");
  }
  state_ = std::move(after);
}

// ---- Steps --------------------------------------------------------------------------------------

// The cluster also begins tasks by itself, so the numbers of a replay may differ.
std::string Recorder::task_word(TaskId task) const {
  if (const auto step = tasks_.find(task); step != tasks_.end()) return "job(" + step->second + ")";
  const pb::Task* row = state_.task(task);
  return row != nullptr && row->has_job() ? "job(" + row->job().vm() + ")" : std::to_string(task);
}

// Returns true if a migration has entered its phase so recently that the clock cannot time a step.
bool Recorder::has_new_phase() const {
  return std::ranges::any_of(state_.vms(), [this](const auto& vm) {
    const pb::Task* task = state_.job_of(*vm.second);
    return task != nullptr &&
           now_ + state_.cluster().passed_ns() - task->created_wall_ns() < kSecond;
  });
}

// Returns what has come about since the previous step, as far as it lasts. A request has seen all
// entries before its own. Any other step may precede their commit, if the quorum is in doubt.
std::vector<std::string> Recorder::news(bool is_request) const {
  const bool is_committed = is_request || 2 * latest_.impaired.size() < state_.nodes().size();
  std::set<std::string> passing;
  for (const auto& [id, node] : state_.nodes()) {
    if (node->state() == pb::NODE_DOWN && !latest_.absent.contains(id))
      passing.insert("node(" + node->name() + ").state");
  }
  std::vector<std::string> facts;
  for (const auto& [what, value] : sight_of(state_)) {
    const auto known = seen_.find(what);
    if (value.empty() || (known != seen_.end() && known->second == value) || passing.contains(what))
      continue;
    if (!is_committed && !what.starts_with("migration(")) continue;
    const bool is_vm_state = what.starts_with("vm(") && what.ends_with(".state");
    if (!is_vm_state || is_settled_state(value)) facts.push_back(what + " == " + value);
  }
  for (const auto& [id, label] : tasks_) {
    const pb::Task* task = state_.task(id);
    if (is_committed && task != nullptr && task->complete() && !ended_.contains(id))
      facts.push_back("task(" + label + ").complete");
  }
  return facts;
}

void Recorder::add_step(Effect effect, const std::string& condition, bool is_request) {
  Step step;
  std::string text = condition;
  for (const std::string& fact : news(is_request)) text += (text.empty() ? "" : " and ") + fact;
  if (!text.empty()) {
    step.when = parse_condition(text, nullptr, state_.names()).take();
    step.when_within = std::max(kTriggerMin, 2 * (now_ - before_) / kSecond * kSecond);
  }
  if (!has_new_phase()) step.at = (now_ - *begins_) / kMillisecond * kMillisecond;
  step.effect = std::move(effect);
  recorded_.scenario.steps.push_back(std::move(step));
  seen_ = sight_of(state_);
  for (const auto& [id, label] : tasks_) {
    const pb::Task* task = state_.task(id);
    if (task != nullptr && task->complete()) ended_.insert(id);
  }
  before_ = now_;
}

// Every task comes out as it did, and every VM ends up where it was, after as many restarts.
void Recorder::end() {
  std::vector<Step>& steps = recorded_.scenario.steps;
  const std::size_t first = steps.size();
  const Duration within = std::max(kOutcomeWithin, 2 * (now_ - before_) / kSecond * kSecond);
  const auto expect = [&](const std::string& text) {
    steps.emplace_back().effect =
        Expect{parse_condition(text, nullptr, state_.names()).take(), within};
  };
  for (const auto& [id, label] : tasks_) {
    const pb::Task* task = state_.task(id);
    const auto result =
        task != nullptr && task->complete() ? task_result_of(task->result()) : std::nullopt;
    if (result) expect("task(" + label + ").result == " + std::string(name(*result)));
  }
  for (const auto& [name, vm] : state_.vms()) {
    const auto at = vm_state_of(vm->state());
    if (!at || !is_settled_state(std::string(failsim::name(*at)))) continue;
    const std::string shown = subject_text("vm", name);
    expect(shown + ".state == " + std::string(failsim::name(*at)) + " and " + shown +
           ".restarts == " + std::to_string(vm->restarts() - earlier_restarts_[vm->vm_id()]) +
           " and " + shown + ".owner == " + state_.names().node(vm->owner()));
  }
  // The same state may have held earlier, before the last fault had its effect.
  if (steps.size() > first) steps[first].at = (now_ - *begins_) / kMillisecond * kMillisecond;
}

}  // namespace

Result<RecordedSession> record_session(const Session& session, std::int64_t since_wall_ns) {
  return Recorder(session, since_wall_ns).record();
}

}  // namespace failsim::scenario
