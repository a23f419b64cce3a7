// A session becomes a scenario that goes the same way. Each session is itself played in simulation.
#include "tools/scenario/session.h"

#include <algorithm>
#include <stdexcept>

#include <gmock/gmock.h>

#include "cluster/base/random.h"
#include "cluster/state/outages.h"
#include "tools/backend/simulation/world.h"
#include "tools/scenario/fault_text.h"
#include "tools/scenario/folder.h"
#include "tools/scenario/virtual/virtual_run.h"
#include "tools/scenario/yaml.h"

namespace failsim::scenario {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::StartsWith;
using Lines = std::vector<std::string>;

// Takes what `scenario record` reads from a cluster.
class Played final : public Spectator {
 public:
  explicit Played(const std::string& yaml) {
    const Loaded loaded = read_scenario("s.yaml", yaml, "");
    if (!loaded.problems.empty()) throw std::invalid_argument(loaded.problems.front());
    const VirtualRunOptions options{.spectator = this, .evidence = &evidence};
    for (const auto& violation : run_virtual(*loaded.scenario, options).violations)
      violations.push_back(violation.label + ": " + violation.text);
  }

  void seated(sim::World& world, sim::Injector&, VirtualActions&) override { world_ = &world; }
  void stepped() override {}
  void ended(const Outcome&) override {
    session.bootstrap = world_->bootstrap();
    session.journal = world_->actions();
    const raft::Raft& log = world_->furthest()->log();
    for (Index index = 1; index <= log.commit_index(); ++index)
      session.entries.push_back(log.entry(index));
  }

  // A blackout or a freeze without a restart may be too short to be an outage in both runs.
  std::map<std::string, Lines> causes_of_restarts() const {
    std::map<std::string, Lines> causes;
    for (const auto& [name, vm] : evidence.state.vms()) {
      for (const pb::Outage& outage : vm->outages()) {
        if (outage.restarted()) causes[name].emplace_back(kOutageCauseNames[outage.cause()]);
      }
    }
    return causes;
  }

  Session session;
  incident::Evidence evidence;
  Lines violations;

 private:
  sim::World* world_ = nullptr;
};

std::string yaml_of(const Lines& steps, std::uint64_t seed = 7) {
  std::string text =
      "failsim: 2\nnodes: 3\nleader: node-3\nrecovery: 0s\nseed: " + std::to_string(seed) +
      "\nvms:\n  web: {memory: 64MiB, modelled: true, dirty-rate: 1MiB/s, owner: node-1}\nsteps:\n "
      " - pause: 2s\n";
  for (const std::string& step : steps) text += "  - " + step + "\n";
  return text;
}

// Records the session, checks that the replay agrees with it, and returns the recording.
RecordedSession recorded_from(const Played& played, std::int64_t since = 0) {
  EXPECT_THAT(played.violations, IsEmpty());
  RecordedSession recorded = record_session(played.session, since).take();
  const std::string yaml = to_yaml(recorded.scenario);
  const Played replay(yaml);
  EXPECT_THAT(replay.violations, IsEmpty()) << yaml;
  if (since == 0) {
    EXPECT_EQ(replay.causes_of_restarts(), played.causes_of_restarts()) << yaml;
  }
  return recorded;
}

RecordedSession replayed(const Lines& steps) {
  return recorded_from(Played(yaml_of(steps)));
}

// Leaves out the creation of the VM, and the expectations.
Lines actions_in(const RecordedSession& recorded) {
  Lines lines;
  for (const Step& step : recorded.scenario.steps) {
    const auto* done = std::get_if<Do>(&step.effect);
    if (done != nullptr && done->action.verb != "vm create") lines.push_back(to_text(done->action));
    if (const auto* inject = std::get_if<Inject>(&step.effect))
      lines.push_back(fault_text(inject->order));
    if (const auto* heal = std::get_if<Heal>(&step.effect)) lines.push_back("heal " + heal->label);
  }
  return lines;
}

TEST(Session, OfAMigrationAndADeadNodeGoesTheSameWay) {
  const RecordedSession recorded =
      replayed({"do: migrate web --to node-2", "pause: 3s", "do: node kill node-2", "pause: 3s",
                "do: node start node-2", "do: property set cluster SameSubnetThreshold 5"});
  EXPECT_THAT(recorded.remarks, IsEmpty());
  EXPECT_THAT(actions_in(recorded), ElementsAre("migrate web --to node-2", "node kill node-2",
                                                "node start node-2 --no-wait",
                                                "property set cluster SameSubnetThreshold 5"));
  EXPECT_THAT(to_yaml(recorded.scenario), HasSubstr("task(step-2).result == Success"));
}

TEST(Session, DatesFaultsTrulyWithoutQuorum) {
  const RecordedSession recorded = replayed(
      {"fault: link-cut node-1<->node-2", "pause: 2s", "fault: link-cut node-1<->node-3",
       "pause: 2s", "fault: link-cut node-2<->node-3", "pause: 25s", "heal: all", "pause: 10s"});
  const std::vector<Step>& steps = recorded.scenario.steps;
  EXPECT_EQ(steps.at(4).at.value() - steps.at(3).at.value(), 25 * kSecond);
}

TEST(Session, StartsANodeThatAFaultHasKilled) {
  const RecordedSession recorded =
      replayed({"do: migrate web --to node-2 --fault 'kill target' --during transfer", "pause: 3s",
                "do: node start node-2", "do: migrate web --to node-2", "pause: 3s"});
  EXPECT_THAT(actions_in(recorded),
              ElementsAre("migrate web --to node-2", StartsWith("kill node-2"),
                          "node start node-2 --no-wait", "migrate web --to node-2"));
}

TEST(Session, RefersToTasksByTheirStep) {
  const RecordedSession recorded =
      replayed({"do: node drain node-1", "pause: 3s", "do: node resume node-1",
                "do: migrate web --to node-1 --bandwidth 1MiB/s", "pause: 2s",
                "do: task cancel job(web)", "pause: 2s"});
  EXPECT_THAT(to_yaml(recorded.scenario), HasSubstr("task(step-4).result == Cancelled"));
}

TEST(Session, RecordsAStopAsOneStep) {
  EXPECT_THAT(
      actions_in(replayed({"do: node stop node-1", "pause: 2s", "do: node start node-1",
                           "do: node restart node-2", "pause: 2s", "do: cluster stop", "pause: 2s",
                           "do: cluster start", "pause: 2s", "do: down", "do: up", "pause: 5s"})),
      ElementsAre("node stop node-1 --force", "node start node-1 --no-wait",
                  "node restart node-2 --force", "cluster stop", "node start node-1 --no-wait",
                  "node start node-2 --no-wait", "node start node-3 --no-wait", "down", "up"));
}

TEST(Session, NamesWhatARoleHasHit) {
  EXPECT_THAT(actions_in(replayed({"fault: link-delay leader<->owner(web) min=1ms for=1s",
                                   "fault: freeze leader for=2s", "pause: 8s"})),
              ElementsAre("link-delay node-1<->node-3 min=1ms for=1s", "freeze node-3 for=2s"));
}

TEST(Session, QuotesATextWithQuotesAndLineBreaks) {
  const RecordedSession recorded =
      replayed({R"(do: "property set cluster Description 'a \"b\"\nc'")"});
  EXPECT_EQ(actions_of(recorded.scenario).back()->words.back(), "a \"b\"\nc");
}

TEST(Session, KeepsWhatWasRefused) {
  const RecordedSession recorded = replayed({"{do: vm start web, refused: any}"});
  EXPECT_EQ(std::get<Do>(recorded.scenario.steps.at(1).effect).code, "VM_E_VM_RUNNING");
}

TEST(Session, ExpectsAMigrationToTheOwnerToSucceed) {
  const RecordedSession recorded =
      replayed({"{do: migrate web --to node-1, answer: any}", "pause: 1s"});
  EXPECT_THAT(to_yaml(recorded.scenario), Not(HasSubstr("refused")));
}

TEST(Session, WritesAReportedPowerFailureAsAKill) {
  Played played(yaml_of({"fault: kill node-1 for=60s", "pause: 5s"}));
  const incident::ActionLog journal = std::exchange(played.session.journal, {});
  for (incident::ActionNote note : journal.notes()) {
    if (note.action.fault != 0) note.action.line = "power-off node-1 evidence=reported";
    played.session.journal.add(note);
  }
  EXPECT_THAT(actions_in(recorded_from(played)), ElementsAre(StartsWith("kill node-1")));
}

TEST(Session, BeginsWithWhatWasThereBefore) {
  const Played played(yaml_of({"do: migrate web --to node-2", "pause: 3s"}));
  const RecordedSession recorded = recorded_from(played, played.evidence.now_ns - 4 * kSecond);
  ASSERT_EQ(recorded.scenario.vms.size(), 1U);
  EXPECT_EQ(recorded.scenario.vms[0].owner, "node-1");
  EXPECT_THAT(actions_in(recorded), ElementsAre("migrate web --to node-2"));
}

TEST(Session, SaysThatAFaultBeganBeforeTheRecording) {
  const Played played(yaml_of({"fault: link-delay node-1->node-2 min=1ms", "pause: 5s",
                               "do: migrate web --to node-2", "pause: 3s"}));
  EXPECT_THAT(recorded_from(played, played.evidence.now_ns - 4 * kSecond).remarks,
              Contains(HasSubstr("began before the recording")));
}

TEST(Session, WithoutAnythingDoneIsNone) {
  Session session = Played(yaml_of({})).session;
  EXPECT_EQ(record_session(session, kNever - 1).error().code, Code::kNotFound);
  session.entries.erase(session.entries.begin());
  EXPECT_EQ(record_session(session).error().code, Code::kInvalidData);
}

TEST(Session, DoesNotInjectWhatAFailpointCauses) {
  const RecordedSession recorded = replayed(
      {"fault: failpoint target.transfer.after-persist terms=1*kill", "do: migrate web --to node-2",
       "pause: 3s", "heal: all", "pause: 3s", "do: migrate web --to node-2", "pause: 3s"});
  EXPECT_THAT(actions_in(recorded), Not(Contains(StartsWith("kill"))));
}

// Draws what a person might do, with a second or more between the actions.
std::string drawn_session(std::uint64_t seed) {
  Random random(seed);
  const auto node = [&random] { return node_name(static_cast<NodeId>(1 + random.below(3))); };
  const auto attempt = [](const std::string& command) {
    return "{do: " + command + ", answer: any}";
  };
  const auto pause = [&random](std::uint64_t least) {
    return "pause: " + std::to_string(least + random.below(4)) + "s";
  };
  Lines steps = {
      "do: vm create db --memory 128MiB --modelled --dirty-rate 1MiB/s --owner node-2 --start",
      pause(1)};
  for (std::uint64_t left = 2 + random.below(4); left > 0; --left) {
    const std::string one = node();
    const std::string move =
        std::string("migrate ") + (random.below(2) == 0 ? "web" : "db") + " --to " + one;
    const std::vector<Lines> episodes = {
        {attempt(move)},
        {attempt(move + " --bandwidth 4MiB/s"), pause(2), attempt("migrate cancel web"),
         attempt("migrate cancel db")},
        {attempt(move + " --bandwidth 4MiB/s"), pause(2), "fault: kill " + one, pause(6),
         "do: node start " + one, "heal: all"},
        {attempt("node drain " + one), pause(3), attempt("node resume " + one)},
        {"do: node kill " + one, pause(6), "do: node start " + one},
        {"do: node stop " + one + " --force", pause(2), "do: node start " + one},
        {"fault: isolate " + one, pause(8), "heal: all"},
        {"fault: power-off " + one + " for=8s", pause(9)},
        {"fault: link-cut node-1<->node-2,node-3", pause(8), "fault: link-cut node-2<->node-3",
         pause(20), "heal: all"}};
    std::ranges::copy(episodes[random.below(episodes.size())], std::back_inserter(steps));
    steps.push_back(pause(6));
  }
  // A quarantine would make the later starts of a node fail.
  return yaml_of(steps, seed) + "settings: {QuarantineThreshold: 100}\n";
}

class DrawnSession : public testing::TestWithParam<std::uint64_t> {};

TEST_P(DrawnSession, GoesTheSameWay) {
  const std::string yaml = drawn_session(GetParam());
  SCOPED_TRACE(yaml);
  EXPECT_THAT(recorded_from(Played(yaml)).remarks, IsEmpty());
}

INSTANTIATE_TEST_SUITE_P(Quick, DrawnSession, testing::Range<std::uint64_t>(1, 11));
INSTANTIATE_TEST_SUITE_P(Deep, DrawnSession, testing::Range<std::uint64_t>(11, 201));

}  // namespace
}  // namespace failsim::scenario
