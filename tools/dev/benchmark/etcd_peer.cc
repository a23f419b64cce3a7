#include "tools/dev/benchmark/etcd_peer.h"

#include <csignal>
#include <fstream>
#include <utility>

#include "tools/base/errors.h"
#include "tools/dev/benchmark/command.h"
#include "tools/dev/benchmark/process_figures.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

using namespace std::string_view_literals;

constexpr int kMembers = 3;
constexpr int kClientPort = 23790;
constexpr int kPeerPort = 23800;
// A frame of gRPC with a PutRequest: a key, and a value as long as those that we are sent.
constexpr std::string_view kPut =
    "\0\0\0\0\x1b\x0a\x07written\x12\x10"
    "0123456789abcdef"sv;

std::string url_of(int member, int port) {
  return "http://127.92.0." + std::to_string(member) + ":" + std::to_string(port);
}

std::vector<pid_t> start_members(const cli::fs::path& directory) {
  cli::make_directories(directory);
  std::string all;
  for (int member = 1; member <= kMembers; ++member) {
    all += (member == 1 ? "" : ",") + std::to_string(member) + "=" + url_of(member, kPeerPort);
  }
  std::vector<pid_t> members;
  for (int member = 1; member <= kMembers; ++member) {
    const std::string name = std::to_string(member);
    const std::string clients = url_of(member, kClientPort);
    const std::string peers = url_of(member, kPeerPort);
    members.push_back(start_command(
        {"etcd", "--name", name, "--data-dir", directory / name, "--listen-client-urls", clients,
         "--advertise-client-urls", clients, "--listen-peer-urls", peers,
         "--initial-advertise-peer-urls", peers, "--initial-cluster", all}));
  }
  return members;
}

// 0 if the member does not tell it.
double metric_of(int member, const std::string& name) {
  const std::string metrics =
      run_command({"curl", "--silent", "--noproxy", "*", url_of(member, kClientPort) + "/metrics"})
          .output;
  const std::size_t line = metrics.find("\n" + name + " ");
  return line == std::string::npos ? 0 : std::stod(metrics.substr(line + name.size() + 2));
}

int leader_of_etcd() {
  int leader = 0;
  const auto is_elected = [&leader] {
    leader = leader % kMembers + 1;
    return metric_of(leader, "etcd_server_is_leader") > 0;
  };
  if (!wait_until(is_elected, std::chrono::seconds(30))) {
    cli::fail(Code::kNotReady, "etcd elected no leader.", "See that its addresses are free.");
  }
  return leader;
}

}  // namespace

bool EtcdPeer::is_there() {
  return is_installed("etcd") && is_installed("h2load") && is_installed("curl");
}

EtcdPeer::EtcdPeer(cli::fs::path directory)
    : directory_(std::move(directory)),
      members_(start_members(directory_)),
      undo_([this] { end(); }) {}

EtcdPeer::~EtcdPeer() {
  end();
}

void EtcdPeer::end() const {
  for (const pid_t member : members_) ::kill(member, SIGKILL);
  for (const pid_t member : members_) wait_for_command(member);
}

LoadResult EtcdPeer::write(std::uint32_t writers, std::chrono::milliseconds duration) const {
  const int leader = leader_of_etcd();
  const cli::fs::path request = directory_ / "request";
  const cli::fs::path answers = directory_ / "answers";
  cli::replace_file(request, kPut);
  cli::remove_file(answers);
  const double puts_before = metric_of(leader, "etcd_mvcc_put_total");
  const CommandResult load =
      run_command({"h2load", "--clients", std::to_string(writers), "--duration",
                   std::to_string(duration.count()) + "ms", "--data", request, "--header",
                   "content-type: application/grpc", "--header", "te: trailers", "--log-file",
                   answers, url_of(leader, kClientPort) + "/etcdserverpb.KV/Put"});
  LoadResult result;
  result.seconds = std::chrono::duration<double>(duration).count();
  std::ifstream lines(answers);
  double began_us = 0;
  int status = 0;
  double took_us = 0;
  while (lines >> began_us >> status >> took_us) {
    if (status == 200) result.latencies_ms.push_back(took_us / 1000);
  }
  // A refusal of gRPC has the status 200, too.
  const double puts = metric_of(leader, "etcd_mvcc_put_total") - puts_before;
  if (result.latencies_ms.empty() || puts < static_cast<double>(result.latencies_ms.size())) {
    cli::fail(Code::kOperationAborted, "etcd did not take its writes. " + load.errors, "");
  }
  return result;
}

double EtcdPeer::cpu_seconds() const {
  double sum = 0;
  for (const pid_t member : members_) sum += bench::cpu_seconds(member);
  return sum;
}

}  // namespace failsim::bench
