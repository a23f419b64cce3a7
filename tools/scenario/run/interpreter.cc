#include "tools/scenario/run/interpreter.h"

#include <algorithm>
#include <set>
#include <utility>

#include "cluster/base/random.h"
#include "cluster/base/units.h"
#include "cluster/event/event_table.h"
#include "cluster/state/core_groups.h"
#include "tools/scenario/own_names.h"
#include "tools/scenario/pinned_events.h"
#include "tools/scenario/run/preparation.h"
#include "tools/scenario/run/status.h"

namespace failsim::scenario {
namespace {

constexpr std::uint64_t kWriterStream = 0x77726974657273u;
constexpr Duration kStatusInterval = 250 * kMillisecond;

bool reads_quorum_event(const Condition* condition) {
  return std::ranges::any_of(operands_of(*condition), [](const Operand* operand) {
    return operand->subject == "event" && may_be_local_event(operand->object);
  });
}

// Replaces job(LABEL). The backend resolves job(VM).
Action with_task_numbers(Action action, const View& view) {
  for (std::string& word : action.words) {
    if (!word.starts_with("job(")) continue;
    const std::string name = word.substr(4, word.size() - 5);
    if (name != "last" && view.task_number(name) != name) word = view.task_number(name);
  }
  return action;
}

}  // namespace

Interpreter::Interpreter(const Scenario& scenario, Backend& backend, InterpreterOptions options)
    : scenario_(scenario),
      options_(std::move(options)),
      backend_(backend),
      machines_(backend.machines()),
      cluster_(machines_.observer()),
      faults_(backend.faults()),
      view_(cluster_, &faults_) {}

Transcript Interpreter::run() {
  transcript_.ready_at = machines_.now();
  if (prepare() && perform_steps() && !is_over()) {
    backend_.end_commands();
    report_unused_faults();
    if (!is_over() && scenario_.recovery != 0) recover();
  }
  notice_events();
  return std::exchange(transcript_, {});
}

std::string Interpreter::now_text() const {
  return show_duration_ms(static_cast<std::uint64_t>(elapsed() / kMillisecond));
}

// A step that was cut short by the end of the run has not failed.
bool Interpreter::report(const Position& position, const std::optional<Complaint>& complaint) {
  if (complaint && !is_over()) {
    const std::string& file = scenario_.file.empty() ? scenario_.name : scenario_.file;
    machines_.record(complaint->label, false, to_line(file, {position, complaint->text, ""}));
  }
  return !complaint;
}

// ---- Time ---------------------------------------------------------------------------------------

bool Interpreter::wait(const std::function<bool()>& condition, Duration at_most) {
  const auto has_ended = [this, &condition] {
    notice_changes();
    return condition() || is_over();
  };
  return machines_.wait(has_ended, std::max<Duration>(at_most, 0)) && !is_over();
}

bool Interpreter::wait_until_true(const Condition& condition, Duration at_most) {
  const auto watch = backend_.watch(condition, view_.values(), since_event_);
  if (!wait([&watch] { return watch->reaches(true); }, at_most + backend_.latency())) {
    catch_up();
    if (is_over() || !watch->reaches(true)) return false;
  }
  since_event_ = watch->last_event();
  return true;
}

void Interpreter::catch_up() {
  const auto is_current = [this, now = machines_.now()] { return backend_.has_observed(now); };
  if (!is_current()) wait(is_current, kMaximumDuration);
}

// The simulation calls this after every event.
void Interpreter::notice_changes() {
  if (is_ready_ && options_.on_change) options_.on_change();
  if (machines_.now() >= next_status_at_) sample_status();
  const NodeId leader = cluster_.leader();
  if (leader != kNoNode && leader != last_leader_) {
    if (std::exchange(last_leader_, leader) != kNoNode) ++transcript_.coverage["leader change"];
  }
  update_view();
  notice_events();
  check_spans();
  if (!recovery_) check_triggers();
}

void Interpreter::update_view() {
  if (counts_quorum_events_) cluster_.count_quorum_events(view_.tally());
  view_.update(machines_.now());
  faults_.update();
}

void Interpreter::sample_status() {
  next_status_at_ = machines_.now() + kStatusInterval;
  std::optional<invariants::Statement> status = reported_status(cluster_);
  if (!status) return;
  if (status->has_quorum && backend_.needs_vm_list()) status->vms = reported_vms(cluster_);
  backend_.record_status(std::move(*status));
}

void Interpreter::notice_events() {
  const std::vector<pb::EventRecord>& events = cluster_.events();
  for (; events_seen_ < events.size(); ++events_seen_) {
    const pb::EventRecord& event = events[events_seen_];
    if (is_ready_) view_.count(event);
    const bool may_be_of_writer = scenario_.writers != 0 && is_event(event.kind(), "property");
    if (may_be_of_writer || is_core_object(event.object())) continue;
    const EventKind* kind = find_event_kind(event.kind());
    if (kind == nullptr || kind->is_pinned) {
      transcript_.events.push_back(event_text(event, cluster_.names_in_events()));
      transcript_.event_objects.insert(event.object());
    }
    transcript_.lead_up.add(elapsed(), event, cluster_.names_in_events());
  }
}

void Interpreter::check_spans() {
  for (const Span& span : spans_) {
    if (is_span_broken_ || !span.watch->reaches(false)) continue;
    report(span.position, broken(*span.hold, now_text(), span.watch->values()));
    is_span_broken_ = true;
  }
}

void Interpreter::check_triggers() {
  for (Trigger& trigger : triggers_) {
    while (trigger.remaining != 0 && trigger.watch->reaches(!trigger.holds)) {
      trigger.holds = !trigger.holds;
      if (!trigger.holds) continue;
      --trigger.remaining;
      machines_.call_after(trigger.reaction->delay, [this, &trigger] {
        trigger.has_run = true;
        react(*trigger.reaction);
      });
    }
  }
}

// ---- Before the first step ----------------------------------------------------------------------

bool Interpreter::prepare() {
  const auto failure = prepare_cluster(
      scenario_, backend_, [this](const std::function<bool()>& condition, Duration at_most) {
        catch_up();
        return wait(condition, at_most);
      });
  if (failure) return report(failure->position, failure->complaint);
  for (const Reaction& reaction : scenario_.reactions) {
    triggers_.push_back({&reaction, backend_.watch(reaction.when, view_.values(), std::nullopt)});
  }
  catch_up();
  for (Trigger& trigger : triggers_) trigger.remaining = trigger.reaction->times;
  is_ready_ = true;
  transcript_.ready_at = machines_.now();
  transcript_.lead_up = {};
  since_event_ = backend_.newest_event();
  counts_quorum_events_ = std::ranges::any_of(conditions_of(scenario_), reads_quorum_event);
  update_view();
  start_writers();
  return true;
}

// The first writer writes to the cluster, and the others to one node each.
void Interpreter::start_writers() {
  Random seeds(scenario_.seed ^ kWriterStream);
  for (std::uint32_t i = 0; i < scenario_.writers; ++i) {
    ObjectName object{ObjectKind::kCluster, ""};
    if (i != 0 && i <= scenario_.topology.nodes) {
      if (is_replaced(scenario_, i)) continue;
      object = {ObjectKind::kNode, scenario_.topology.names.node(i)};
    }
    writers_.push_back(backend_.start_writer(object, seeds.next()));
  }
}

// ---- Steps and reactions ------------------------------------------------------------------------

bool Interpreter::perform_steps() {
  const auto has_span_ended = [this] {
    return !is_span_broken_ && !spans_.empty() && spans_.back().last_step <= step_;
  };
  for (step_ = 0; step_ < scenario_.steps.size(); ++step_) {
    if (is_over() || !perform(scenario_.steps[step_])) return false;
    if (has_span_ended()) catch_up();
    // A step may change the cluster without any time passing.
    update_view();
    check_spans();
    for (; has_span_ended(); spans_.pop_back())
      machines_.record("hold", true, to_text(spans_.back().hold->condition));
  }
  spans_.clear();
  return true;
}

bool Interpreter::perform(const Step& step) {
  if (step.at) perform(Pause{*step.at - elapsed()}, step.position);
  if (step.when && !wait_until_true(*step.when, step.when_within)) {
    return report(step.position,
                  never_came(*step.when, step.when_within, now_text(), view_.values()));
  }
  if (is_over()) return false;
  transcript_.lead_up.add(elapsed(), step.effect);
  if (!std::holds_alternative<Expect>(step.effect)) since_event_ = backend_.newest_event();
  return std::visit([&](const auto& effect) { return perform(effect, step.position); },
                    step.effect);
}

void Interpreter::react(const Reaction& reaction) {
  ++transcript_.coverage["reaction"];
  transcript_.lead_up.add(elapsed(), reaction.effect);
  if (const auto* done = std::get_if<Do>(&reaction.effect)) {
    backend_.perform(with_task_numbers(done->action, view_),
                     [this, done, &reaction](const pb::Reply& reply) {
                       check_reply(*done, reply, reaction.position);
                     });
  } else {
    std::visit([&](const auto& effect) { perform(effect, reaction.position); }, reaction.effect);
  }
}

bool Interpreter::check_reply(const Do& done, const pb::Reply& reply, const Position& position) {
  view_.answered(reply, done.label);
  const auto code = static_cast<Code>(reply.code());
  ++transcript_.coverage["answer " + done.action.verb + " " + code_name(code)];
  return report(position, judge(done, code, reply.message(), now_text()));
}

bool Interpreter::perform(const Do& done, const Position& position) {
  const auto reply = std::make_shared<std::optional<pb::Reply>>();
  const auto has_reply = [&reply] { return reply->has_value(); };
  const bool needs_reply = done.answer != Do::Answer::kAny;
  backend_.perform(with_task_numbers(done.action, view_),
                   [this, reply, needs_reply, &done, &position](const pb::Reply& given) {
                     *reply = given;
                     if (!needs_reply) check_reply(done, given, position);
                   });
  if (!needs_reply) {
    // The command has to reach the cluster before the next step does.
    if (backend_.latency() != 0) wait(has_reply, backend_.latency());
    return true;
  }
  if (wait(has_reply, kMaximumDuration)) return check_reply(done, **reply, position);
  return report(position, Complaint{"expect", "`" + to_text(done.action) + "` got no reply."});
}

bool Interpreter::perform(const Inject& inject, const Position& position) {
  const Result<Faults::Id> id = backend_.is_down()
                                    ? Error{Code::kConnectionRefused, "The cluster is down.", ""}
                                    : faults_.inject(inject, position);
  if (options_.faults != nullptr) (*options_.faults)[&inject].push_back(id.ok());
  ++transcript_.coverage[(id ? "fault " : "refused ") + std::string(inject.order.kind->name)];
  if (id || options_.skips_refused_faults) return true;
  return report(position, Complaint{"inject", "The fault was not injected at " + now_text() + ": " +
                                                  id.error().message});
}

bool Interpreter::perform(const Heal& heal, const Position& /*position*/) {
  faults_.heal(heal.label);
  return true;
}

bool Interpreter::perform(const Expect& expect, const Position& position) {
  if (!wait_until_true(expect.condition, expect.within)) {
    return report(position, too_late(expect, now_text(), view_.values()));
  }
  machines_.record("expect", true, to_text(expect.condition));
  return true;
}

// A hold for a duration is a span over its own step, which is a pause.
bool Interpreter::perform(const Hold& hold, const Position& position) {
  spans_.push_back({&hold, backend_.watch(hold.condition, view_.values(), std::nullopt), position,
                    step_ + hold.steps});
  if (hold.steps == 0) return perform(Pause{hold.throughout}, position);
  catch_up();
  return true;
}

bool Interpreter::perform(const Pause& pause, const Position& /*position*/) {
  wait([] { return false; }, pause.duration);
  since_event_ = backend_.newest_event();
  return true;
}

// ---- After the last step ------------------------------------------------------------------------

void Interpreter::report_unused_faults() {
  const auto unused = [this](const Inject* inject, const Position& position,
                             const std::optional<Complaint>& complaint) {
    if (complaint && options_.faults != nullptr) (*options_.faults)[inject] = {false};
    if (!options_.skips_refused_faults) report(position, complaint);
  };
  for (const Faults::Armed& fault : faults_.armed())
    unused(fault.origin, fault.position, hit_nothing(fault.inject));
  for (const Trigger& trigger : triggers_) {
    if (trigger.has_run) continue;
    const Reaction& reaction = *trigger.reaction;
    unused(std::get_if<Inject>(&reaction.effect), reaction.position, judge_idle(reaction));
  }
}

void Interpreter::recover() {
  std::set<NodeId> left_broken;
  for (const std::string& name : scenario_.left_broken)
    left_broken.insert(cluster_.names().find_node(name));
  if (!left_broken.empty()) ++transcript_.coverage["recovery with a damaged core"];
  faults_.heal_all_but(left_broken);
  for (const auto& writer : writers_) writer->stop();
  recovery_.emplace(machines_, left_broken).begin();
  const auto is_idle = [](const auto& writer) { return writer->unanswered().empty(); };
  wait([&] { return recovery_->is_over() && std::ranges::all_of(writers_, is_idle); },
       scenario_.recovery + backend_.latency());
  if (is_over()) return;
  transcript_.has_recovered = recovery_->check();
  for (const auto& writer : writers_) {
    const std::string request = writer->unanswered();
    machines_.record(
        "L4", request.empty(),
        request.empty() ? "" : "not answered although all faults are healed: " + request);
    if (const ClusterState* state = recovery_->leader_state()) writer->check_final_value(*state);
    transcript_.coverage["acknowledged write"] += writer->acknowledged();
  }
}

}  // namespace failsim::scenario
