// How the processor time of a virtual cluster grows with its nodes and with its VMs: the cost of
// some work at each size, and the exponent that fits them. n log n has about 1.3 over these nodes,
// and 1.2 over these VMs.
#include <array>

#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/busy_world.h"
#include "tools/dev/benchmark/forked_work.h"
#include "tools/dev/benchmark/process_figures.h"
#include "tools/dev/benchmark/statistics.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kWrites = 500;
// Enough that one periodic hash of the whole state does not dominate the average.
constexpr std::uint32_t kMigrations = 200;
constexpr Duration kAtRest = 10 * kSecond;

constexpr std::array kWorks = {"creating all VMs", "a second at rest", "a write",
                               "losing a node",    "draining a node",  "a migration"};
using Costs = std::array<double, kWorks.size()>;  // processor ms, in the same order

template <typename Work>
double cpu_ms_of(Work work) {
  const double before = own_cpu_seconds();
  work();
  return (own_cpu_seconds() - before) * 1000;
}

Costs costs_of(std::uint32_t nodes, std::uint32_t vms, std::uint64_t seed) {
  sim::WorldConfig config = BusyWorld::config_of(nodes, seed);
  config.host.quantum = 60 * kSecond;  // the volume has time for those that start
  BusyWorld busy(config);
  sim::World& world = busy.world();
  const double creating = cpu_ms_of([&] { busy.create(vms); });
  const double resting = cpu_ms_of([&] { world.run_for(kAtRest); });
  const double writing = cpu_ms_of([&] { busy.write(kWrites); });
  const NodeId lost = world.leader(sim::World::Leads::kReady) % nodes + 1;
  const double losing = cpu_ms_of([&] {
    world.kill(lost, sim::World::Evidence::kReported);
    busy.await_guests();
  });
  world.start(lost);
  world.run_for(kAtRest);
  const NodeId drained = lost % nodes + 1;
  const double draining = cpu_ms_of([&] { busy.drain(drained); });
  busy.resume(drained);
  const double migrating = cpu_ms_of([&] {
    busy.keep_migrating(1);
    if (!world.run_until([&] { return busy.migrations() == kMigrations; }, kHour)) {
      throw std::runtime_error("The migrations do not end.");
    }
  });
  return {creating, resting * kSecond / kAtRest, writing / kWrites, losing,
          draining, migrating / kMigrations};
}

template <typename CostsAt>
void draw_curves(const std::string& things, const std::vector<double>& sizes, CostsAt costs_at,
                 Report& report) {
  std::vector<Costs> points;
  points.reserve(sizes.size());
  for (const double size : sizes) {
    const ForkedWork<Costs> child([&] { return costs_at(static_cast<std::uint32_t>(size)); });
    points.push_back(child.take(shown(size) + " " + things));
  }
  for (std::size_t work = 0; work < kWorks.size(); ++work) {
    std::vector<double> costs;
    for (std::size_t point = 0; point < sizes.size(); ++point) {
      costs.push_back(points[point][work]);
      report.add(kWorks[work] + (", " + shown(sizes[point])) + " " + things, "cpu", costs.back(),
                 "ms");
    }
    report.add(kWorks[work] + (", over the " + things), "exponent", fitted_exponent(sizes, costs),
               "");
  }
}

}  // namespace

void bench_curves(const Options& options, Report& report) {
  constexpr std::uint32_t kVms = 64;  // so that each node has one
  constexpr std::uint32_t kNodes = 3;
  draw_curves(
      "nodes", {3, 8, 16, 32, 64},
      [&](std::uint32_t nodes) { return costs_of(nodes, kVms, options.seed); }, report);
  draw_curves(
      "VMs", {10, 100, 1000, 10'000},
      [&](std::uint32_t vms) { return costs_of(kNodes, vms, options.seed); }, report);
}

}  // namespace failsim::bench
