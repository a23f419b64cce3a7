// The processor time of ten idle minutes in the simulation, with and without running VMs.
#include <map>

#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/cleanup.h"
#include "tools/dev/benchmark/command.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kIdleRounds = 3;

std::string created_cluster(int vms) {
  std::string text = "nodes: 8\nprofile: 2022\nnode-memory: 512GiB\n";
  if (vms > 0) text += "vms:\n";
  for (int i = 0; i < vms; ++i)
    text += "  vm-" + std::to_string(i) + ": {memory: 1GiB, modelled: true}\n";
  return text;
}

std::string imported_cluster(const cli::fs::path& place, int vms) {
  std::string text = "failsim-cluster: 1\nprofile: 2022\nnodes:\n";
  for (int i = 1; i <= 8; ++i) text += "  node-" + std::to_string(i) + ": {memory: 512GiB}\n";
  text += "vms:\n";
  for (int i = 0; i < vms; ++i) {
    text += "  vm-" + std::to_string(i) + ": {memory: 1GiB, owner: node-" +
            std::to_string(1 + i % 8) + "}\n";
  }
  cli::replace_file(place / "cluster.yaml", text);
  return "import: cluster.yaml\n";
}

double scenario_seconds(const cli::fs::path& place, const std::string& cluster, int minutes) {
  const cli::fs::path file = place / "idle.yaml";
  cli::replace_file(
      file, "failsim: 2\n" + cluster + "steps:\n  - pause: " + std::to_string(minutes) + "m\n");
  const CommandResult result = run_command({beside("failsim"), "scenario", "run", file.string()});
  if (result.exit != 0) cli::fail(Code::kInvalidState, result.output + result.errors, "");
  return result.cpu_seconds;
}

}  // namespace

void bench_idle(const Options& options, Report& report) {
  const cli::fs::path place = new_directory();
  const Undo undo([&place] { discard(place); });
  std::map<int, std::vector<double>> whole;
  std::map<int, std::vector<double>> imported;
  std::map<int, std::vector<double>> idle;
  for (std::uint32_t round = 0; round < options.count.value_or(kIdleRounds); ++round) {
    for (const int vms : {0, 200, 2'000}) {
      whole[vms].push_back(scenario_seconds(place, created_cluster(vms), 10));
      imported[vms].push_back(scenario_seconds(place, imported_cluster(place, vms), 10));
      // The difference from a longer pause excludes the creation of the VMs.
      idle[vms].push_back((scenario_seconds(place, created_cluster(vms), 60) - whole[vms].back()) /
                          5);
    }
  }
  discard(place);
  for (const auto& [vms, factor] : {std::pair(200, 2), std::pair(2'000, 4)}) {
    const std::string of = std::to_string(vms) + " VMs";
    report.add(of, "ten_idle_minutes", idle[vms], "s", peer_of("no VMs", idle[0]));
    report.add(of, "whole_scenario", whole[vms], "s", peer_of("no VMs", whole[0]));
    report.add(of, "whole_imported_scenario", imported[vms], "s", peer_of("no VMs", imported[0]));
    report.expect(median(idle[vms]) <= factor * median(idle[0]),
                  "ten idle minutes with " + of + " cost at most " + std::to_string(factor) +
                      " times those of empty nodes");
  }
}

}  // namespace failsim::bench
