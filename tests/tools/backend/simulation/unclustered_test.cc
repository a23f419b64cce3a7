// Unclustered VMs, and the restart of the Cluster service on a computer that stays on.
#include "cluster/state/unclustered.h"

#include <gtest/gtest.h>

#include "cluster/apply/unclustered.h"
#include "tests/tools/backend/simulation/story.h"

namespace failsim::sim {
namespace {

// The VM "local" runs unclustered on the node `host`, which does not lead.
class Unclustered : public Story {
 protected:
  using enum World::Evidence;

  void SetUp() override { begin_with(1); }
  void begin_with(std::uint64_t seed) {
    WorldConfig config;
    config.seed = seed;
    config.host.quanta_before_idle = 500;
    begin(config);
    host = node_beside({leader()});
    other = node_beside({leader(), host});
    run_vm("local", host);
    ASSERT_EQ(outcome(ask(clustering(false))), Code::kOk);
  }

  static pb::Request clustering(bool is_on) {
    pb::Request request;
    request.mutable_set_vm()->set_vm("local");
    request.mutable_set_vm()->set_clustered(is_on ? pb::SETTING_ON : pb::SETTING_OFF);
    return request;
  }
  static pb::Request move_to(NodeId target, pb::MoveType type) {
    pb::Request request;
    request.mutable_migrate()->set_vm("local");
    request.mutable_migrate()->set_target(target);
    request.mutable_migrate()->set_type(type);
    return request;
  }
  static pb::Request stop_actions_on(NodeId node) {
    pb::Request request;
    request.mutable_stop_unclustered_vms()->set_node(node);
    return request;
  }
  void set_actions(pb::StopAction stop, pb::StartAction start, std::uint32_t delay = 0) {
    pb::Request request;
    request.mutable_set_vm()->set_vm("local");
    request.mutable_set_vm()->mutable_options()->set_stop_action(stop);
    request.mutable_set_vm()->mutable_options()->set_start_action(start);
    request.mutable_set_vm()->mutable_options()->set_start_delay_seconds(delay);
    ASSERT_EQ(outcome(ask(request)), Code::kOk);
  }
  Code outcome(const pb::Reply& reply) {
    if (reply.code() != 0) return static_cast<Code>(reply.code());
    wait("the task ends", [&] { return state().task(reply.task())->complete(); });
    return static_cast<Code>(state().task(reply.task())->error());
  }

  const pb::Vm& local() const { return *state().vm("local"); }
  VmState shown() const { return shown_state(state(), local()); }
  void cut_host(bool is_cut) {
    for (const NodeId peer : world().nodes()) {
      if (peer == host) continue;
      for (const auto& [from, to] : {std::pair(host, peer), std::pair(peer, host)}) {
        is_cut ? world().network().cut(from, to) : world().network().heal(from, to);
      }
    }
  }
  void reboot() {
    world().kill(host, kReported);
    world().start(host);
    pass(3 * kSecond);
  }
  void expect_uninterrupted() {
    EXPECT_FALSE(world().run_until([&] { return !executes("local", host); }, 5 * kSecond));
    expect_alive("local", host);
    EXPECT_EQ(local().boots(), 1u);
  }

  // Requests and faults follow each other within milliseconds. The checker is the oracle.
  void survive_races(std::uint64_t seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    begin_with(seed);
    Random random(seed);
    for (std::uint64_t round = 1; round <= 12; ++round) {
      pb::Request operation;
      operation.mutable_vm_method()->set_vm("local");
      operation.mutable_vm_method()->set_method(static_cast<std::uint32_t>(random.below(7)));
      const auto target = static_cast<NodeId>(1 + random.below(3));
      const NodeId source = owner("local");
      const pb::Request requests[] = {clustering(local().is_unclustered()),
                                      clustering(false),
                                      operation,
                                      move_to(target, pb::MOVE_LIVE),
                                      move_to(target, pb::MOVE_QUICK),
                                      stop_actions_on(source)};
      pb::Request request = requests[random.below(std::size(requests))];
      request.set_client("racer");
      request.set_sequence(round);
      world().ask(target, request, [](const pb::Reply&) {});
      pass(static_cast<Duration>(random.below(1 + random.below(60 * kMillisecond))));
      host = random.below(4) == 0 ? target : source;
      const std::uint64_t fault = random.below(6);
      const World::Evidence evidence = random.below(2) == 0 ? kNone : kReported;
      // The account learns of an undetected fault only from the journal.
      using enum incident::Action::Kind;
      constexpr incident::Action::Kind kNoted[] = {kStopService, kExit, kExit,
                                                   kFault,       kKill, kFreeze};
      if (fault != 3) world().note(incident::action_note(kNoted[fault], host));
      if (fault == 0) world().stop_service(host);
      if (fault == 1 || fault == 2) world().crash_service(host, evidence);
      if (fault == 3) cut_host(true);
      if (fault == 4) world().kill(host, evidence);
      if (fault == 5) world().stop(host);
      pass(static_cast<Duration>(250 + random.below(2000)) * kMillisecond);
      if (fault == 3) cut_host(false);
      if (fault == 5) world().cont(host);
      world().start(host);
      pass(4 * kSecond);
      ASSERT_FALSE(vm_busy(local()) || local().has_lease_change()) << local().DebugString();
      ASSERT_EQ(executes("local", owner("local")), shown() == VmState::kRunning)
          << local().DebugString();
      if (!holds_memory(local()))
        ASSERT_EQ(outcome(method("local", VmMethod::kStartUp)), Code::kOk);
    }
    for (const auto& [id, task] : state().tasks()) EXPECT_TRUE(task->complete()) << task->kind();
    for (const auto& violation : world().checker().violations()) ADD_FAILURE() << violation.text;
  }

  NodeId host = kNoNode;
  NodeId other = kNoNode;
};

TEST_F(Unclustered, ItRunsOnThroughIsolationAndNobodyCanTakeIt) {
  cut_host(true);
  expect_uninterrupted();
  EXPECT_EQ(shown(), VmState::kInvalid);
  EXPECT_EQ(outcome(ask(clustering(true))), Code::kNodeNotAvailable);
  EXPECT_EQ(outcome(ask(move_to(other, pb::MOVE_QUICK))), Code::kNodeNotAvailable);
  EXPECT_EQ(outcome(method("local", VmMethod::kTurnOff)), Code::kNodeNotAvailable);
  pb::Request deletion;
  deletion.mutable_delete_vm()->set_vm("local");
  EXPECT_EQ(outcome(ask(deletion)), Code::kVmRunning);
  cut_host(false);
  expect_uninterrupted();
  EXPECT_EQ(shown(), VmState::kRunning);
  EXPECT_EQ(local().outages_size(), 0);
}

TEST_F(Unclustered, TheNextServiceAdoptsItWhileClusteredVmsFailOver) {
  run_vm("web", host);
  const std::uint32_t boot = world().boot_of(host);
  world().stop_service(host);
  EXPECT_FALSE(executes("web", host));
  expect_uninterrupted();
  EXPECT_FALSE(world().is_running(host));
  EXPECT_EQ(shown(), VmState::kRunning);
  expect_alive("web", owner("web"));
  for (const World::Evidence evidence : {kNone, kReported}) {
    world().start(host);
    expect_uninterrupted();
    world().crash_service(host, evidence);
    expect_uninterrupted();
  }
  world().start(host);
  expect_uninterrupted();
  EXPECT_EQ(world().boot_of(host), boot);
  EXPECT_EQ(local().outages_size(), 0);
  EXPECT_EQ(outcome(migrate("local", other)), Code::kOk);
  EXPECT_EQ(local().boots(), 1u);
}

TEST_F(Unclustered, ItRunsOnThroughLostQuorumAndARestartOfAllServices) {
  for (const NodeId node : world().nodes()) world().crash_service(node, kReported);
  world().start(host);
  expect_uninterrupted();
  world().start_all();
  expect_uninterrupted();
  EXPECT_TRUE(owner_lives(state(), local()));
}

TEST_F(Unclustered, ItRunsOnThroughQuarantine) {
  ASSERT_EQ(set_dword("cluster", "", "QuarantineThreshold", 1).code(), 0u);
  world().crash_service(host, kNone);
  world().start(host);
  expect_uninterrupted();
  EXPECT_NE(state().node(host)->quarantined_until_ns(), 0);
  EXPECT_EQ(shown(), VmState::kRunning);
  world().kill(host, kNone);
  wait("it is no longer shown as Running", [&] { return shown() == VmState::kInvalid; });
}

TEST_F(Unclustered, ItEndsWithAComputerWhoseServiceIsStopped) {
  world().stop_service(host);
  expect_uninterrupted();
  const std::int64_t end = kWallTimeOrigin + world().now();
  world().power_off(host);
  wait("it is off", [&] { return shown() == VmState::kTurnedOff; });
  ASSERT_EQ(local().outages_size(), 1);
  EXPECT_GE(local().outages(0).start_ns(), end);
  world().power_on(host);
  EXPECT_TRUE(world().is_on(host) && !world().is_running(host));
  world().start(host);
  wait("it runs", [&] { return executes("local", host); });
  EXPECT_EQ(local().boots(), 2u);
}

TEST_F(Unclustered, ClusteringHasTakenEffectWhenTheReplyArrives) {
  ASSERT_EQ(ask(clustering(true)).code(), 0u);
  EXPECT_FALSE(local().is_unclustered());
  cut_host(true);
  wait("it fails over", [&] { return owner("local") != host && !stands_still("local"); });
}

TEST_F(Unclustered, ClusteringFailsInTimeWithoutAnAcknowledgement) {
  ASSERT_EQ(set_dword("cluster", "", "SameSubnetThreshold", 100).code(), 0u);
  pass(kSecond);
  cut_host(true);
  const Time asked = world().now();
  EXPECT_EQ(outcome(ask(clustering(true))), Code::kTimeout);
  EXPECT_LT(world().now() - asked, kLeaseChangeLimit + kSecond);
  EXPECT_TRUE(local().is_unclustered());
}

TEST_F(Unclustered, OnADeadComputerItCanBeClusteredAndFailsOver) {
  world().kill(host, kReported);
  wait("it is off", [&] { return shown() == VmState::kTurnedOff; });
  EXPECT_EQ(outcome(ask(clustering(true))), Code::kOk);
  wait("it runs", [&] { return !stands_still("local"); });
}

TEST_F(Unclustered, AMigrationPutsItUnderTheLeaseAndEndsWithTheSource) {
  const pb::Reply reply = migrate("local", other, slow());
  pass(200 * kMillisecond);
  cut_host(true);
  EXPECT_NE(outcome(reply), Code::kOk);
  pass(2 * kSecond);
  EXPECT_TRUE(stands_still("local"));
  cut_host(false);
  wait("it continues", [&] { return executes("local", host); });
  expect_uninterrupted();
}

TEST_F(Unclustered, AfterAMoveItIsUnleasedOnItsNewNode) {
  for (const pb::MoveType type : {pb::MOVE_QUICK, pb::MOVE_LIVE}) {
    ASSERT_EQ(outcome(ask(move_to(other, type))), Code::kOk);
    std::swap(host, other);
    pass(kSecond);
    cut_host(true);
    expect_uninterrupted();
    cut_host(false);
    expect_uninterrupted();
  }
}

TEST_F(Unclustered, AForcedQuorumBootsItAgain) {
  for (const NodeId node : world().nodes()) world().crash_service(node, kReported);
  ASSERT_FALSE(world().start_forcing_quorum(host));
  wait("it has booted", [&] { return local().boots() == 2 && shown() == VmState::kRunning; });
  expect_alive("local", host);
}

TEST_F(Unclustered, StopAndStartActionsAct) {
  for (const auto stop : {pb::AT_STOP_SAVE, pb::AT_STOP_SHUT_DOWN, pb::AT_STOP_TURN_OFF}) {
    for (const auto start :
         {pb::AT_START_START, pb::AT_START_START_IF_RUNNING, pb::AT_START_NOTHING}) {
      SCOPED_TRACE(pb::StopAction_Name(stop) + " " + pb::StartAction_Name(start));
      set_actions(stop, start);
      const std::uint32_t boots = local().boots();
      const VmState stopped = stop == pb::AT_STOP_SAVE ? VmState::kSaved : VmState::kTurnedOff;
      ASSERT_EQ(outcome(ask(stop_actions_on(host))), Code::kOk);
      EXPECT_EQ(shown(), stopped);
      reboot();
      EXPECT_EQ(shown(), start == pb::AT_START_NOTHING ? stopped : VmState::kRunning);
      if (start == pb::AT_START_NOTHING) wait_for_task(method("local", VmMethod::kStartUp).task());
      EXPECT_EQ(local().boots(), stop == pb::AT_STOP_SAVE ? boots : boots + 1);
    }
  }
}

TEST_F(Unclustered, ASaveThatFailsTurnsItOff) {
  ASSERT_EQ(set_dword("volume", "Volume1", "Size", 1).code(), 0u);
  EXPECT_EQ(outcome(ask(stop_actions_on(host))), Code::kOk);
  EXPECT_EQ(shown(), VmState::kTurnedOff);
}

TEST_F(Unclustered, OnlyABootWithTheActionStartStartsOneThatWasOff) {
  wait_for_task(method("local", VmMethod::kTurnOff).task());
  reboot();
  set_actions(pb::AT_STOP_SAVE, pb::AT_START_START);
  world().crash_service(host, kReported);
  world().start(host);
  pass(3 * kSecond);
  EXPECT_EQ(shown(), VmState::kTurnedOff);
  reboot();
  EXPECT_EQ(shown(), VmState::kRunning);
}

TEST_F(Unclustered, TheStartDelayHoldsBackTheStartActionButNoOperator) {
  set_actions(pb::AT_STOP_SAVE, pb::AT_START_START_IF_RUNNING, 60);
  reboot();
  EXPECT_FALSE(world().run_until([&] { return shown() != VmState::kTurnedOff; }, 56 * kSecond));
  wait(
      "it runs", [&] { return shown() == VmState::kRunning; }, 4 * kSecond);
  reboot();
  EXPECT_EQ(outcome(method("local", VmMethod::kStartUp)), Code::kOk);
  EXPECT_EQ(shown(), VmState::kRunning);
}

TEST_F(Unclustered, RequestsRaceWithFaults) {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) survive_races(seed);
}

using DeepUnclustered = Unclustered;

TEST_F(DeepUnclustered, RequestsRaceWithFaults) {
  for (std::uint64_t seed = 6; seed <= 400; ++seed) survive_races(seed);
}

}  // namespace
}  // namespace failsim::sim
