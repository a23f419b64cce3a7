// Compares `up --import` with the start of as many empty nodes.
#include <string>
#include <vector>

#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/process_figures.h"
#include "tools/dev/benchmark/random_cluster_file.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kRuns = 3;
constexpr double kMebibyteAsDouble = 1 << 20;

struct Case {
  std::uint32_t nodes = 0;
  std::uint32_t vms = 0;
};

// Each vector has a value for each run. All but `seconds` are averages or sums over the nodes.
struct Starts {
  std::vector<double> seconds;
  std::vector<double> cpu_seconds;
  std::vector<double> memory_mib;
  std::vector<double> disk_mib;

  void add(const TestCluster& cluster) {
    seconds.push_back(cluster.up_seconds());
    cpu_seconds.push_back(cluster.cpu_seconds());
    const std::vector<std::string> nodes = cluster.nodes();
    double memory_bytes = 0;
    for (const std::string& node : nodes) {
      memory_bytes += static_cast<double>(proportional_bytes(cluster.process_of(node).pid));
    }
    const auto count = static_cast<double>(nodes.size());
    memory_mib.push_back(memory_bytes / count / kMebibyteAsDouble);
    // Unlike the size of a file, `du` includes the space that is preallocated for it.
    const CommandResult du = run_command({"du", "-s", "-B1", cluster.directory().path().string()});
    disk_mib.push_back(std::stod(du.output) / count / kMebibyteAsDouble);
  }
};

void measure(const Case& one, const Options& options, Report& report) {
  const whatif::RandomClusterShape shape{.nodes = one.nodes, .vms = one.vms, .percent_in_use = 80};
  const RandomClusterFile file(options.seed, shape);
  // These override the file's settings, so that both clusters send the same heartbeats.
  const std::vector<std::string> heartbeats = {"--set", "SameSubnetDelay=1000", "--set",
                                               "SameSubnetThreshold=20"};
  std::vector<std::string> import = heartbeats;
  import.insert(import.end(), {"--import", file.path()});
  Starts empty;
  Starts imported;
  for (std::uint32_t run = 0; run < options.count.value_or(kRuns); ++run) {
    empty.add(TestCluster(one.nodes, heartbeats, Beats::kDefault));
    imported.add(TestCluster(kAsImported, import, Beats::kDefault));
  }
  const auto add = [&](const char* metric, std::vector<double> Starts::*runs, const char* unit) {
    report.add(name_of(shape), metric, imported.*runs, unit, peer_of("empty nodes", empty.*runs));
  };
  add("up", &Starts::seconds, "s");
  add("cpu_of_nodes", &Starts::cpu_seconds, "s");
  add("memory_per_node", &Starts::memory_mib, "MiB");
  add("disk_per_node", &Starts::disk_mib, "MiB");
  report.expect(median(imported.seconds) <= 3 * median(empty.seconds),
                name_of(shape) + ": the import takes at most 3 times the start of empty nodes");
  report.expect(median(empty.disk_mib) * kMebibyteAsDouble <= 8e6,
                "an empty node needs at most 8 MB of disk");
}

}  // namespace

void bench_import(const Options& options, Report& report) {
  for (const Case& one : {Case{16, 300}, Case{16, 3'000}}) measure(one, options, report);
  if (!options.is_short) measure({64, 8'000}, options, report);
}

}  // namespace failsim::bench
