// Measures false failure detections: how often a live node is declared Down in many simulated hours
// of three nodes with load, brief freezes and message loss. The detection time is 750 ms.
#include <deque>
#include <thread>

#include "cluster/base/random.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/busy_world.h"
#include "tools/dev/benchmark/forked_work.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kHours = 1000;
constexpr std::uint32_t kShortHours = 10;
constexpr std::uint32_t kNodes = 3;
constexpr std::uint32_t kLossPerMille = 10;
constexpr Duration kLongestStall = 200 * kMillisecond;
constexpr Duration kBetweenStalls = 10 * kSecond;  // on average; and between two writes
constexpr Duration kBetweenMigrations = 300 * kSecond;

struct Counts {
  std::uint64_t downs = 0;
  std::uint64_t elections = 0;
  std::uint64_t violations = 0;
  std::uint64_t stalls = 0;
  std::uint64_t migrations = 0;

  void add(const Counts& more) {
    downs += more.downs;
    elections += more.elections;
    violations += more.violations;
    stalls += more.stalls;
    migrations += more.migrations;
  }
};

std::uint64_t count_of(sim::World& world, const std::string& what) {
  const auto& counts = world.checker().coverage().counts();
  return counts.contains(what) ? counts.at(what) : 0;
}

Counts one_hour(std::uint64_t seed) {
  sim::WorldConfig config = BusyWorld::config_of(kNodes, seed);
  config.link.loss_per_mille = kLossPerMille;
  config.host.quantum = 5 * kSecond;
  BusyWorld busy(config);
  sim::World& world = busy.world();
  busy.create(kNodes);
  busy.keep_migrating(1, kBetweenMigrations);
  const std::uint64_t first_elections = count_of(world, "leader elected");
  Random random(seed);
  const auto up_to = [&random](Duration most) {
    return static_cast<Duration>(random.below(static_cast<std::uint64_t>(most)));
  };
  Counts counts;
  for (const Time end = world.now() + kHour; world.now() < end; ++counts.stalls) {
    world.run_for(kLongestStall + up_to(2 * (kBetweenStalls - kLongestStall)));
    const NodeId node = world.nodes()[random.below(kNodes)];
    world.stop(node);
    world.queue().after(up_to(kLongestStall), [&world, node] { world.cont(node); });
    busy.write(1);
  }
  counts.downs = count_of(world, "node Down");
  counts.elections = count_of(world, "leader elected") - first_elections;
  counts.violations = world.checker().violations().size();
  counts.migrations = busy.migrations();
  return counts;
}

}  // namespace

void bench_suspicions(const Options& options, Report& report) {
  const std::uint32_t hours = options.count.value_or(options.is_short ? kShortHours : kHours);
  const std::uint32_t cores = std::max(std::thread::hardware_concurrency(), 1u);
  std::deque<ForkedWork<Counts>> children;
  for (std::uint32_t core = 0; core < cores; ++core) {
    children.emplace_back([&] {
      Counts counts;
      for (std::uint32_t hour = core; hour < hours; hour += cores) {
        counts.add(one_hour(options.seed + hour));
      }
      return counts;
    });
  }
  Counts all;
  for (const ForkedWork<Counts>& child : children) all.add(child.take("An hour"));
  const std::string of = std::to_string(hours) + " virtual hours";
  report.add(of, "called_down", static_cast<double>(all.downs), "nodes");
  report.add(of, "new_leaders", static_cast<double>(all.elections), "elections");
  report.add(of, "stalls", static_cast<double>(all.stalls), "stalls");
  report.add(of, "migrations", static_cast<double>(all.migrations), "migrations");
  report.expect(all.downs == 0, "no node that lives is called Down");
  report.expect(all.violations == 0, "nothing is violated");
}

}  // namespace failsim::bench
