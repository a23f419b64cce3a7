// Measures the throughput of listing 64 running VMs, with wrk as the client.
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <string>
#include <thread>
#include <vector>

#include "cluster/request/typed.h"
#include "tools/base/errors.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/command.h"
#include "tools/dev/benchmark/process_figures.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kListedVms = 64;
constexpr std::uint32_t kReaders = 64;
constexpr double kWantedReads = 10'000;
constexpr double kBeatMs = kDetectionMs / 3;
constexpr double kGrowthAllowedMib = 4;

// The number behind these words of wrk's output; 0 if they are not there.
double figure_behind(const std::string& output, const std::string& words) {
  const std::size_t at = output.find(words);
  return at == std::string::npos ? 0 : std::strtod(output.c_str() + at + words.size(), nullptr);
}

// What the nodes use of a processor while nobody asks: their guests run.
double idle_share(const TestCluster& cluster) {
  constexpr int kSeconds = 2;
  const double before = cluster.cpu_seconds();
  std::this_thread::sleep_for(std::chrono::seconds(kSeconds));
  return (cluster.cpu_seconds() - before) / kSeconds;
}

class ReadLoad {
 public:
  // At a node that does not lead: each of its reads has to ask the one that does.
  ReadLoad(const TestCluster& cluster, double idle)
      : cluster_(cluster),
        idle_(idle),
        client_(cluster.new_client()),
        asked_(cluster.other_node_than(cluster.leader())) {}

  void run(std::uint32_t seconds, Report& report) {
    const std::string address = cluster_.description().node_address(request::node_named(asked_));
    const double cpu_before = cluster_.cpu_seconds();
    const double beats_before = beats_sent();
    const CommandResult wrk =
        run_command({"wrk", "-t1", "-c" + std::to_string(kReaders), "-d" + std::to_string(seconds),
                     "-H", "Authorization: Bearer " + cluster_.directory().token(),
                     "http://" + address + ":" + std::to_string(cli::kApiPort) + "/v1/vms"});
    const double rate = figure_behind(wrk.output, "Requests/sec:");
    if (wrk.exit != 0 || rate == 0) {
      cli::fail(Code::kNotFound, "wrk measured nothing: " + wrk.errors, "tools/bench installs it.");
    }
    report.expect(wrk.output.find("Non-2xx") == std::string::npos &&
                      wrk.output.find("Socket errors") == std::string::npos,
                  "every read is answered: " + wrk.output);
    rates.push_back(rate);
    const double cpu = cluster_.cpu_seconds() - cpu_before - idle_ * wrk.seconds;
    cpu_us.push_back(cpu * 1e6 / (rate * seconds));
    const auto peers = static_cast<double>(cluster_.nodes().size() - 1);
    beat_ms.push_back(wrk.seconds * 1e3 * peers / (beats_sent() - beats_before));
    memory_mib.push_back(static_cast<double>(resident_bytes(cluster_.process_of(asked_).pid)) /
                         (1 << 20));
  }

  // Of each run.
  std::vector<double> rates;
  std::vector<double> cpu_us;   // of all nodes, for a read, beyond what they use anyway
  std::vector<double> beat_ms;  // between two heartbeats of the node that is asked, on average
  std::vector<double> memory_mib;

 private:
  double beats_sent() {
    client_.prefer(request::node_named(asked_));
    const json::value node = client_.get("/v1/nodes/" + asked_);
    return static_cast<double>(
        cli::number_in(cli::object_in(node.as_object(), "transport"), "heartbeats_sent"));
  }

  const TestCluster& cluster_;
  const double idle_;
  cli::Client client_;
  const std::string asked_;
};

double changes_of_nodes(const TestCluster& cluster) {
  cli::Client client = cluster.new_client();
  const json::value events = client.get("/v1/events");
  return static_cast<double>(
      std::count_if(events.as_array().begin(), events.as_array().end(), [](const json::value& one) {
        return cli::text_in(one.as_object(), "kind") == "node-state";
      }));
}

}  // namespace

void bench_reads(const Options& options, Report& report) {
  const TestCluster cluster;
  std::vector<std::string> create = {"vm", "create", "--modelled", "--memory", "64MiB", "--start"};
  for (std::uint32_t i = 1; i <= kListedVms; ++i) create.push_back("vm-" + std::to_string(i));
  cluster.verb(create);
  const std::string leader = cluster.leader();
  const double changes_before = changes_of_nodes(cluster);

  const double idle = idle_share(cluster);
  ReadLoad load(cluster, idle);
  const std::uint32_t runs = options.count ? *options.count * 6 : 3;
  for (std::uint32_t run = 0; run < runs; ++run) load.run(options.count ? 10 : 2, report);

  const std::string of = "64 VMs, 64 readers, at a follower";
  const double changes = changes_of_nodes(cluster) - changes_before;
  report.add(of, "rate", median(load.rates), "reads/s", Peer{"wanted", kWantedReads});
  report.add(of, "rate_least", *std::min_element(load.rates.begin(), load.rates.end()), "reads/s");
  report.add(of, "cpu_per_read", median(load.cpu_us), "us");
  report.add(of, "cpu_without_reads", idle * 100, "% of a core");
  report.add(of, "memory_first", load.memory_mib.front(), "MiB");
  report.add(of, "memory_halfway", load.memory_mib[runs / 2], "MiB");
  report.add(of, "memory_last", load.memory_mib.back(), "MiB");
  report.add(of, "heartbeat_interval_worst_run", maximum(load.beat_ms), "ms", Peer{"set", kBeatMs});
  report.add(of, "node_state_changes", changes, "events");
  report.expect(median(load.rates) >= kWantedReads, "10,000 reads a second are answered");
  report.expect(maximum(load.memory_mib) - load.memory_mib.front() <= kGrowthAllowedMib,
                "the memory of the node grows by 4 MiB at most");
  report.expect(changes == 0 && cluster.leader() == leader,
                "no node changes its state, and the leader stays the leader");
}

}  // namespace failsim::bench
