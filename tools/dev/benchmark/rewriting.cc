// Measures the bytes sent to migrate a VM of 512 MiB that rewrites half its memory at link speed.
#include <thread>

#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kRewritingRuns = 5;
constexpr double kMemoryBytes = 512.0 * 1024 * 1024;
constexpr double kWantedOfMemory = 1.25;
constexpr std::chrono::seconds kAtWork{2};  // before it is migrated
// Half of the memory takes longer than the downtime limit.
constexpr char kRate[] = "512MiB/s";

// Each run has a new VM: a target that has had the VM before keeps its pages.
void measure(const TestCluster& cluster, const std::string& pattern, std::uint32_t runs,
             Report& report) {
  const std::string of = "512 MiB, " + pattern;
  std::vector<double> sent;
  std::vector<double> downtime_ms;
  for (std::uint32_t run = 0; run < runs; ++run) {
    cluster.verb({"vm", "create", pattern, "--memory", "512MiB", "--owner", "node-1",
                  "--working-set", "256MiB", "--dirty-rate", kRate, "--pattern", pattern,
                  "--start"});
    std::this_thread::sleep_for(kAtWork);
    const json::object migration =
        cluster.verb({"migrate", pattern, "--to", "node-2", "--bandwidth", kRate}).as_object();
    report.expect(cli::flag_in(migration, "digest_match"), of + ": every page has arrived");
    sent.push_back(static_cast<double>(cli::number_in(migration, "bytes_sent")) / kMemoryBytes);
    downtime_ms.push_back(static_cast<double>(cli::number_in(migration, "downtime_ms")));
    cluster.verb({"vm", "turn-off", pattern});
    cluster.verb({"vm", "delete", pattern});
  }
  report.add(of, "sent", sent, "of its memory", Peer{"wanted", kWantedOfMemory});
  report.add(of, "downtime", downtime_ms, "ms");
  report.expect(median(sent) <= kWantedOfMemory, of + ": 1.25 times its memory is sent at most");
}

}  // namespace

void bench_rewriting(const Options& options, Report& report) {
  const TestCluster cluster;
  for (const char* pattern : {"uniform", "sequential"}) {
    measure(cluster, pattern, options.count.value_or(kRewritingRuns), report);
  }
}

}  // namespace failsim::bench
