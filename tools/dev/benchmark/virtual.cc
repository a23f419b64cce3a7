// How fast a virtual world runs, with its checkers on: clusters of 3, 16 and 64 nodes with no, some
// and very many modelled VMs, at rest, while VMs migrate, and under chaos; and the largest of all.
//
// Each case is measured in a process of its own, so that its memory is its own, too.
#include <algorithm>
#include <chrono>
#include <vector>

#include <sys/resource.h>

#include "tools/analysis/explore/draw.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/busy_world.h"
#include "tools/dev/benchmark/forked_work.h"
#include "tools/dev/benchmark/process_figures.h"
#include "tools/dev/benchmark/statistics.h"

namespace failsim::bench {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::uint32_t kRuns = 3;
constexpr Duration kSlice = 1 * kSecond;
constexpr Duration kLongest = 60 * kSecond;  // measured, of virtual time
constexpr double kLongestWall = 5;           // seconds
// Each write costs events until the guests are idle, so very many guests count once a second.
constexpr std::uint32_t kMany = 1'000;  // VMs
constexpr Duration kQuantumOfMany = 1 * kSecond;
constexpr std::uint32_t kMost = 100'000;
constexpr Duration kQuantumOfMost = 120 * kSecond;

// Figures of one run, handed from its process to the bench's.
struct Figures {
  double virtual_seconds = 0;
  double wall_seconds = 0;
  double cpu_seconds = 0;
  double events = 0;  // under chaos: runs
  double resident_bytes = 0;
  double done = 0;  // migrations
  bool is_sound = false;
};

enum class Load { kIdle, kMigrations, kChaos };

struct Case {
  std::uint32_t nodes = 3;
  std::uint32_t vms = 0;
  Load load = Load::kIdle;
};

std::string name_of(const Case& one) {
  const std::string nodes = std::to_string(one.nodes) + " nodes, ";
  if (one.load == Load::kChaos) return nodes + "chaos";
  return nodes + std::to_string(one.vms) + " VMs" +
         (one.load == Load::kMigrations ? ", migrating" : "");
}

// Times real time; 0 where nothing is asked.
double wanted_speed(const Case& one) {
  if (one.vms == kMost) return 1;
  return one.nodes == kLastNode && one.vms >= kMany ? 20 : 0;
}

// In slices, until the case has run long enough by one of the clocks.
template <typename RunSlice>
void measure(Figures& figures, RunSlice run_slice) {
  const double cpu_before = own_cpu_seconds();
  const auto begin = Clock::now();
  Duration passed = 0;
  while (passed < kLongest && figures.wall_seconds < kLongestWall) {
    run_slice(kSlice);
    passed += kSlice;
    figures.wall_seconds = std::chrono::duration<double>(Clock::now() - begin).count();
  }
  figures.cpu_seconds = own_cpu_seconds() - cpu_before;
  figures.virtual_seconds = static_cast<double>(passed) / static_cast<double>(kSecond);
}

Figures run_cluster(const Case& one, std::uint64_t seed) {
  sim::WorldConfig config = BusyWorld::config_of(one.nodes, seed);
  if (one.vms >= kMany) config.host.quantum = kQuantumOfMany;
  if (one.vms >= kMost) config.host.quantum = kQuantumOfMost;
  BusyWorld busy(config);
  sim::World& world = busy.world();
  busy.create(one.vms);
  world.run_for(std::max(kSlice, config.host.quantum));  // until all guests count
  const std::uint64_t events_before = world.queue().executed();
  if (one.load == Load::kMigrations) busy.keep_migrating(std::min(one.vms, one.nodes));
  Figures figures;
  measure(figures, [&](Duration slice) { world.run_for(slice); });
  figures.events = static_cast<double>(world.queue().executed() - events_before);
  figures.done = static_cast<double>(busy.migrations());
  figures.is_sound = world.checker().violations().empty();
  return figures;
}

Figures run_chaos(const Case& one, std::uint64_t seed) {
  const scenario::Scenario drawn = explore::draw(seed, one.nodes);
  Figures figures;
  const double cpu_before = own_cpu_seconds();
  const auto begin = Clock::now();
  const scenario::Outcome outcome = explore::run_drawn(drawn);
  figures.wall_seconds = std::chrono::duration<double>(Clock::now() - begin).count();
  figures.cpu_seconds = own_cpu_seconds() - cpu_before;
  figures.virtual_seconds = static_cast<double>(outcome.duration) / static_cast<double>(kSecond);
  figures.events = 1;
  figures.is_sound = outcome.violations.empty();
  return figures;
}

// In a child, whose memory tells what the case takes.
Figures run_apart(const Case& one, std::uint64_t seed) {
  const ForkedWork<Figures> child([&] {
    Figures figures = one.load == Load::kChaos ? run_chaos(one, seed) : run_cluster(one, seed);
    // At its peak: the world is gone by now.
    rusage usage = {};
    ::getrusage(RUSAGE_SELF, &usage);
    figures.resident_bytes = static_cast<double>(usage.ru_maxrss) * 1024;
    return figures;
  });
  return child.take(name_of(one));
}

void run_case(const Case& one, const Options& options, Report& report) {
  const std::string name = name_of(one);
  std::vector<double> speeds;
  std::vector<double> events;
  std::vector<double> cpu;
  std::vector<double> resident;
  std::vector<double> moved;
  const std::uint32_t runs = one.vms >= kMany ? 1 : options.count.value_or(kRuns);
  for (std::uint32_t run = 0; run < runs; ++run) {
    const Figures figures = run_apart(one, options.seed + run);
    report.expect(figures.is_sound,
                  name + ": nothing is violated, seed " + std::to_string(options.seed + run));
    if (figures.virtual_seconds <= 0) return;
    speeds.push_back(figures.virtual_seconds / figures.wall_seconds);
    events.push_back(figures.events / figures.cpu_seconds);
    cpu.push_back(figures.cpu_seconds / figures.virtual_seconds);
    resident.push_back(figures.resident_bytes / (1 << 20));
    moved.push_back(figures.done / figures.virtual_seconds);
  }
  const double wanted = wanted_speed(one);
  report.add(name, "speed", speeds, "virtual s/s",
             wanted > 0 ? std::optional(Peer{"wanted", wanted}) : std::nullopt);
  report.expect(median(speeds) >= wanted, name + ": " + shown(wanted) + " times real time");
  report.add(name, "speed a CPU", 1 / median(cpu), "virtual s/CPU s");
  report.add(name, "cpu", cpu, "CPU s/virtual s");
  report.add(name, one.load == Load::kChaos ? "runs" : "events", events, "1/CPU s");
  if (one.load == Load::kMigrations) report.add(name, "migrations", moved, "1/virtual s");
  report.add(name, "memory", resident, "MiB");
}

}  // namespace

void bench_virtual(const Options& options, Report& report) {
  constexpr std::uint32_t kNodes[] = {3, 16, 64};
  for (const std::uint32_t nodes : kNodes) {
    for (const std::uint32_t vms : {0u, 100u}) run_case({nodes, vms, Load::kIdle}, options, report);
    run_case({nodes, 100, Load::kMigrations}, options, report);
    run_case({nodes, 0, Load::kChaos}, options, report);
  }
  if (options.is_short) return;
  // Most of their time goes by until all VMs have started.
  for (const std::uint32_t nodes : kNodes) run_case({nodes, 8'000, Load::kIdle}, options, report);
}

void bench_large_virtual(const Options& options, Report& report) {
  run_case({kMostNodesOfRing, kMost, Load::kIdle}, options, report);
}

}  // namespace failsim::bench
