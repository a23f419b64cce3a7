// How long a cluster and a node take to start, and what a node process weighs.
#include <algorithm>
#include <chrono>
#include <csignal>
#include <thread>

#include "cluster/request/typed.h"
#include "tools/base/errors.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/command.h"
#include "tools/dev/benchmark/process_figures.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::uint32_t kRuns = 5;
constexpr std::chrono::milliseconds kLimit{10'000};

// From the start of the process, without any launcher, until its interface answers.
double node_start_ms(const TestCluster& cluster, const std::string& name) {
  const std::uint32_t node = request::node_named(name);
  cluster.verb({"node", "stop", name});
  cli::Client client = cluster.new_client();
  const auto begin = Clock::now();
  const pid_t process = start_command(
      {beside("failsim-node"), "run", "--dir", cluster.directory().node(node).string(),
       "--token-file", cluster.directory().token_file().string(), "--volume",
       cluster.description().volume_address() + ":" + std::to_string(cli::kVolumePort)});
  bool answers = false;
  while (!answers && Clock::now() - begin < kLimit) {
    answers = client.ask(node, "/v1/status", kLimit).transport == cli::Transport::kAnswered;
  }
  const double took = std::chrono::duration<double, std::milli>(Clock::now() - begin).count();
  ::kill(process, SIGTERM);
  const int exit = wait_for_command(process);
  cluster.start_node(name);
  if (answers && exit == 0) return took;
  cli::fail(Code::kTimeout,
            name + " was started and " + (answers ? "answered" : "did not answer") +
                ", and ended with status " + std::to_string(exit) + " on SIGTERM.",
            "");
}

double largest_node_mib(const TestCluster& cluster, std::uint64_t (*bytes_of)(pid_t)) {
  std::uint64_t largest = 0;
  for (const std::string& node : cluster.nodes()) {
    largest = std::max(largest, bytes_of(cluster.process_of(node).pid));
  }
  return static_cast<double>(largest) / (1 << 20);
}

void measure_largest_cluster(const Options& options, Report& report) {
  constexpr std::uint32_t kRunsOfCrowd = 3;
  constexpr std::chrono::seconds kSettling{3};
  constexpr std::chrono::seconds kAtRest{10};
  std::vector<double> up_seconds;
  std::vector<double> resident_mib;
  std::vector<double> proportional_mib;
  std::vector<double> cores;
  for (std::uint32_t run = 0; run < options.count.value_or(kRunsOfCrowd); ++run) {
    const TestCluster cluster(kLastNode, {}, Beats::kDefault);
    up_seconds.push_back(cluster.up_seconds());
    std::this_thread::sleep_for(kSettling);
    const double cpu_before = cluster.cpu_seconds();
    std::this_thread::sleep_for(kAtRest);
    cores.push_back((cluster.cpu_seconds() - cpu_before) / kAtRest.count());
    resident_mib.push_back(largest_node_mib(cluster, resident_bytes));
    proportional_mib.push_back(largest_node_mib(cluster, proportional_bytes));
  }
  constexpr double kLongestUpSeconds = 5;
  report.add("64 nodes", "up", up_seconds, "s", Peer{"wanted", kLongestUpSeconds});
  report.expect(median(up_seconds) <= kLongestUpSeconds, "64 nodes start in at most 5 s");
  report.add("64 nodes", "resident", resident_mib, "MiB");
  report.add("64 nodes", "cpu_at_rest", cores, "cores");
  report.add("64 nodes", "resident_divided", proportional_mib, "MiB");
}

}  // namespace

void bench_startup(const Options& options, Report& report) {
  std::vector<double> first_ms;
  std::vector<double> again_ms;
  std::vector<double> node_ms;
  std::vector<double> resident_mib;
  for (std::uint32_t run = 0; run < options.count.value_or(kRuns); ++run) {
    TestCluster cluster;
    first_ms.push_back(cluster.up_seconds() * 1e3);
    resident_mib.push_back(largest_node_mib(cluster, resident_bytes));
    node_ms.push_back(node_start_ms(cluster, "node-3"));
    cluster.down();
    cluster.up_again();
    again_ms.push_back(cluster.up_seconds() * 1e3);
  }
  report.add("3 nodes, a new cluster", "up", first_ms, "ms");
  report.add("3 nodes, once more", "up", again_ms, "ms");
  report.add("node process", "answers_after", node_ms, "ms");
  report.add("node process, no VM", "resident", maximum(resident_mib), "MiB");
  if (!options.is_short) measure_largest_cluster(options, report);
}

}  // namespace failsim::bench
