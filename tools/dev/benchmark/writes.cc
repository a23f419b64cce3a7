// Property writes a second: each is replicated, and fsynced by a majority, before it is answered.
// Beside them those of etcd, if it is installed, in turns.
#include <cstdio>

#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <fcntl.h>
#include <unistd.h>

#include "cluster/request/typed.h"
#include "tools/base/errors.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/etcd_peer.h"
#include "tools/dev/benchmark/http_load.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::uint32_t kFsyncs = 200;
constexpr std::uint32_t kRuns = 3;
constexpr std::chrono::milliseconds kDuration{4000};
constexpr char kVm[] = "written";

// What one small fsynced append to a file of this disk takes, alone: the median.
double fsync_ms(const cli::fs::path& directory) {
  const cli::fs::path path = directory / "fsync";
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  if (file < 0) cli::fail_errno("Creating " + path.string() + " failed", "");
  const std::string block(256, 'x');
  std::vector<double> latencies;
  for (std::uint32_t i = 0; i < kFsyncs; ++i) {
    const auto begin = Clock::now();
    const bool written = ::write(file, block.data(), block.size()) > 0 && ::fdatasync(file) == 0;
    if (!written) cli::fail_errno("Writing " + path.string() + " failed", "");
    latencies.push_back(std::chrono::duration<double, std::milli>(Clock::now() - begin).count());
  }
  ::close(file);
  cli::fs::remove(path);
  return median(latencies);
}

// The write of a client's turn, under a request id that is never used again.
std::string put_request(const std::string& address, const std::string& token,
                        const std::string& client, std::uint64_t turn) {
  const std::string id = client + ":" + std::to_string(turn + 1);
  const std::string body = json::serialize(json::object{{"value", id}});
  return std::string("PUT /v1/property?object=group/") + kVm +
         "&name=Description HTTP/1.1\r\nHost: " + address + "\r\nAuthorization: Bearer " + token +
         "\r\nRequest-Id: " + id +
         "\r\nContent-Type: application/json\r\nContent-Length: " + std::to_string(body.size()) +
         "\r\n\r\n" + body;
}

// A value for each run.
struct Figures {
  std::vector<double> rates;
  std::vector<double> p50;
  std::vector<double> p99;
  std::vector<double> cpu_ms;  // of all nodes, for a write

  void add(const LoadResult& result, double cpu_seconds) {
    const auto count = static_cast<double>(result.latencies_ms.size());
    rates.push_back(count / result.seconds);
    p50.push_back(percentile(result.latencies_ms, 50));
    p99.push_back(percentile(result.latencies_ms, 99));
    cpu_ms.push_back(cpu_seconds * 1e3 / count);
  }
};

struct Case {
  std::string name;
  const TestCluster* cluster;
  std::uint32_t writers;
  std::vector<std::string> addresses;
  bool is_compared_with_etcd = false;
  Figures ours = {};
  Figures etcd = {};
};

std::vector<std::string> addresses_of(const TestCluster& cluster) {
  std::vector<std::string> addresses;
  for (std::uint32_t node = 1; node <= cluster.description().nodes; ++node) {
    addresses.push_back(cluster.description().node_address(node));
  }
  return addresses;
}

void run_case(Case& measured, Report& report) {
  const TestCluster& cluster = *measured.cluster;
  LoadOptions load;
  load.addresses = measured.addresses;
  load.port = cli::kApiPort;
  load.clients = measured.writers;
  load.duration = kDuration;
  load.request = [token = cluster.directory().token(), run = cli::random_hex(4)](
                     std::uint32_t client, std::uint64_t turn, const std::string& address) {
    return put_request(address, token, run + "-" + std::to_string(client), turn);
  };
  const double cpu_before = cluster.cpu_seconds();
  const LoadResult result = run_load(load);
  const double cpu = cluster.cpu_seconds() - cpu_before;
  report.expect(result.refused == 0, measured.name + ": every write is acknowledged (" +
                                         std::to_string(result.refused) +
                                         " were not, the first: " + result.first_refusal + ")");
  if (!result.latencies_ms.empty()) measured.ours.add(result, cpu);
}

void run_case(Case& measured, const EtcdPeer& etcd) {
  const double cpu_before = etcd.cpu_seconds();
  const LoadResult result = etcd.write(measured.writers, kDuration);
  measured.etcd.add(result, etcd.cpu_seconds() - cpu_before);
}

void tell(const Case& measured, Report& report) {
  if (measured.ours.rates.empty()) return;
  const bool is_compared = !measured.etcd.rates.empty();
  const auto add = [&](const char* metric, std::vector<double> Figures::*of, const char* unit) {
    report.add(measured.name, metric, measured.ours.*of, unit,
               is_compared ? std::optional(peer_of("etcd", measured.etcd.*of)) : std::nullopt);
  };
  add("rate", &Figures::rates, "writes/s");
  add("latency_p50", &Figures::p50, "ms");
  add("latency_p99", &Figures::p99, "ms");
  add("cpu_per_write", &Figures::cpu_ms, "ms");
}

}  // namespace

void bench_writes(const Options& options, Report& report) {
  const TestCluster cluster;
  const TestCluster recorded(3, {"--record-limit", "16GiB"});
  for (const TestCluster* each : {&cluster, &recorded}) {
    each->verb({"vm", "create", kVm, "--modelled"});
  }
  const std::string leader = cluster.leader();
  const std::string leader_address =
      cluster.description().node_address(request::node_named(leader));
  std::vector<Case> cases = {
      {"1 writer, at the leader", &cluster, 1, {leader_address}, true},
      {"64 writers, at the leader", &cluster, 64, {leader_address}, true},
      {"64 writers, at all nodes", &cluster, 64, addresses_of(cluster)},
      {"64 writers, at all nodes, recorded", &recorded, 64, addresses_of(recorded)}};
  std::vector<double> fsyncs;
  const bool has_etcd = EtcdPeer::is_there();
  if (!has_etcd) report.say("etcd is not installed, so the writes are not compared with its own");
  for (std::uint32_t run = 0; run < options.count.value_or(kRuns); ++run) {
    fsyncs.push_back(fsync_ms(cluster.directory().path()));
    for (Case& measured : cases) {
      run_case(measured, report);
      if (!has_etcd || !measured.is_compared_with_etcd) continue;
      // A new one each time: at rest it would take processor time from ours.
      run_case(measured, EtcdPeer(cluster.directory().path().parent_path() / cli::random_hex(4)));
    }
  }
  report.expect(cluster.leader() == leader, "the leader stays the leader");
  report.add("the disk alone, a small append", "fdatasync_p50", fsyncs, "ms");
  for (const Case& measured : cases) tell(measured, report);
}

}  // namespace failsim::bench
