// Compares `migrate --dry-run` with the same migration on real processes. The links are so slow
// that they, and not the machine, decide how long a migration takes.
#include <algorithm>
#include <array>
#include <iostream>

#include "cluster/base/random.h"
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class DeepMigrationForecast : public ClusterTest {
 protected:
  // The owner measures a guest for a few seconds before a forecast relies on it.
  void start_guest(const std::string& name, const std::string& options) {
    object("vm create " + name + " --owner node-1 --start " + options);
    constexpr std::uint64_t kCountsInThreeSeconds = 300;
    wait_for_counter_above(name, kCountsInThreeSeconds);
  }

  // `delay_ms` is the time for which a fault has stopped the transfer.
  static void expect_agreement(const json::object& forecast, const json::object& real,
                               std::uint64_t delay_ms = 0) {
    const auto total = static_cast<double>(number_in(real, "total_ms"));
    const auto pause = static_cast<double>(number_in(real, "downtime_ms"));
    std::cout << text_in(real, "vm") << ": " << text_in(real, "status") << " after " << total
              << " ms with a pause of " << pause << " ms; the forecast has "
              << number_in(forecast, "total_ms") + delay_ms << " and "
              << number_in(forecast, "downtime_ms") << " ms.\n";
    EXPECT_EQ(flag_in(forecast, "succeeds"), text_in(real, "status") == "Success") << real;
    EXPECT_EQ(flag_in(forecast, "post_copy"), flag_in(real, "post_copy"));
    EXPECT_NEAR(static_cast<double>(number_in(forecast, "total_ms") + delay_ms), total,
                0.15 * total);
    EXPECT_NEAR(static_cast<double>(number_in(forecast, "downtime_ms")), pause,
                std::max(0.25 * pause, 50.0));
  }

  json::object migration_of(const std::string& name, const std::string& options) {
    run("migrate " + name + " --to node-2 " + options);
    return object("migrate show " + name);
  }
};

TEST_F(DeepMigrationForecast, AgreesWithThirtyMigrationsOfRealMemory) {
  constexpr std::array kPatterns = {"uniform", "hot-set", "sequential"};
  constexpr std::array kActions = {"go-on", "fail", "switch", "throttle", "post-copy"};
  constexpr int kCompared = 30;
  up("--set MigrationMoveTimeout=1500");
  Random random(1);
  const auto between = [&random](std::uint64_t least, std::uint64_t most) {
    return least + random.below(most - least + 1);
  };
  int close = 0;
  for (int compared = 0; compared < kCompared;) {
    const std::string name = "vm-" + std::to_string(compared + close);
    const std::uint64_t memory_mib = between(16, 48);
    const std::uint64_t link_kib = between(12, 32) * 1024;
    std::string guest = "--memory " + std::to_string(memory_mib) + "MiB";
    guest += " --working-set " + std::to_string(memory_mib * between(2, 8) / 8) + "MiB";
    guest += " --dirty-rate " + std::to_string(link_kib * between(20, 250) / 100) + "KiB/s";
    guest += std::string(" --pattern ") + kPatterns.at(random.below(kPatterns.size()));
    std::string limits = "--bandwidth " + std::to_string(link_kib) + "KiB/s";
    limits += " --downtime-limit " + std::to_string(between(100, 600)) + "ms";
    limits += " --max-rounds " + std::to_string(between(1, 6));
    limits += std::string(" --on-no-convergence ") + kActions.at(random.below(kActions.size()));
    SCOPED_TRACE(testing::Message() << guest << " " << limits);
    start_guest(name, guest);
    std::string dry_run = "migrate " + name;
    const json::object forecast = object(dry_run.append(" --to node-2 --dry-run ").append(limits));
    if (cli::array_in(forecast, "close_limits").empty()) {
      expect_agreement(forecast, migration_of(name, limits));
      ++compared;
    } else {
      ASSERT_LE(++close, kCompared) << "Most forecasts must not be close to a limit.";
    }
    ASSERT_EQ(run("vm turn-off " + name).exit, 0);
  }
  std::cout << close << " further forecasts were close to a limit.\n";
}

TEST_F(DeepMigrationForecast, KnowsAGuestThatHasWrittenLittleOfItsWorkingSet) {
  up("--set MigrationLinkSpeed=16000000");
  for (const std::string pattern : {"uniform", "hot-set", "sequential"}) {
    start_guest(pattern, "--memory 64MiB --dirty-rate 4MiB/s --pattern " + pattern);
    const json::object forecast =
        object("migrate " + pattern + " --to node-2 --downtime-limit 2s --dry-run");
    expect_agreement(forecast, migration_of(pattern, "--downtime-limit 2s"));
  }
}

TEST_F(DeepMigrationForecast, KnowsThreeOtherMigrationsOnTheLink) {
  up("--set MigrationLinkSpeed=32000000 --set MaximumParallelMigrations=4");
  object("vm create a --memory 24MiB --owner node-1 --start");
  object("vm create b --memory 64MiB --owner node-1 --start");
  object("vm create c --memory 96MiB --owner node-3 --start");
  start_guest("web", "--memory 48MiB --working-set 16MiB --dirty-rate 8MiB/s");
  for (const std::string other : {"a", "b", "c"})
    object("migrate " + other + " --to node-2 --no-wait");
  const json::object forecast = object("migrate web --to node-2 --downtime-limit 2s --dry-run");
  EXPECT_EQ(number_in(forecast, "other_migrations"), 3u);
  expect_agreement(forecast, migration_of("web", "--downtime-limit 2s"));
}

TEST_F(DeepMigrationForecast, AHeldLinkOrAFrozenTargetOnlyAddsItsDuration) {
  up();
  int number = 0;
  for (const char* fault : {"link-hold source->target class=data for=3s", "freeze target for=3s"}) {
    for (const char* kind : {"", " --modelled"}) {
      SCOPED_TRACE(testing::Message() << fault << kind);
      const std::string name = "vm-" + std::to_string(++number);
      start_guest(name,
                  std::string("--memory 48MiB --working-set 2MiB --dirty-rate 4MiB/s") + kind);
      const json::object forecast =
          object("migrate " + name + " --to node-2 --bandwidth 16MiB/s --dry-run");
      run({"migrate", name, "--to", "node-2", "--bandwidth", "16MiB/s", "--fault", fault});
      expect_agreement(forecast, object("migrate show " + name), 3000);
    }
  }
}

}  // namespace
}  // namespace failsim::test
