// A session becomes a scenario that goes the same way.
#include "tools/scenario/session.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "cluster/property/clusprop.h"
#include "tests/tools/backend/simulation/story.h"
#include "tools/backend/simulation/injector.h"
#include "tools/scenario/lint.h"
#include "tools/scenario/requests.h"
#include "tools/scenario/virtual/virtual_run.h"
#include "tools/scenario/yaml.h"

namespace failsim::scenario {
namespace {

// People at a cluster in virtual time; its log is what a session is recorded from.
class SessionStory : public sim::Story {
 protected:
  void SetUp() override {
    begin();
    injector_ = std::make_unique<sim::Injector>(world(), 5);
  }

  // What the launcher does for `failsim fault inject`: it breaks something, and tells.
  void inject(const std::string& line) {
    const auto id = injector_->inject(fault::parse_order(line).take());
    ASSERT_TRUE(id.ok()) << id.error().message;
    note(id.value(), line, pb::Request::NoteFault::INJECTED);
  }
  void note(std::uint64_t fault, const std::string& line, pb::Request::NoteFault::What what,
            const std::string& by = "") {
    pb::Request request;
    pb::Request::NoteFault& told = *request.mutable_note_fault();
    told.set_fault(fault);
    told.set_order(line);
    told.set_what(what);
    told.set_by(by);
    EXPECT_EQ(ask(request).code(), 0u);
  }

  RecordedSession record(std::int64_t since = 0) {
    Session session;
    session.bootstrap = world().bootstrap();
    const Member& member = world().member(leader());
    for (Index index = 1; index <= member.log().commit_index(); ++index) {
      session.entries.push_back(member.log().entry(index));
    }
    auto recorded = record_session(session, since);
    EXPECT_TRUE(recorded.ok()) << (recorded.ok() ? "" : recorded.error().message);
    return recorded.ok() ? recorded.take() : RecordedSession();
  }
  static std::string step(const RecordedSession& session, std::size_t number) {
    const Effect& effect = session.scenario.steps.at(number).effect;
    if (const auto* done = std::get_if<Do>(&effect)) return to_text(done->action);
    if (const auto* injected = std::get_if<Inject>(&effect)) return fault::to_text(injected->order);
    if (const auto* expected = std::get_if<Expect>(&effect)) return to_text(expected->condition);
    return "";
  }
  // As a file it is fine, and it passes.
  static void expect_passes(const RecordedSession& session) {
    const std::string yaml = to_yaml(session.scenario);
    SCOPED_TRACE(yaml);
    Reading reading = read_yaml(yaml);
    for (const Problem& problem : reading.problems) ADD_FAILURE() << to_line("s", problem);
    ASSERT_TRUE(reading.scenario.has_value());
    for (const Problem& problem : lint(*reading.scenario)) ADD_FAILURE() << to_line("s", problem);
    const Outcome outcome = run_virtual(*reading.scenario);
    for (const auto& violation : outcome.violations) {
      ADD_FAILURE() << violation.label << ": " << violation.text;
    }
  }

  std::unique_ptr<sim::Injector> injector_;
};

TEST_F(SessionStory, OfAMigrationAndADeadNodeGoesTheSameWay) {
  run_vm("web", 1);
  const pb::Reply migration = migrate("web", 2);
  wait_for_task(migration.task());
  world().kill(2, sim::World::Evidence::kReported);
  wait("it is restarted", [this] { return leader() != kNoNode && executes("web", owner("web")); });
  world().start(2);
  wait("the node is back", [this] { return state().node(2)->state() == pb::NODE_UP; });
  set_dword("cluster", "", "SameSubnetThreshold", 5);

  const RecordedSession session = record();
  EXPECT_EQ(session.remarks, std::vector<std::string>());
  EXPECT_EQ(session.scenario.topology.nodes, 3u);
  EXPECT_TRUE(session.scenario.vms.empty()) << "it was created in the session";
  EXPECT_TRUE(step(session, 0).starts_with("vm create web")) << step(session, 0);
  EXPECT_EQ(step(session, 1), "migrate web --to node-2");
  EXPECT_EQ(step(session, 2), "node kill node-2");
  EXPECT_EQ(step(session, 3), "node start node-2 --no-wait");
  EXPECT_EQ(step(session, 4), "property set cluster SameSubnetThreshold 5");
  EXPECT_EQ(step(session, 5), "task(1).result == Success");
  EXPECT_EQ(step(session, 6), "task(2).result == Success");
  expect_passes(session);
}

TEST_F(SessionStory, AFaultOfALinkDoesNotExplainADeadProcess) {
  run_vm("Büro 1", 1);
  inject("link-delay node-2->node-1 min=1ms for=60s");
  world().kill(2, sim::World::Evidence::kReported);
  wait("it is missed", [this] { return state().node(2)->state() == pb::NODE_DOWN; });
  world().start(2);
  wait("the node is back", [this] { return state().node(2)->state() == pb::NODE_UP; });

  const RecordedSession session = record();
  EXPECT_EQ(step(session, 2), "node kill node-2");
  EXPECT_EQ(step(session, 3), "node start node-2 --no-wait");
  expect_passes(session);
}

TEST_F(SessionStory, ALaterFreezeDoesNotExplainARestart) {
  run_vm("web", 1);
  const NodeId node = leader() == 3 ? 2 : 3;
  world().kill(node, sim::World::Evidence::kReported);
  wait("it is missed", [&] { return state().node(node)->state() == pb::NODE_DOWN; });
  world().start(node);
  wait("the node is back", [&] { return state().node(node)->state() == pb::NODE_UP; });
  inject("freeze " + node_name(node) + " for=2s");

  const RecordedSession session = record();
  EXPECT_EQ(step(session, 1), "node kill " + node_name(node));
  EXPECT_EQ(step(session, 2), "node start " + node_name(node) + " --no-wait");
  expect_passes(session);
}

TEST_F(SessionStory, DoesNotWaitForANodeToBeDownAfterItsFaultHasEnded) {
  run_vm("web", 1);
  const NodeId node = leader() == 3 ? 2 : 3;
  const std::string line = "freeze " + node_name(node) + " for=60s";
  inject(line);
  wait("it is missed", [&] { return state().node(node)->state() == pb::NODE_DOWN; });
  // The launcher reports the end of the fault before the node has joined again.
  note(1, line, pb::Request::NoteFault::EXPIRED);
  pass(kSecond);
  EXPECT_NE(migrate("web", 1).code(), 0u);

  const RecordedSession session = record();
  ASSERT_EQ(step(session, 2), "migrate web --to node-1");
  EXPECT_FALSE(session.scenario.steps[2].when.has_value());
}

TEST_F(SessionStory, KeepsTheMomentOfAFaultInAMigration) {
  run_vm("web", 1);
  const pb::Reply migration = migrate("web", 2, slow());
  wait("pages are sent",
       [this] { return migration_state("web") == MigrationState::kDataTransfer; });
  inject("kill node-2 for=5s");
  wait_for_task(migration.task());

  const RecordedSession session = record();
  ASSERT_EQ(step(session, 2), "kill node-2 for=5s");
  const Step& kill = session.scenario.steps[2];
  ASSERT_TRUE(kill.when.has_value());
  EXPECT_NE(to_text(*kill.when).find("migration(web).state == DataTransfer"), std::string::npos);
  EXPECT_FALSE(kill.at.has_value()) << "the phase says when";
  const auto steps = session.scenario.steps.size();
  EXPECT_NE(step(session, steps - 2).find("task(2).result == "), std::string::npos);
  EXPECT_NE(step(session, steps - 2), "task(2).result == Success");
  expect_passes(session);
}

TEST_F(SessionStory, QuotesATextWithQuotesAndLineBreaks) {
  run_vm("web", 1);
  const Action quoted{"property set", {"cluster", "Description", "a \"b\"\nc"}, {}};
  EXPECT_EQ(ask(request_of(quoted, 3, nullptr).take()).code(), 0u);

  const RecordedSession session = record();
  expect_passes(session);
  const Reading reading = read_yaml(to_yaml(session.scenario));
  ASSERT_TRUE(reading.scenario.has_value());
  EXPECT_EQ(*actions_of(*reading.scenario).back(), quoted);
}

TEST_F(SessionStory, KeepsWhatWasRefused) {
  run_vm("web", 1);
  EXPECT_NE(ask(request_of({"vm start", {"web"}, {}}, 3, nullptr).take()).code(), 0u);
  const RecordedSession session = record();
  EXPECT_EQ(step(session, 1), "vm start web");
  const Do& done = std::get<Do>(session.scenario.steps[1].effect);
  EXPECT_EQ(done.answer, Do::Answer::kRefused);
  EXPECT_EQ(done.code, "VM_E_VM_RUNNING");
  expect_passes(session);
}

TEST_F(SessionStory, ExpectsAMigrationToTheOwnerToSucceed) {
  run_vm("web", 1);
  EXPECT_NE(migrate("web", 1).code(), 0u);
  const RecordedSession session = record();
  EXPECT_EQ(step(session, 1), "migrate web --to node-1");
  EXPECT_EQ(std::get<Do>(session.scenario.steps[1].effect).answer, Do::Answer::kAccepted);
  expect_passes(session);
}

TEST_F(SessionStory, WritesAReportedPowerFailureAsAKill) {
  run_vm("web", 1);
  inject("power-off node-1 for=60s");
  wait("it is restarted", [this] {
    return leader() != kNoNode && owner("web") != 1 && executes("web", owner("web"));
  });
  const RecordedSession session = record();
  EXPECT_TRUE(step(session, 1).starts_with("kill node-1")) << step(session, 1);
  expect_passes(session);
}

TEST_F(SessionStory, BeginsWithWhatWasThereBefore) {
  run_vm("web", 1);
  set_dword("cluster", "", "SameSubnetThreshold", 5);
  pass(kSecond);
  std::int64_t before = 0;
  for (const auto& [number, event] : state().events()) {
    before = std::max(before, event->wall_time_ns());
  }
  migrate("web", 2);
  wait("it runs there", [this] { return executes("web", 2); });
  pass(kSecond);

  const RecordedSession session = record(before + 1);
  ASSERT_EQ(session.scenario.vms.size(), 1u);
  EXPECT_EQ(session.scenario.vms[0].owner, "node-1");
  EXPECT_EQ(step(session, 0), "migrate web --to node-2");
  EXPECT_EQ(step(session, 1), "task(2).result == Success") << "creating it was the first";
  expect_passes(session);
}

TEST_F(SessionStory, WithoutAnythingDoneIsNone) {
  Session session;
  session.bootstrap = world().bootstrap();
  EXPECT_EQ(record_session(session).error().code, Code::kNotFound);
  pb::LogEntry later;
  later.set_index(7);
  session.entries.push_back(std::make_shared<const pb::LogEntry>(later));
  EXPECT_EQ(record_session(session).error().code, Code::kInvalidData);
}

class FailpointSession : public SessionStory {
 protected:
  // A failpoint kills the target node of a migration, and the supervisor reports the kill.
  void SetUp() override {
    SessionStory::SetUp();
    run_vm("web", 1);
    inject("failpoint target.transfer.after-persist terms=1*kill for=60s");
    const pb::Reply migration = migrate("web", 3);
    wait_for_task(migration.task());
    faults_ = injector_->list();
    ASSERT_EQ(faults_.size(), 2u);
    note(faults_[1].id, faults_[1].order, pb::Request::NoteFault::INJECTED, "failpoint");
  }

  void heal(const sim::ActiveFault& fault) {
    EXPECT_FALSE(injector_->heal(fault.id).has_value());
    note(fault.id, fault.order, pb::Request::NoteFault::HEALED);
  }

  void expect_only_the_failpoint_is_injected() {
    wait("the node is back", [this] { return state().node(3)->state() == pb::NODE_UP; });
    wait_for_task(migrate("web", 3).task());
    const RecordedSession session = record();
    const auto injects = [](const Step& one) { return std::holds_alternative<Inject>(one.effect); };
    EXPECT_EQ(std::ranges::count_if(session.scenario.steps, injects), 1);
    expect_passes(session);
  }

  std::vector<sim::ActiveFault> faults_;
};

TEST_F(FailpointSession, TheKillIsNoSecondFault) {
  for (const sim::ActiveFault& fault : faults_) heal(fault);
  expect_only_the_failpoint_is_injected();
}

TEST_F(FailpointSession, TheKillCanBeHealedAlone) {
  heal(faults_[1]);
  expect_only_the_failpoint_is_injected();
}

}  // namespace
}  // namespace failsim::scenario
