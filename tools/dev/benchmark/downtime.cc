// Measures the downtime and the bytes sent when a busy VM migrates between real processes.
#include <algorithm>
#include <thread>

#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/migration_series.h"
#include "tools/dev/benchmark/statistics.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kMigrations = 20;

void measure(const TestCluster& cluster, const std::string& vm, const std::string& dirty_rate,
             const std::string& working_set, std::uint32_t count, Report& report) {
  const std::string of = "256 MiB, " + dirty_rate + " in " + working_set;
  create_dirtying_vm(cluster, vm, dirty_rate, working_set);
  const double before = cluster.cpu_seconds();
  const std::vector<Migrated> migrations = migrate_round(cluster, vm, count, report);
  const double used = cluster.cpu_seconds() - before;
  report_migrations(of, migrations, report);
  report.add(of, "cpu_per_migration", used / count, "s");
  cluster.verb({"vm", "turn-off", vm});
}

constexpr std::uint32_t kRewritingRuns = 5;
constexpr double kMemoryBytes = 512.0 * 1024 * 1024;
constexpr double kWantedOfMemory = 1.25;
constexpr std::chrono::seconds kAtWork{2};  // before it is migrated
// Half of the memory takes longer than the downtime limit.
constexpr char kRate[] = "512MiB/s";

// The VM rewrites half of its memory at the speed of the link.
void measure_rewriting(const TestCluster& cluster, const std::string& pattern, std::uint32_t runs,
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

void bench_downtime(const Options& options, Report& report) {
  const std::uint32_t count = options.count.value_or(kMigrations);
  const TestCluster cluster;
  measure(cluster, "calm", "20MiB/s", "32MiB", count, report);
  measure(cluster, "busy", "200MiB/s", "128MiB", count, report);
  for (const char* pattern : {"uniform", "sequential"}) {
    measure_rewriting(cluster, pattern, std::min(count, kRewritingRuns), report);
  }
}

}  // namespace failsim::bench
