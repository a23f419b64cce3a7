// An idle guest has no events, yet its counter, its journal and its fencing are those of a guest
// that writes in every quantum.
#include "tests/tools/backend/simulation/story.h"

namespace failsim::sim {
namespace {

class IdleGuest : public Story {
 protected:
  void begin_idle(WorldConfig config = {}) {
    config.host.quanta_before_idle = 0;
    begin(config);
    node_ = node_beside({leader()});
    run_vm("web", node_);
    expect_idle();
  }
  Host& host() { return world().process(node_)->host(); }
  std::uint64_t count() { return counter("web", owner("web")); }
  std::uint64_t stored() { return world().volume().volume().vm("web")->last_counter; }

  // The guest counts at full speed without a request, and a copy of the volume has every record.
  void expect_idle() {
    pass(kSecond);
    const std::uint64_t counted = count();
    const std::uint64_t written = stored();
    pass(3 * kSecond);
    EXPECT_EQ(count(), counted + 300);
    VolumeMemory copy = world().volume().content();
    const std::vector<pb::JournalRecord> journal = copy.journal("web").take();
    EXPECT_EQ(check_journal(journal), std::nullopt);
    EXPECT_EQ(journal.back().counter(), count());
    EXPECT_EQ(stored(), written);
  }
  // The guest counts once more, and then waits for that write.
  void expect_blocked() {
    const std::uint64_t before = count();
    pass(2 * kSecond);
    EXPECT_EQ(count(), before + 1);
    EXPECT_EQ(stored(), before);
  }
  void expect_fenced_at(std::uint64_t last) {
    wait(
        "the guest fails", [this] { return !host().has_guest("web"); }, 20 * kMillisecond);
    EXPECT_EQ(stored(), last);
  }
  void expect_failover_from(std::uint64_t last) {
    wait("it runs elsewhere",
         [this] { return owner("web") != node_ && executes("web", owner("web")); });
    EXPECT_EQ(count(), last);
    expect_idle();
  }
  std::uint64_t events_in(Duration duration) {
    const std::uint64_t before = world().queue().executed();
    pass(duration);
    return world().queue().executed() - before;
  }

  NodeId node_ = kNoNode;
};

TEST_F(IdleGuest, MoreGuestsCauseNoMoreEvents) {
  begin_idle();
  const std::uint64_t with_one = events_in(10 * kSecond);
  for (int i = 0; i < 20; ++i) run_vm("vm-" + std::to_string(i), node_);
  EXPECT_LE(events_in(10 * kSecond), with_one + with_one / 20);
  EXPECT_EQ(host().guest_count(), 21u);
}

TEST_F(IdleGuest, TheFirstQuantaOfARunAreEvents) {
  WorldConfig config;
  config.host.quanta_before_idle = 200;
  begin(config);
  run_vm("web", 1);
  pass(2 * kSecond);
  EXPECT_EQ(stored(), 200u);
  expect_idle();
}

TEST_F(IdleGuest, ASlowNetworkSlowsTheCounterEqually) {
  WorldConfig config;
  config.link.delay_min = config.link.delay_max = 12 * kMillisecond;
  config.host.quanta_before_idle = 400;
  begin(config);
  run_vm("web", 1);
  for (int period = 0; period < 3; ++period) {
    const std::uint64_t before = count();
    pass(3 * kSecond);
    EXPECT_EQ(count(), before + 100) << period;
  }
  EXPECT_LT(stored() + 100, count());
}

TEST_F(IdleGuest, AKillLosesNoWrite) {
  begin_idle();
  const std::uint64_t last = count();
  world().kill(node_);
  expect_failover_from(last);
}

TEST_F(IdleGuest, ACrashOfTheGuestLosesNoWrite) {
  begin_idle();
  const std::uint64_t last = count();
  ASSERT_TRUE(host().crash_guest("web"));
  EXPECT_EQ(stored(), last);
}

TEST_F(IdleGuest, AFrozenNodeDoesNotCount) {
  begin_idle();
  const std::uint64_t before = count();
  world().stop(node_);
  pass(100 * kMillisecond);
  world().cont(node_);
  EXPECT_LE(count(), before + 1);
  expect_idle();
  const std::uint64_t last = count();
  world().stop(node_);
  expect_failover_from(last);
  world().cont(node_);
  expect_idle();
}

TEST_F(IdleGuest, CountingEndsWithTheLease) {
  begin_idle();
  world().partition({node_}, {leader(), node_beside({node_, leader()})});
  world().run_until(host().lease_until() - 1);
  const std::uint64_t last = count();
  pass(1);
  EXPECT_FALSE(executes("web", node_));
  EXPECT_EQ(stored(), last);
  expect_failover_from(last);
}

TEST_F(IdleGuest, AVolumeFaultBlocksIt) {
  begin_idle();
  for (const fault::Effect effect : {fault::Effect::kStall, fault::Effect::kFailWrites}) {
    const StorageRules::Id rule = world().volume().add({.does = effect});
    expect_blocked();
    world().volume().remove(rule);
    expect_idle();
  }
}

// One sync for each of these guests would take longer than the threshold.
TEST_F(IdleGuest, ManyGuestsRecoverFromAStall) {
  WorldConfig config;
  begin_idle(config);
  ASSERT_EQ(set_dword("cluster", "", "GuestWaitThreshold", 500).code(), 0u);
  for (int i = 0; i < 700; ++i) run_vm("vm-" + std::to_string(i), node_);
  const StorageRules::Id rule = world().volume().add({.does = fault::Effect::kStall});
  pass(kSecond);
  world().volume().remove(rule);
  pass(3 * kSecond);
  for (const pb::Vm* vm : state().groups()) {
    if (vm->only_group()) continue;
    ASSERT_EQ(vm->outages_size(), 1) << vm->name();
    ASSERT_NE(vm->outages(0).end_ns(), 0) << vm->name();
  }
  expect_idle();
}

TEST_F(IdleGuest, ARestartOfTheVolumeLosesNoWrite) {
  begin_idle();
  world().volume().restart();
  expect_idle();
}

TEST_F(IdleGuest, ACutInEitherDirectionBlocksIt) {
  begin_idle();
  world().network().cut(node_, kVolumeSite);
  expect_blocked();
  world().network().heal_all();
  expect_idle();
  const std::uint64_t before = count();
  world().network().cut(kVolumeSite, node_);
  pass(kSecond);
  EXPECT_EQ(count(), before + 1);
  EXPECT_EQ(stored(), before + 1);
}

TEST_F(IdleGuest, ANewRecoveryEpochFencesIt) {
  begin_idle();
  ASSERT_TRUE(world().volume().raise_recovery_epoch(7));
  expect_fenced_at(count());
}

TEST_F(IdleGuest, AnotherRegistrationFencesIt) {
  begin_idle();
  expect_violation("handover");  // The cluster has not granted this epoch.
  pb::VolumeRequest request;
  request.set_vm("web");
  *request.mutable_epoch() = state().vm("web")->epoch();
  request.mutable_epoch()->set_counter(request.epoch().counter() + 1);
  request.mutable_register_();
  const std::uint64_t before = count();
  std::uint64_t last = 0;
  world().volume().ask(leader(), 1, std::move(request),
                       [&last](const auto&, const auto* reply) { last = reply->last_counter(); });
  wait("the volume replies", [&last] { return last != 0; });
  EXPECT_GE(last, before);
  expect_fenced_at(last);
}

TEST_F(IdleGuest, AMigrationSeesDirtyPagesAndKeepsTheCounter) {
  begin_idle();
  const NodeId target = leader();
  const TaskId job = migrate("web", target, slow()).task();
  pass(kSecond);
  const pb::PeerMessage::LiveReply live = host().live("web", target);
  EXPECT_TRUE(live.has_transfer());
  EXPECT_NEAR(live.migration_progress(), 45, 10);
  EXPECT_LE(live.counter(), stored() + 1);
  wait_for_task(job);
  expect_idle();
  EXPECT_EQ(owner("web"), target);
  EXPECT_GT(last_job("web").statistics().bytes_sent(), small_vm().memory_bytes());
  EXPECT_EQ(last_job("web").statistics().digest(), pb::MigrationStatistics::DIGEST_MATCH);
}

TEST_F(IdleGuest, ASavedStateHasTheLastCounter) {
  begin_idle();
  const std::uint64_t before = count();
  wait_for_task(method("web", VmMethod::kSave).task());
  EXPECT_GE(stored(), before);
  wait_for_task(method("web", VmMethod::kStartUp).task());
  EXPECT_EQ(state().vm("web")->origin(), pb::ORIGIN_SAVED_STATE);
  expect_idle();
}

TEST_F(IdleGuest, NeitherRecordingNorReadingChangesTheRun) {
  struct CountingSink : history::Sink {
    void take(Time, const history::Fact& fact) override {
      const auto* record = std::get_if<history::VolumeRecord>(&fact);
      if (record != nullptr && record->counter != 0) appends += record->count;
    }
    std::uint64_t appends = 0;
  } sink;
  const auto run = [this](history::Sink* recorder) {
    WorldConfig config;
    config.sink = recorder;
    begin_idle(config);
    if (recorder != nullptr) {
      EXPECT_EQ(host().live("web", leader()).counter(), count());
    }
    const std::uint64_t last = count();
    world().kill(node_);
    expect_failover_from(last);
    world().checker().end_recording();
    return std::pair(world().trace().hash(), count());
  };
  const auto unobserved = run(nullptr);
  EXPECT_EQ(run(&sink), unobserved);
  EXPECT_EQ(sink.appends, stored());
}

TEST_F(IdleGuest, TheListOfVmsStaysConfirmedUntilSomethingHappens) {
  begin_idle();
  history::Checker& checker = world().checker();
  const auto report_on = [&](NodeId node) {
    checker.told({true, leader(), {}, {{"web", state().vm("web")->state(), node, false}}});
  };
  report_on(leader());
  EXPECT_FALSE(checker.is_vm_list_confirmed());
  report_on(node_);
  pass(5 * kSecond);
  EXPECT_TRUE(checker.is_vm_list_confirmed());
  world().stop(node_);
  EXPECT_FALSE(checker.is_vm_list_confirmed());
  report_on(node_);
  EXPECT_FALSE(checker.is_vm_list_confirmed());
  world().cont(node_);
  world().partition({node_}, {leader(), node_beside({node_, leader()})});
  world().run_until(host().lease_until() - 1);
  report_on(node_);
  EXPECT_TRUE(checker.is_vm_list_confirmed());
  pass(1);
  EXPECT_FALSE(checker.is_vm_list_confirmed());
}

}  // namespace
}  // namespace failsim::sim
