// Compares forecasts with simulated clusters whose guests write, and whose sources send, each page.
// The forecast knows the guests only as `migrate --dry-run` does, from their owners' measurements.
#include <cstdlib>
#include <iostream>

#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "cluster/migration/told_habit.h"
#include "cluster/migration/transfer_rate.h"
#include "cluster/state/planned_migration.h"
#include "cluster/vm/task_result.h"
#include "tests/tools/backend/simulation/story.h"

namespace failsim::sim {
namespace {

class ForecastWitness : public Story {
 protected:
  struct Tally {
    int cases = 0;
    int close = 0;     // A migration of the case is close to a limit.
    int agreeing = 0;  // The case is not close to a limit, and its forecasts are right.
    int close_and_agreeing = 0;
    int other_outcomes = 0;  // Wrong outcomes are counted only far from a limit.
    int migrations = 0;
    int converging = 0;
    int failing = 0;
  };

  Tally compare(std::uint64_t cases) {
    Tally tally;
    for (std::uint64_t seed = 1; seed <= cases; ++seed) {
      SCOPED_TRACE("seed " + std::to_string(seed));
      compare_case(seed, tally);
      TearDown();
    }
    std::cout << tally.cases << " cases with " << tally.migrations << " migrations, of which "
              << tally.converging << " converge and " << tally.failing << " fail. "
              << tally.agreeing << " of " << tally.cases - tally.close << " cases agree, and "
              << tally.close_and_agreeing << " of the " << tally.close << " close to a limit.\n";
    return tally;
  }

 private:
  struct Drawn {
    std::string vm;
    NodeId source = kNoNode;
    NodeId target = kNoNode;
    pb::MigrationParameters parameters = {};
    MigrationPlan plan = {};
    TaskId job = 0;
  };

  static std::uint64_t between(Random& random, std::uint64_t least, std::uint64_t most) {
    return least + random.below(most - least + 1);
  }
  static Duration milliseconds(Random& random, std::uint64_t least, std::uint64_t most) {
    return static_cast<Duration>(between(random, least, most)) * kMillisecond;
  }

  static pb::VmConfig draw_guest(Random& random, std::uint64_t link) {
    pb::VmConfig config;
    config.set_memory_bytes(between(random, 8, 48) * kMebibyte);
    config.set_working_set_bytes(config.memory_bytes() / 8 * between(random, 2, 8));
    config.set_dirty_bytes_per_second(link / 100 * between(random, 5, 250));
    config.set_pattern(static_cast<pb::DirtyPattern>(random.below(3)));
    if (random.below(5) == 0) config.set_fill(pb::FILL_ZERO);
    return config;
  }

  static pb::MigrationParameters draw_limits(Random& random, std::uint64_t link) {
    pb::MigrationParameters parameters;
    parameters.set_downtime_limit_ns(milliseconds(random, 200, 1000));
    parameters.set_max_rounds(static_cast<std::uint32_t>(between(random, 1, 8)));
    parameters.set_on_no_convergence(static_cast<pb::OnNoConvergence>(random.below(5)));
    if (random.below(4) == 0) parameters.set_bandwidth_bytes_per_second(link / 2);
    if (random.below(5) == 0) parameters.set_timeout_ns(milliseconds(random, 1000, 15'000));
    if (random.below(5) == 0) parameters.set_max_downtime_ns(milliseconds(random, 1000, 3000));
    if (random.below(5) == 0) parameters.set_max_bytes(between(random, 16, 128) * kMebibyte);
    return parameters;
  }

  // Returns true within 10 %. The handover's own messages vary by a few milliseconds.
  static bool agrees(Duration forecast, Duration real) {
    return std::abs(forecast - real) <= std::max(real / 10, 5 * kMillisecond);
  }

  std::vector<Drawn> begin_case(std::uint64_t seed) {
    Random random(seed);
    const std::uint64_t link = between(random, 8, 32) * kMebibyte;
    WorldConfig config;
    config.seed = seed;
    config.host.longest_preparation = 10 * kMillisecond;
    config.host.quantum = 100 * kMillisecond;
    config.properties.emplace_back("MaximumParallelMigrations", 4);
    config.properties.emplace_back("MigrationMoveTimeout", between(random, 1000, 6000));
    config.properties.emplace_back("MigrationSetupTime", random.below(2) * 400);
    config.typed_properties = {{"MigrationLinkSpeed", Value::ularge_integer(link)}};
    begin(config);
    std::vector<Drawn> all;
    for (std::uint64_t left = between(random, 1, 4); left > 0; --left) {
      const auto source = static_cast<NodeId>(between(random, 1, 3));
      const auto target = static_cast<NodeId>((source + random.below(2)) % 3 + 1);
      all.push_back({"vm-" + std::to_string(left), source, target, draw_limits(random, link)});
      run_vm(all.back().vm, source, draw_guest(random, link));
    }
    pass(milliseconds(random, 0, 1000));
    return all;
  }

  static bool has_outcome(const pb::Task& task, const MigrationForecast& forecast) {
    const pb::MigrationJob& job = task.job();
    return forecast.succeeds() == (task.result() == number(VMTaskResult::kSuccess)) &&
           (forecast.ends_with == PrecopyDecision::kPostCopy) == job.post_copy() &&
           (forecast.ends_with == PrecopyDecision::kSwitchForced) ==
               job.statistics().forced_switch();
  }

  // Returns what differs, or an empty string.
  std::string difference(const Drawn& one, const MigrationForecast& forecast) {
    const pb::Task& task = *state().task(one.job);
    const pb::MigrationStatistics& statistics = task.job().statistics();
    const bool has_succeeded = task.result() == number(VMTaskResult::kSuccess);
    const Duration pause = has_succeeded ? statistics.downtime_ns() : task.job().outages_ns();
    if (has_outcome(task, forecast) && agrees(forecast.total, statistics.total_ns()) &&
        agrees(forecast.downtime, pause)) {
      return "";
    }
    const auto course = [](std::uint32_t rounds, Duration total, Duration downtime) {
      return std::to_string(rounds) + " rounds, " + std::to_string(total / kMillisecond) +
             " ms, paused " + std::to_string(downtime / kMillisecond) + " ms";
    };
    return "  " + state().vm(one.vm)->config().ShortDebugString() +
           "\n    forecast: " + course(forecast.rounds, forecast.total, forecast.downtime) + ", " +
           std::string(name(forecast.ends_with)) + " " + forecast.failure.substr(0, 40) +
           "\n    simulation: " + course(statistics.rounds(), statistics.total_ns(), pause) + " " +
           task.error_message().substr(0, 60) + "\n";
  }

  void compare_case(std::uint64_t seed, Tally& tally) {
    std::vector<Drawn> all = begin_case(seed);
    for (Drawn& one : all) {
      const pb::Vm& vm = *state().vm(one.vm);
      one.plan = migration_plan(state(), vm, one.target, one.parameters, 0);
      const auto live = world().process(one.source)->host().live(one.vm, one.target);
      one.plan.guest = habit_told(live, vm.config().memory_bytes()).value();
      one.job = migrate(one.vm, one.target, one.parameters).task();
    }
    wait(
        "all migrations end", [this] { return state().jobs_in_flight().empty(); }, kHour);
    pass(kSecond);

    bool is_close = false;
    int other_outcomes = 0;
    std::string differences;
    for (const Drawn& one : all) {
      const auto start_of = [this](const Drawn& any) {
        return state().task(any.job)->job().started_ns();
      };
      MigrationTimeline others;
      for (const Drawn& other : all) {
        if (other.job != one.job) others.add(other.job, other.plan, start_of(other));
      }
      const MigrationForecast expected = forecast(one.plan, others, start_of(one));
      is_close = is_close || !close_limits(one.plan, others, start_of(one)).empty();
      differences += difference(one, expected);
      other_outcomes += has_outcome(*state().task(one.job), expected) ? 0 : 1;
      ++tally.migrations;
      tally.converging += expected.ends_with == PrecopyDecision::kSwitch ? 1 : 0;
      tally.failing += expected.succeeds() ? 0 : 1;
    }
    ++tally.cases;
    tally.close += is_close ? 1 : 0;
    tally.other_outcomes += is_close ? 0 : other_outcomes;
    (is_close ? tally.close_and_agreeing : tally.agreeing) += differences.empty() ? 1 : 0;
    if (!is_close && !differences.empty()) std::cout << "seed " << seed << ":\n" << differences;
  }
};

TEST_F(ForecastWitness, AgreesWithMigrationsOfSimulatedPages) {
  const Tally tally = compare(20);
  EXPECT_EQ(tally.agreeing, tally.cases - tally.close);
  EXPECT_LE(tally.close, tally.cases / 2);
}

using DeepForecastWitness = ForecastWitness;

TEST_F(DeepForecastWitness, AgreesWithMigrationsOfSimulatedPages) {
  const Tally tally = compare(500);
  // The guests write at random, so a short pause is sometimes just outside its tolerance.
  EXPECT_GE(tally.agreeing, (tally.cases - tally.close) * 99 / 100);
  EXPECT_EQ(tally.other_outcomes, 0);
  EXPECT_LE(tally.close, tally.cases / 3);
  EXPECT_GE(tally.converging, tally.migrations / 5);
  EXPECT_GE(tally.failing, tally.migrations / 10);
}

}  // namespace
}  // namespace failsim::sim
