// Long runs on real processes. A few rounds of each are in the quick run, and more are in the deep
// run.
#include <atomic>
#include <csignal>
#include <cstdlib>
#include <future>
#include <random>

#include "tests/e2e/running_cluster.h"
#include "tools/base/errors.h"

namespace failsim::test {
namespace {

class Endurance : public QuickDetectionTest, public testing::WithParamInterface<int> {
 protected:
  static std::string node(int number) { return "HV0" + std::to_string(number % 3 + 1); }

  static bool is_outage(Code code) {
    return code == Code::kConnectionRefused || code == Code::kNoQuorum || code == Code::kTimeout;
  }

  void begin_cluster() {
    up("--nodes HV01,HV02,HV03 --set QuarantineDuration=0");
    object("vm create web --memory 16MiB --start");
    object("property set group/web FailoverThreshold 100000");
  }

  // Creates disks until the test ends, and returns the acknowledged paths. Each write has its own
  // row, so a later write cannot hide a lost one.
  std::vector<std::string> write_disks() {
    cli::Client writer(cluster(), description(), std::chrono::seconds(20));
    std::vector<std::string> acknowledged;
    for (int number = 0; !is_over_; ++number) {
      const std::string path = "D:\\" + std::to_string(number) + ".vhdx";
      try {
        writer.write("POST", "/v1/disks", {{"path", path}, {"size_bytes", 4 << 20}});
        acknowledged.push_back(path);
        ++acknowledgements_;
      } catch (const cli::Failure& failure) {
        if (may_all_be_down_ && is_outage(failure.error.code)) continue;
        EXPECT_EQ(exit_code(failure.error.code), kExitTryAgain) << failure.error.message;
      }
    }
    return acknowledged;
  }

  // Returns how many acknowledged writes are missing after the rounds.
  template <typename Round>
  std::ptrdiff_t writes_lost_in(int rounds, Round round) {
    std::future<std::vector<std::string>> writes =
        std::async(std::launch::async, [this] { return write_disks(); });
    for (int number = 0; number < rounds && !HasFailure(); ++number) {
      SCOPED_TRACE("round " + std::to_string(number));
      round(number);
    }
    is_over_ = true;
    const std::vector<std::string> acknowledged = writes.get();
    std::set<std::string> found;
    for (const json::value& disk : array("disk list --select path")) {
      found.insert(text_in(disk.as_object(), "path"));
    }
    const auto is_lost = [&found](const std::string& path) { return !found.contains(path); };
    const std::ptrdiff_t lost = std::ranges::count_if(acknowledged, is_lost);
    EXPECT_GE(std::ssize(acknowledged), rounds);
    std::cout << rounds << " rounds, " << acknowledged.size() << " acknowledged writes, " << lost
              << " lost\n";
    return lost;
  }

  template <typename Round>
  void run_under_writes(int rounds, Round round) {
    EXPECT_EQ(writes_lost_in(rounds, round), 0);
    EXPECT_TRUE(until([this] { return enum_name_in(vm("web"), "state") == "Running"; }));
    wait_for_counter_above("web", counter("web"));
  }

  void wait_for_new_write() {
    const int before = acknowledgements_;
    EXPECT_TRUE(poll_until_true([&] { return acknowledgements_ > before + 1; }));
  }

  // Lost messages can take a second node Down for a moment. The cluster then needs the vote of the
  // first, and refuses to evict it.
  void evict(const std::string& name) {
    Outcome outcome;
    poll_until_true([&] {
      outcome = run("node evict " + name);
      return outcome.err.find(code_name(Code::kInvalidState)) == std::string::npos;
    });
    EXPECT_EQ(outcome.exit, 0) << outcome.err;
  }

  // Cuts the power while writes are being acknowledged, and waits until they are again.
  void power_cycle(const std::string& target) {
    may_all_be_down_ = true;
    wait_for_new_write();
    object("fault inject power-off " + target);
    EXPECT_EQ(array("fault heal --all").size(), 1u);
    wait_for_new_write();
  }

  std::atomic<int> acknowledgements_ = 0;
  std::atomic<bool> may_all_be_down_ = false;
  std::atomic<bool> is_over_ = false;
  std::mt19937 random_{35};
};

TEST_P(Endurance, ANodeIsReplacedAgainAndAgainUnderFaults) {
  begin_cluster();
  run_under_writes(GetParam(), [this](int number) {
    const std::string leaving = node(number);
    const std::vector<std::string> faults = {
        "link-delay all<->all min=1ms max=20ms", "link-loss all<->all share=5%",
        "link-duplicate all<->all share=20%", "disk-slow " + node(number + 1) + " min=2ms"};
    object("fault inject " + faults[random_() % faults.size()] + " for=60s");
    object(random_() % 2 == 0 ? "node kill " + leaving : "fault inject freeze " + leaving);
    wait_for_node(leaving, "Down");
    EXPECT_TRUE(until([&] { return owner("web") != leaving; }));
    evict(leaving);
    EXPECT_EQ(run("fault heal --all").exit, 0);
    object("node add " + leaving);
    wait_for_node(leaving, "Up");
    EXPECT_TRUE(
        poll_until_true([this] { return number_in(object("quorum show"), "votes_present") == 3; }));
  });
  EXPECT_EQ(array("node list").size(), 3u);
}

TEST_P(Endurance, NoWriteIsLostWhenNodesAreKilled) {
  begin_cluster();
  run_under_writes(5 * GetParam(), [this](int number) {
    const std::string victim = number % 2 == 0 ? leader() : node(static_cast<int>(random_() % 3));
    object("node kill " + victim);
    object("node start " + victim);
  });
}

TEST_P(Endurance, NoWriteIsLostWhenThePowerFails) {
  begin_cluster();
  run_under_writes(2 * GetParam(), [this](int number) {
    if (number % 2 == 0) return power_cycle("all");
    power_cycle(number % 4 == 1 ? leader() : node(static_cast<int>(random_() % 3)));
  });
}

class PlantedMissingSync : public Endurance {
 protected:
  void SetUp() override {
    Endurance::SetUp();
    ::setenv("LD_PRELOAD", MISSING_SYNC_LIBRARY, 1);
    up();
    ::unsetenv("LD_PRELOAD");
  }
};

TEST_F(PlantedMissingSync, LosesWritesWhenThePowerFails) {
  EXPECT_GT(writes_lost_in(1, [this](int) { power_cycle("all"); }), 0);
}

TEST_F(PlantedMissingSync, GoesUnnoticedWhenProcessesAreOnlyKilled) {
  object("property set cluster Description acknowledged");
  object("fault inject kill all --for 1ms");
  EXPECT_TRUE(poll_until_true([this] {
    return run("property get cluster Description").out.find("acknowledged") != std::string::npos;
  }));
}

int deep_rounds() {
  const char* const repeat = std::getenv("TEST_REPEAT");
  return 20 * (repeat == nullptr ? 1 : std::stoi(repeat));
}

INSTANTIATE_TEST_SUITE_P(Quick, Endurance, testing::Values(3));
INSTANTIATE_TEST_SUITE_P(Deep, Endurance, testing::Values(deep_rounds()));

}  // namespace
}  // namespace failsim::test
