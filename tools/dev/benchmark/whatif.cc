// Measures how long `failsim whatif` takes.
#include <map>
#include <string>
#include <vector>

#include "tools/analysis/whatif/prediction.h"
#include "tools/analysis/whatif/trial/drawn_cluster.h"
#include "tools/base/json.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/command.h"
#include "tools/dev/benchmark/pacemaker_peer.h"
#include "tools/dev/benchmark/random_cluster_file.h"
#include "tools/dev/benchmark/statistics.h"

namespace failsim::bench {
namespace {

using whatif::CaseKind;

constexpr whatif::RandomClusterShape kLargest{
    .nodes = 64, .vms = 8000, .percent_in_use = 80, .sites = 2};
constexpr whatif::RandomClusterShape kMiddle{
    .nodes = 16, .vms = 500, .percent_in_use = 80, .sites = 2};

constexpr char kNightCase[] = "8 nodes, 200 VMs of 16 GiB";

// One node of this cluster can be drained, but its memory does not suffice for a further loss.
std::string cluster_of_patch_night() {
  constexpr int kNodes = 8;
  constexpr int kVms = 200;
  std::string text =
      "failsim-cluster: 1\nprofile: 2022\nwitness: share\nnetworks: [LAN, Cluster]\nnodes:\n";
  for (int node = 1; node <= kNodes; ++node)
    text += "  HV" + std::to_string(node) + ": {memory: 512GiB}\n";
  text += "vms:\n";
  for (int vm = 0; vm < kVms; ++vm) {
    text += "  vm" + std::to_string(vm) + ": {memory: 16GiB, owner: HV" +
            std::to_string(1 + vm % kNodes) + "}\n";
  }
  return text;
}

void measure_patch_night(const RandomClusterFile& file, std::uint32_t rounds, Report& report) {
  constexpr double kLeastSpeed = 300;
  std::vector<double> speeds;
  double night_seconds = 0;
  for (std::uint32_t round = 0; round < rounds; ++round) {
    const CommandResult result = file.ask({"--rolling", "--output", "json"});
    night_seconds =
        cli::parse_object(result.output).value().at("rolling").at("total_ms").to_number<double>() /
        1000;
    speeds.push_back(night_seconds / result.seconds);
  }
  const std::string of = std::string(kNightCase) + ", --rolling";
  report.add(of, "night", night_seconds, "s");
  report.add(of, "speed", speeds, "times", Peer{"target", kLeastSpeed});
  report.expect(median(speeds) >= kLeastSpeed, "--rolling is 300 times faster than its night");
}

void measure_overview(const std::string& cluster, const RandomClusterFile& file,
                      std::uint32_t rounds, Report& report) {
  std::vector<double> seconds;
  std::vector<double> cpu;
  for (std::uint32_t round = 0; round < rounds; ++round) {
    const CommandResult result = file.ask({});
    seconds.push_back(result.seconds);
    cpu.push_back(result.cpu_seconds);
  }
  const std::string of = cluster + ", all cases and advice";
  report.add(of, "time", seconds, "s");
  report.add(of, "cpu", cpu, "s");
}

}  // namespace

void bench_whatif(const Options& options, Report& report) {
  const std::uint32_t rounds = options.count.value_or(5);
  const RandomClusterFile night(cluster_of_patch_night());
  const RandomClusterFile middle(options.seed, kMiddle);
  measure_patch_night(night, rounds, report);
  measure_overview(kNightCase, night, rounds, report);
  measure_overview(name_of(kMiddle), middle, rounds, report);
  if (options.is_short) return;
  const RandomClusterFile largest(options.seed, kLargest);
  const std::map<CaseKind, double> most_seconds = {{CaseKind::kNode, 10}, {CaseKind::kPair, 60}};
  for (const CaseKind kind : whatif::kCaseKinds) {
    const CommandResult result = largest.ask({"--only", std::string(name(kind))});
    const std::string of = name_of(kLargest) + ", every " + std::string(name(kind));
    const auto most = most_seconds.find(kind);
    const bool has_limit = most != most_seconds.end();
    report.add(of, "time", result.seconds, "s",
               has_limit ? std::optional(Peer{"limit", most->second}) : std::nullopt);
    report.add(of, "cpu", result.cpu_seconds, "s");
    if (has_limit) report.expect(result.seconds <= most->second, of + " is within its limit");
  }
  const std::optional<double> peer = pacemaker_loss_ms(kMiddle.nodes, kMiddle.vms, report);
  report.add(name_of(kMiddle) + ", one node", "cpu",
             middle.ask({"--lose", "HV1"}).cpu_seconds * 1000, "ms",
             peer ? std::optional(Peer{"crm_simulate", *peer}) : std::nullopt);
  report.add(name_of(kMiddle) + ", every node", "cpu",
             middle.ask({"--only", "node"}).cpu_seconds * 1000, "ms");
  measure_overview(name_of(kLargest), largest, 1, report);
}

}  // namespace failsim::bench
