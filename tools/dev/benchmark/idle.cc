// The processor time of ten idle minutes in the simulation, with and without running VMs.
#include <fstream>
#include <map>

#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/cleanup.h"
#include "tools/dev/benchmark/command.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kRounds = 3;

double scenario_seconds(const cli::fs::path& file, int vms, int minutes) {
  std::ofstream text(file);
  text.exceptions(std::ios::failbit | std::ios::badbit);
  text << "failsim: 2\nnodes: 8\nprofile: 2022\nnode-memory: 512GiB\n" << (vms > 0 ? "vms:\n" : "");
  for (int i = 0; i < vms; ++i) text << "  vm-" << i << ": {memory: 1GiB, modelled: true}\n";
  text << "steps:\n  - pause: " << minutes << "m\n";
  text.close();
  const CommandResult result = run_command({beside("failsim"), "scenario", "run", file.string()});
  if (result.exit != 0) cli::fail(Code::kInvalidState, result.output + result.errors, "");
  return result.cpu_seconds;
}

}  // namespace

void bench_idle(const Options& options, Report& report) {
  const cli::fs::path place = new_directory();
  const Undo undo([&place] { discard(place); });
  std::map<int, std::vector<double>> whole;
  std::map<int, std::vector<double>> idle;
  for (std::uint32_t round = 0; round < options.count.value_or(kRounds); ++round) {
    for (const int vms : {0, 200, 2'000}) {
      whole[vms].push_back(scenario_seconds(place / "idle.yaml", vms, 10));
      // The difference from a longer pause excludes the creation of the VMs.
      idle[vms].push_back((scenario_seconds(place / "idle.yaml", vms, 60) - whole[vms].back()) / 5);
    }
  }
  discard(place);
  for (const auto& [vms, factor] : {std::pair(200, 2), std::pair(2'000, 4)}) {
    const std::string of = std::to_string(vms) + " VMs";
    report.add(of, "ten_idle_minutes", idle[vms], "s", peer_of("no VMs", idle[0]));
    report.add(of, "whole_scenario", whole[vms], "s", peer_of("no VMs", whole[0]));
    report.expect(median(idle[vms]) <= factor * median(idle[0]),
                  "ten idle minutes with " + of + " cost at most " + std::to_string(factor) +
                      " times those of empty nodes");
  }
}

}  // namespace failsim::bench
