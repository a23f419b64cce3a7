#include "tools/scenario/virtual/virtual_run.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>

#include "cluster/base/units.h"
#include "cluster/event/event_table.h"
#include "cluster/state/core_groups.h"
#include "tools/backend/simulation/recovery.h"
#include "tools/backend/simulation/writer.h"
#include "tools/base/problem.h"
#include "tools/scenario/event_text.h"
#include "tools/scenario/judge.h"
#include "tools/scenario/lead_up.h"
#include "tools/scenario/own_names.h"
#include "tools/scenario/requests.h"
#include "tools/scenario/virtual/labelled_faults.h"
#include "tools/scenario/virtual/operator.h"
#include "tools/scenario/virtual/told.h"
#include "tools/scenario/virtual/view.h"
#include "tools/scenario/virtual/virtual_actions.h"
#include "tools/scenario/virtual/virtual_birth.h"
#include "tools/scenario/virtual/watched_condition.h"

namespace failsim::scenario {
namespace {

// The streams of a run: one for each purpose.
constexpr std::uint64_t kFaultStream = 0x6661756c7473u;
constexpr std::uint64_t kWriterStream = 0x77726974657273u;

constexpr Duration kTellEvery = 250 * kMillisecond;

class VirtualRun {
 public:
  VirtualRun(const Scenario& scenario, const VirtualRunOptions& options);
  Outcome run();

 private:
  struct Watch {  // over a reaction
    WatchedCondition when;
    std::uint32_t left = 0;
    bool held = false;
    bool has_run = false;
  };
  struct Span {  // a hold that lasts during later steps
    const Hold* hold = nullptr;
    WatchedCondition condition;
    Position position;
    std::size_t last_step = 0;
  };

  // ---- the life of a run ----
  bool begin();
  bool perform(const Step& step);
  bool perform_steps();
  void report_unused_faults();
  void recover();
  Outcome conclude();

  // ---- effects; false: the run ends here ----
  bool perform(const Effect& effect, const Position& position);
  bool act(const Do& done, const Position& position);
  bool inject(const Inject& inject, const Position& position);
  bool expect(const Expect& expect, const Position& position);
  bool hold(const Hold& hold, const Position& position);
  void react(const Reaction& reaction);
  bool judge(const Do& done, const pb::Reply& reply, const Position& position);

  // ---- time ----
  WatchedCondition watched(const Condition& condition) const;
  // Runs the world until then; the reactions watch meanwhile. False: the time is over.
  bool wait(const std::function<bool()>& condition, Duration at_most);
  bool wait_until(const Condition& condition, bool value, Duration at_most);
  void look_around();
  void notice_changes();
  void notice_events();
  void check_spans();
  // What the writers write is no part of the story.
  bool is_of_writer(const pb::EventRecord& event) const {
    return !writers_.empty() && is_event(event.kind(), "property");
  }
  void tell_people();

  // An invariant is broken, and that is enough.
  bool is_over() {
    return is_span_broken_ ||
           (options_.stops_at_violation && !world_.checker().violations().empty());
  }
  bool fail(const std::string& label, const Position& position, std::string text);
  std::string now_text() const;
  // False if there is a complaint.
  bool fail(const Position& position, const std::optional<Complaint>& complaint);
  std::optional<std::string> look(const std::string& subject, const std::string& object,
                                  const std::string& field) const;
  Look looking() const;

  const Scenario& scenario_;
  const VirtualRunOptions options_;
  sim::World world_;
  View view_;
  LabelledFaults faults_;
  Operator operator_;
  VirtualActions actions_;
  std::vector<std::unique_ptr<sim::Writer>> writers_;
  std::optional<sim::Recovery> recovery_;
  std::vector<Watch> watches_;
  std::vector<Span> spans_;
  bool is_span_broken_ = false;
  std::size_t step_ = 0;         // the index of the current step
  std::size_t events_seen_ = 0;  // how many of the checker's events have been read
  LeadUp lead_up_;
  bool is_watching_ = false;  // the reactions, once the steps begin
  Time ready_at_ = 0;
  Time next_told_at_ = 0;
  NodeId last_leader_ = kNoNode;
  std::uint64_t seen_ = 0;  // the trace when it was looked at last
  Outcome outcome_;
};

VirtualRun::VirtualRun(const Scenario& scenario, const VirtualRunOptions& options)
    : scenario_(scenario),
      options_(options),
      world_(world_config(scenario, options)),
      view_(world_, scenario.version),
      faults_(world_, scenario.seed ^ kFaultStream),
      operator_(world_),
      actions_(world_, view_, operator_, faults_, scenario.version) {
  Random seeds(scenario.seed ^ kWriterStream);
  for (std::uint32_t i = 0; i < scenario.writers; ++i) {
    // The first writes to the cluster, the others to a node each.
    const bool to_cluster = i == 0 || i > scenario.topology.nodes;
    if (!to_cluster && is_replaced(scenario, i)) continue;
    writers_.push_back(std::make_unique<sim::Writer>(
        world_, seeds.next(), to_cluster ? ObjectKind::kCluster : ObjectKind::kNode,
        to_cluster ? "" : scenario.topology.names.node(i)));
  }
  for (const Reaction& reaction : scenario.reactions) {
    watches_.push_back({watched(reaction.when), reaction.times});
  }
}

// ---- Time ---------------------------------------------------------------------------------------

std::optional<std::string> VirtualRun::look(const std::string& subject, const std::string& object,
                                            const std::string& field) const {
  if (subject == "fault") return faults_.is_active(object) ? "true" : "false";
  return view_.look(subject, object, field);
}

Look VirtualRun::looking() const {
  return [this](const std::string& subject, const std::string& object, const std::string& field) {
    return look(subject, object, field);
  };
}

WatchedCondition VirtualRun::watched(const Condition& condition) const {
  return {condition, view_, looking()};
}

void VirtualRun::look_around() {
  if (options_.spectator != nullptr && ready_at_ != 0) options_.spectator->stepped();
  tell_people();
  const std::uint64_t trace = world_.trace().hash();
  if (std::exchange(seen_, trace) != trace) notice_changes();
  view_.watch_quorum();
  faults_.watch();
  notice_events();
  check_spans();
  if (!is_watching_) return;
  for (std::size_t i = 0; i < watches_.size(); ++i) {
    Watch& watch = watches_[i];
    if (watch.left == 0) continue;
    const Reaction& reaction = scenario_.reactions[i];
    const bool held = std::exchange(watch.held, watch.when.holds());
    if (held || !watch.held) continue;
    --watch.left;
    world_.queue().after(reaction.delay, [this, &reaction, &watch] {
      watch.has_run = true;
      react(reaction);
    });
  }
}

void VirtualRun::notice_events() {
  const std::vector<pb::EventRecord>& events = world_.checker().events();
  for (; events_seen_ < events.size(); ++events_seen_) {
    const pb::EventRecord& event = events[events_seen_];
    if (ready_at_ != 0) view_.note(event);
    if (is_of_writer(event) || is_core_object(event.object())) continue;
    outcome_.events.push_back(event_text(event, world_.checker().names()));
    lead_up_.add(world_.now() - ready_at_, event, world_.checker().names());
  }
}

void VirtualRun::check_spans() {
  for (Span& span : spans_) {
    if (is_span_broken_ || span.condition.holds()) continue;
    is_span_broken_ = true;
    fail(span.position, broken(*span.hold, now_text(), looking()));
  }
}

// Told without a message or an event of its own: the run is the same whether somebody listens.
void VirtualRun::tell_people() {
  if (world_.now() < next_told_at_) return;
  next_told_at_ = world_.now() + kTellEvery;
  if (auto statement = statement_of(world_)) {
    world_.checker().told(std::move(*statement));
  }
}

void VirtualRun::notice_changes() {
  const NodeId leader = view_.leader();
  if (leader != kNoNode && leader != last_leader_) {
    if (last_leader_ != kNoNode) ++outcome_.coverage["leader change"];
    last_leader_ = leader;
  }
}

bool VirtualRun::wait(const std::function<bool()>& condition, Duration at_most) {
  return world_.run_until(
      [this, &condition] {
        look_around();
        return condition() || is_over();
      },
      std::max<Duration>(at_most, 0));
}

bool VirtualRun::wait_until(const Condition& condition, bool value, Duration at_most) {
  WatchedCondition one = watched(condition);
  return wait([&one, value] { return one.holds() == value; }, at_most);
}

std::string VirtualRun::now_text() const {
  return show_duration_ms(static_cast<std::uint64_t>((world_.now() - ready_at_) / kMillisecond));
}

bool VirtualRun::fail(const std::string& label, const Position& position, std::string text) {
  const std::string file = scenario_.file.empty() ? scenario_.name : scenario_.file;
  world_.checker().expect(label, false, to_line(file, {position, std::move(text), ""}));
  return false;
}

bool VirtualRun::fail(const Position& position, const std::optional<Complaint>& complaint) {
  return !complaint || fail(complaint->label, position, complaint->text);
}

// ---- Birth --------------------------------------------------------------------------------------

bool VirtualRun::begin() {
  VirtualBirth birth(scenario_, world_, view_, operator_, actions_,
                     [this](const std::function<bool()>& condition, Duration at_most) {
                       return wait(condition, at_most);
                     });
  if (const auto failure = birth.run()) {
    return fail(failure->label, failure->position, failure->text);
  }
  ready_at_ = world_.now();
  view_.begin_counting();
  lead_up_ = {};
  is_watching_ = true;
  for (const auto& writer : writers_) writer->begin();
  return true;
}

// ---- Actions ------------------------------------------------------------------------------------

bool VirtualRun::judge(const Do& done, const pb::Reply& reply, const Position& position) {
  view_.answered(reply);
  const auto code = static_cast<Code>(reply.code());
  ++outcome_.coverage["answer " + done.action.verb + " " + code_name(code)];
  return fail(position, scenario::judge(done, code, reply.message(), now_text()));
}

bool VirtualRun::act(const Do& done, const Position& position) {
  if (done.answer == Do::Answer::kAny) {
    actions_.start(done.action, [this, &done, &position](const pb::Reply& reply) {
      judge(done, reply, position);
    });
    return true;
  }
  std::optional<pb::Reply> reply;
  actions_.start(done.action, [&reply](const pb::Reply& answer) { reply = answer; });
  wait([&reply] { return reply.has_value(); }, actions_.longest(done.action));
  return reply && judge(done, *reply, position);
}

bool VirtualRun::inject(const Inject& inject, const Position& position) {
  const Result<sim::FaultId> injected =
      actions_.is_cluster_down() ? Error{Code::kConnectionRefused, "The cluster is down.", ""}
                                 : faults_.inject(inject, scenario_.version, position);
  if (options_.faults != nullptr) (*options_.faults)[&inject].push_back(injected.ok());
  if (injected) return true;
  ++outcome_.coverage["refused " + std::string(inject.order.kind->name)];
  if (options_.skips_refused_faults) return true;
  return fail("inject", position,
              "The fault was not injected at " + now_text() + ": " + injected.error().message);
}

void VirtualRun::react(const Reaction& reaction) {
  ++outcome_.coverage["reaction"];
  if (const auto* done = std::get_if<Do>(&reaction.effect)) {
    lead_up_.add(world_.now() - ready_at_, reaction.effect);
    actions_.start(done->action, [this, done, &reaction](const pb::Reply& reply) {
      judge(*done, reply, reaction.position);
    });
    return;
  }
  perform(reaction.effect, reaction.position);
}

// ---- Expectations -------------------------------------------------------------------------------

bool VirtualRun::expect(const Expect& expect, const Position& position) {
  if (wait_until(expect.condition, true, expect.within)) {
    world_.checker().expect("expect", true, to_text(expect.condition));
    return true;
  }
  return fail(position, too_late(expect, now_text(), looking()));
}

bool VirtualRun::hold(const Hold& hold, const Position& position) {
  if (hold.steps != 0) {
    spans_.push_back({&hold, watched(hold.condition), position, step_ + hold.steps});
    return true;
  }
  if (!wait_until(hold.condition, false, hold.throughout)) {
    world_.checker().expect("hold", true, to_text(hold.condition));
    return true;
  }
  return !is_span_broken_ && fail(position, broken(hold, now_text(), looking()));
}

bool VirtualRun::perform(const Effect& effect, const Position& position) {
  lead_up_.add(world_.now() - ready_at_, effect);
  if (const auto* done = std::get_if<Do>(&effect)) return act(*done, position);
  if (const auto* one = std::get_if<Inject>(&effect)) return inject(*one, position);
  if (const auto* asked = std::get_if<Expect>(&effect)) return expect(*asked, position);
  if (const auto* asked = std::get_if<Hold>(&effect)) return hold(*asked, position);
  if (const auto* heal = std::get_if<Heal>(&effect)) {
    faults_.heal(heal->label);
  } else {
    wait([] { return false; }, std::get<Pause>(effect).duration);
  }
  return true;
}

bool VirtualRun::perform(const Step& step) {
  if (step.at) wait([] { return false; }, ready_at_ + *step.at - world_.now());
  if (step.when && !wait_until(*step.when, true, step.when_within)) {
    return fail(step.position, never_came(*step.when, step.when_within, now_text(), looking()));
  }
  return !is_span_broken_ && perform(step.effect, step.position);
}

bool VirtualRun::perform_steps() {
  for (step_ = 0; step_ < scenario_.steps.size(); ++step_) {
    if (is_over() || !perform(scenario_.steps[step_])) return false;
    // A step may change the cluster without any time passing.
    view_.watch_quorum();
    faults_.watch();
    check_spans();
    while (!is_span_broken_ && !spans_.empty() && spans_.back().last_step <= step_) {
      world_.checker().expect("hold", true, to_text(spans_.back().hold->condition));
      spans_.pop_back();
    }
  }
  spans_.clear();
  return true;
}

void VirtualRun::report_unused_faults() {
  actions_.give_up_waiting_faults();
  if (options_.skips_refused_faults) return;
  for (const auto& [inject, position] : faults_.unused()) fail(position, hit_nothing(*inject));
  for (std::size_t i = 0; i < watches_.size(); ++i) {
    const Reaction& reaction = scenario_.reactions[i];
    if (!watches_[i].has_run) fail(reaction.position, judge_idle(reaction, scenario_.version));
  }
}

// ---- The end ------------------------------------------------------------------------------------

void VirtualRun::recover() {
  is_watching_ = false;
  std::set<NodeId> left_broken;
  std::set<std::string> default_names;
  for (const std::string& name : scenario_.left_broken) {
    const NodeId node = world_.names().find_node(name);
    left_broken.insert(node);
    default_names.insert(node_name(node));
  }
  if (!left_broken.empty()) ++outcome_.coverage["recovery with a damaged core"];
  faults_.heal_all_but(default_names);
  for (const auto& writer : writers_) writer->stop();
  recovery_.emplace(world_, left_broken);
  recovery_->begin();
  const auto has_answers = [](const auto& writer) { return !writer->client().is_busy(); };
  wait(
      [&] {
        return recovery_->is_over() && std::all_of(writers_.begin(), writers_.end(), has_answers);
      },
      scenario_.recovery);
  if (is_over()) return;
  recovery_->check();
  for (const auto& writer : writers_) {
    const bool is_busy = writer->client().is_busy();
    world_.checker().expect(
        "L4", !is_busy,
        is_busy ? "not answered although all is healed: " + writer->client().waits_for() : "");
    if (const Member* leader = recovery_->leader()) writer->check(leader->state());
    outcome_.coverage["acknowledged write"] += writer->acknowledged();
  }
}

Outcome VirtualRun::conclude() {
  const invariants::Findings& findings = world_.checker().findings();
  for (const invariants::Violation& violation : findings.violations()) {
    outcome_.add(violation.label, violation.text, violation.at);
  }
  outcome_.evaluations = findings.evaluations();
  faults_.count(outcome_.coverage);
  notice_events();
  if (!outcome_.violations.empty()) {
    outcome_.lead_up = lead_up_.until(outcome_.violations.front().at - ready_at_);
  }
  for (const auto& [what, count] : world_.checker().coverage().counts()) {
    outcome_.coverage[what] += count;
  }
  outcome_.trace_hash = world_.trace().hash();
  outcome_.duration = world_.now();
  return std::move(outcome_);
}

Outcome VirtualRun::run() {
  Spectator* const spectator = options_.spectator;
  if (spectator != nullptr) spectator->seated(world_, faults_.injector(), actions_);
  const bool goes_on = begin() && perform_steps();
  if (goes_on && !is_over()) report_unused_faults();
  if (goes_on && !is_over() && scenario_.recovery != 0) recover();
  Outcome outcome = conclude();
  if (spectator != nullptr) spectator->ended(outcome);
  return outcome;
}

}  // namespace

Outcome run_virtual(const Scenario& scenario, const VirtualRunOptions& options) {
  return VirtualRun(scenario, options).run();
}

Outcome run_virtual_twice(const Scenario& scenario, const VirtualRunOptions& options) {
  Outcome first = run_virtual(scenario, options);
  const Outcome second = run_virtual(scenario);
  if (first.trace_hash != second.trace_hash) {
    first.add("replay", scenario.name + ": two runs of one seed have different traces.");
  }
  return first;
}

}  // namespace failsim::scenario
