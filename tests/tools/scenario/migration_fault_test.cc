// Faults that are aimed at a migration, suspended migrations and outages, in the simulation.
#include "cluster/fault/migration_fault.h"

#include <gtest/gtest.h>

#include "cluster/fault/failpoint.h"
#include "cluster/state/outages.h"
#include "tools/backend/simulation/world.h"
#include "tools/scenario/folder.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::scenario {
namespace {

// Adds up the time in which no node executes the guest of web, without looking at any outage.
class GuestObserver final : public Spectator {
 public:
  void seated(sim::World& world, sim::Injector&, VirtualActions&) override { world_ = &world; }
  void stepped() override {
    if (!executed_) gap += world_->now() - seen_at_;
    seen_at_ = world_->now();
    executed_ = std::ranges::any_of(world_->nodes(), [this](NodeId node) {
      return world_->is_running(node) && world_->process(node)->host().is_executing("web");
    });
  }
  void ended(const Outcome&) override { state = world_->furthest()->state(); }

  Duration gap = 0;
  ClusterState state;

 private:
  sim::World* world_ = nullptr;
  Time seen_at_ = 0;
  bool executed_ = true;
};

Loaded load_steps(const std::string& steps) {
  return read_scenario("s.yaml",
                       "failsim: 2\nleader: node-3\nrecovery: 0s\n"
                       "vms:\n  web: {memory: 16MiB, working-set: 4MiB, dirty-rate: 1MiB/s, owner: "
                       "node-1}\nsteps:\n" +
                           steps,
                       "");
}

// Returns "pass", or the first problem.
std::string verdict_of_steps(const std::string& steps, Spectator* spectator = nullptr) {
  const Loaded loaded = load_steps(steps);
  if (!loaded.scenario) return loaded.problems.front();
  const Outcome outcome = run_virtual(*loaded.scenario, {.spectator = spectator});
  return outcome.violations.empty()
             ? "pass"
             : outcome.violations.front().label + ": " + outcome.violations.front().text;
}

void expect_verdict(const std::string& steps, const std::string& part = "pass") {
  const std::string verdict = verdict_of_steps(steps);
  EXPECT_TRUE(part == "pass" ? verdict == part : verdict.find(part) != std::string::npos)
      << steps << verdict;
}

// A measured outage is exact to 20 ms. An estimate may begin a heartbeat interval early.
ClusterState expect_true_outages(const std::string& steps) {
  GuestObserver observer;
  EXPECT_EQ(verdict_of_steps(steps + "- pause: 15s\n", &observer), "pass") << steps;
  if (observer.state.vm("web") == nullptr) throw std::runtime_error("The scenario did not run.");
  Duration reported = 0;
  Duration allowance = 0;
  for (const pb::Outage& outage : observer.state.vm("web")->outages()) {
    reported += length_of(outage, kNever / 2);
    if (outage.is_estimate()) allowance += 250 * kMillisecond;
  }
  EXPECT_GE(reported, observer.gap - (20 * kMillisecond)) << steps;
  EXPECT_LE(reported, observer.gap + (20 * kMillisecond) + allowance) << steps;
  return observer.state;
}

std::string aimed_step(const std::string& fault, const std::string& moment) {
  return "- do: migrate web --to node-2 --fault '" + fault + "' --during " + moment + "\n";
}

constexpr const char* kSlowMigration = "- do: migrate web --to node-2 --bandwidth 4MiB/s\n";

TEST(Outages, OfAMigrationAreTheGapThatTheGuestSaw) {
  for (const char* kind : {"kill ", "power-off ", "freeze ", "isolate "}) {
    for (const char* node : {"source", "target", "leader", "target,leader"}) {
      for (const char* time : {" for=400ms", " for=5s"}) {
        for (const char* moment : {"setup", "transfer", "move"}) {
          const std::string step = aimed_step(std::string(kind) + node + time, moment);
          const ClusterState state = expect_true_outages(step + "  answer: any\n");
          Duration sum = 0;
          for (const pb::Outage& outage : state.vm("web")->outages()) sum += length_of(outage, 0);
          EXPECT_EQ(state.last_migration("web")->job().outages_ns(), sum) << step;
        }
      }
    }
  }
}

TEST(Outages, HaveTheirCauseAndSayWhetherTheGuestRestarted) {
  const std::tuple<const char*, pb::Outage::Cause, bool> cases[] = {
      {"- do: node kill node-1\n", pb::Outage::HOST_LOST, true},
      {"- fault: power-off node-1\n", pb::Outage::HOST_LOST, true},
      {"- fault: freeze node-1 for=300ms\n", pb::Outage::HOST_FROZEN, false},
      {"- fault: freeze node-2,node-3 for=5s\n", pb::Outage::LEASE_EXPIRED, true},
      {"- fault: guest-crash web\n", pb::Outage::GUEST_FAILURE, true},
      {"- do: guest hang web\n- pause: 2s\n- do: guest recover web\n", pb::Outage::GUEST_FAILURE,
       false},
      {"- do: vm reset web\n", pb::Outage::RESTART, true},
      {"- do: migrate web --to node-2 --type quick\n", pb::Outage::OFFLINE_MOVE, false},
      {"- do: migrate web --to node-2\n", pb::Outage::LIVE_MIGRATION, false},
      {"- do: volume offline Volume1\n- pause: 2s\n- do: volume online Volume1\n",
       pb::Outage::STORAGE, false},
      {"- do: down\n- pause: 5s\n- do: up\n", pb::Outage::HOST_LOST, true}};
  for (const auto& [steps, cause, restarted] : cases) {
    const ClusterState state = expect_true_outages(steps);
    const auto& outages = state.vm("web")->outages();
    ASSERT_EQ(outages.size(), 1) << steps;
    EXPECT_EQ(outages[0].cause(), cause) << steps;
    EXPECT_EQ(outages[0].restarted(), restarted) << steps;
  }
}

TEST(Outages, IncludeAPauseThatLastedUntilTheBlackout) {
  const ClusterState state = expect_true_outages(kSlowMigration);
  const pb::Outage& blackout = state.vm("web")->outages(0);
  pb::GuestPauses measured;
  measured.set_vm("web");
  *measured.mutable_guest() = blackout.guest();
  pb::Outage& unended = *measured.add_pauses();
  unended.set_cause(pb::Outage::LEASE_EXPIRED);
  unended.set_start_ns(blackout.start_ns() - kSecond);
  const Outages outages = with_pauses(state, measured).value_or(Outages{});
  ASSERT_EQ(outages.size(), 1U);
  EXPECT_EQ(length_of(outages[0], 0), length_of(blackout, 0) + kSecond);
  EXPECT_EQ(outages[0].job(), blackout.job());
}

TEST(Outages, DoNotIncludeWhatAnOperatorStopped) {
  std::string steps;
  for (const std::string verb : {"pause", "resume", "save", "start", "shutdown", "start"}) {
    steps += "- do: vm " + verb + " web\n- pause: 1s\n";
  }
  expect_verdict(steps + "- expect: vm(web).executing and not outage(web/1).exists\n");
}

TEST(Outages, OfAnIsolatedNodeAreWithdrawnIfItsGuestKeptRunning) {
  expect_verdict(
      "- do: property set cluster ResiliencyLevel 2\n- do: property set cluster "
      "ResiliencyDefaultPeriod 60\n"
      "- pause: 2s\n- fault: isolate node-1 for=2s\n- pause: 1500ms\n"
      "- expect: outage(web/1).is_estimate and vm(web).executing\n"
      "- expect: not outage(web/1).exists\n  within: 5s\n");
}

TEST(Outages, AreBoundedForEachVm) {
  std::string steps;
  for (int i = 0; i < kOutagesKept + 3; ++i)
    steps += "- fault: freeze node-1 for=100ms\n- pause: 1s\n";
  expect_verdict(steps +
                 "- expect: outage(web/16).duration_ms == 100 and not outage(web/17).exists\n");
}

TEST(MigrationFigures, AreTrueWhileItRunsAndAfterACancel) {
  const std::string figures =
      "- expect: migration(web).total_ms >= 2000 and migration(web).total_ms < 2100 and "
      "migration(web).downtime_ms == 0 and "
      "migration(web).sent_bytes_per_second > 4000000 and migration(web).sent_bytes_per_second < "
      "4500000\n";
  expect_verdict(kSlowMigration + ("- pause: 2s\n" + figures) +
                 "- do: migrate cancel web\n- pause: 2s\n" + figures);
  expect_verdict(aimed_step("freeze target", "move") +
                 "- pause: 400ms\n- expect: migration(web).is_vm_down and "
                 "migration(web).downtime_ms >= 400\n");
}

TEST(AimedFault, StrikesInsideItsPhase) {
  const std::string struck = "- expect: not node(node-2).running and migration(web).state == ";
  expect_verdict(aimed_step("power-off target", "setup") + struck + "Setup\n");
  expect_verdict(aimed_step("power-off target", "transfer:0%") + struck +
                 "DataTransfer and migration(web).bytes_sent == 0\n");
  expect_verdict(aimed_step("power-off target", "transfer:80%") + struck +
                 "DataTransfer and migration(web).bytes_sent >= 13421772 and "
                 "migration(web).bytes_sent < 13800000\n");
  expect_verdict(aimed_step("power-off target", "transfer:100%") + struck + "DataTransfer\n");
  expect_verdict(aimed_step("power-off target", "move") + struck +
                 "Move and not vm(web).executing\n");
  expect_verdict(kSlowMigration +
                 ("- do: migrate break web --fault 'power-off target' --during move\n" + struck) +
                 "Move\n");
}

TEST(AimedFault, ThatNeverStrikesMakesTheRunInconclusive) {
  const std::string never = "inject: s.yaml";
  expect_verdict("- fault: guest-fail node-2 step=prepare\n" + aimed_step("kill target", "move"),
                 never);
  expect_verdict("- do: migrate web --to node-1 --fault 'kill target'\n", never);
  expect_verdict("- do: migrate break web --fault 'kill target'\n", never);
  expect_verdict(
      "- do: migrate web --bandwidth 64KiB/s --fault 'kill target'\n  answer: any\n- pause: 1s\n",
      never);
  expect_verdict(aimed_step("failpoint arrived terms=kill", "setup") + "- pause: 1s\n", never);
}

TEST(AimedFault, IsCheckedWhenTheFileIsRead) {
  expect_verdict(aimed_step("kil target", "move"), "kill");
  expect_verdict(aimed_step("kill node-9", "move"), "node-9");
  expect_verdict(aimed_step("kill target", "transfer:101%"), "--during cannot be");
  expect_verdict("- do: migrate web --during move\n", "No fault was given");
  expect_verdict("- do: migrate web --type quick --fault 'kill target'\n", "Only a live migration");
}

TEST(AimedFault, ReplacesOnlyTheRolesOfNodes) {
  for (const auto& [typed, meant] :
       {std::pair("link-cut source->target", "link-cut node-4->node-5"),
        {"link-cut leader<->source,target", "link-cut node-6<->node-4,node-5"},
        {"kill owner(target)", "kill owner(target)"},
        {"kill target(db)", "kill target(db)"},
        {"guest-crash leader", "guest-crash leader"},
        {"failpoint target.move.on-receive terms=kill",
         "failpoint target.move.on-receive terms=kill"}}) {
    const auto order = fault::MigrationFault{typed, {}}.order({}, {4, 5, 6});
    ASSERT_TRUE(order) << typed << ": " << order.error().message;
    EXPECT_EQ(order.value(), fault::parse_order(meant).value()) << typed;
  }
}

TEST(FailpointSentences, DifferForAllPoints) {
  std::set<std::string> sentences;
  for (fault::PointId point = 0; point < fault::point_names().size(); ++point)
    sentences.insert(fault::point_sentence(point));
  EXPECT_EQ(sentences.size(), fault::point_names().size());
  EXPECT_TRUE(
      sentences.contains("The target node has stored the Raft log entry that begins Move."));
}

TEST(SuspendedMigration, WaitsUntilItIsResumed) {
  expect_verdict(std::string(kSlowMigration) +
                 "- do: migrate suspend web\n- hold: migration(web).status == Suspended and "
                 "vm(web).executing\n  for: 10s\n"
                 "- do: migrate suspend web\n  refused: ERROR_INVALID_STATE\n"
                 "- do: migrate resume web\n- expect: migration(web).job_state == Running\n"
                 "- expect: migration(web).state == Success and migration(web).job_state == "
                 "Success\n  within: 10s\n"
                 "- do: migrate resume web\n  refused: ERROR_INVALID_STATE\n");
}

TEST(SuspendedMigration, LeavesTheNamesOfItsCommandsToVms) {
  for (const char* line :
       {"migrate suspend", "migrate resume --to node-2", "migrate suspend web --to node-2",
        "migrate break --fault 'kill target'", "migrate web suspend"}) {
    EXPECT_EQ(parse_action(line).value().verb, "migrate") << line;
  }
  EXPECT_EQ(parse_action("migrate suspend suspend").value().verb, "migrate suspend");
}

TEST(OutcomeWords, AreAcceptedBesideTheDocumentedValues) {
  expect_verdict(std::string(kSlowMigration) +
                 "- do: migrate cancel web\n"
                 "- expect: migration(web).result == Canceled and migration(web).result == "
                 "Cancelled and migration(web).state == Cancelled and "
                 "migration(web).job_state == Canceled and migration(web).job_state != Killed and "
                 "migration(web).result != Failure and "
                 "migration(web).state != Success\n");
  expect_verdict(
      aimed_step("kill target", "transfer") +
      "- expect: migration(web).result == Failure and migration(web).job_state == Failure and "
      "migration(web).result != TimeOutError and task(last).result != Canceled\n  within: 2s\n");
}

TEST(MigrationChecks, HoldUntilTheEnd) {
  expect_verdict(std::string(kSlowMigration) +
                 "- do: group owners web --possible 'node-1;node-3'\n"
                 "  refused: ERROR_HOST_NODE_NOT_GROUP_OWNER\n");
  for (const std::string change : {"adapter set web --switch Lab", "group lock web",
                                   "property set node/node-2 EnableVirtualSystemMigration 0",
                                   "property set node/node-2 ConfigurationVersionMinimum 10"}) {
    expect_verdict("- do: switch add Lab --node node-1\n" +
                   (kSlowMigration + ("- pause: 1s\n- do: " + change)) +
                   "\n- hold: vm(web).executes_on == node-1\n  for: 10s\n- expect: "
                   "migration(web).state == Failure\n");
  }
}

}  // namespace
}  // namespace failsim::scenario
