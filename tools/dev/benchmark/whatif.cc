// Measures how long `failsim whatif` takes, and whether a cluster behaves as it predicts: the
// benchmarks whatif, played and foretold.
#include <cstdlib>
#include <deque>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include "cluster/base/random.h"
#include "cluster/request/typed.h"
#include "tools/analysis/whatif/phrases.h"
#include "tools/analysis/whatif/trial/drawn_cluster.h"
#include "tools/analysis/whatif/trial/played.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/command.h"
#include "tools/dev/benchmark/forked_work.h"
#include "tools/dev/benchmark/pacemaker_peer.h"
#include "tools/dev/benchmark/random_cluster_file.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

using whatif::CaseKind;

constexpr whatif::RandomClusterShape kLargest{
    .nodes = 64, .vms = 8000, .percent_in_use = 80, .sites = 2};
constexpr whatif::RandomClusterShape kMiddle{
    .nodes = 16, .vms = 500, .percent_in_use = 80, .sites = 2};

bool goes_as_foretold(whatif::SimulatedCluster& cluster, const whatif::Places& foretold,
                      const whatif::Outcome& outcome, const Report& report) {
  std::string surprise;
  try {
    surprise = whatif::first_misprediction(foretold, cluster.play(outcome.of).places);
  } catch (const std::runtime_error& error) {
    surprise = error.what();
  }
  if (!surprise.empty()) report.say(title_of(outcome.of) + ": " + surprise);
  return surprise.empty();
}

void play_sample(const whatif::RandomClusterShape& shape, std::uint32_t count, std::uint64_t seed,
                 Report& report) {
  const whatif::ClusterFile file = RandomClusterFile(seed, shape).read();
  Random random(seed);
  std::vector<whatif::Case> cases = cases_of(file.state, file.names, CaseKind::kNode);
  for (const whatif::Case& pair : cases_of(file.state, file.names, CaseKind::kPair)) {
    cases.push_back(pair);
  }
  std::vector<whatif::Case> sample;
  while (sample.size() < count && !cases.empty()) {
    std::swap(cases[random.below(cases.size())], cases.back());
    sample.push_back(cases.back());
    cases.pop_back();
  }
  const whatif::Prediction prediction = look_ahead(file.state, file.names, sample);
  whatif::SimulatedCluster cluster(file, seed);
  std::size_t played = 0;
  std::size_t alike = 0;
  // Each in a child, so that the cluster is set up once for all cases.
  std::deque<ForkedWork<bool>> children;
  const auto await_oldest = [&] {
    if (children.front().take("A case")) ++alike;
    children.pop_front();
    if (++played % 10 == 0) report.say(name_of(shape) + ": " + std::to_string(played) + " played");
  };
  for (const whatif::Outcome& outcome : prediction.outcomes) {
    children.emplace_back([&] {
      return goes_as_foretold(cluster, places_predicted(file.state, outcome), outcome, report);
    });
    if (children.size() >= std::thread::hardware_concurrency()) await_oldest();
  }
  while (!children.empty()) await_oldest();
  report.add(name_of(shape), "as_foretold", static_cast<double>(alike), "cases",
             Peer{"played", static_cast<double>(sample.size())});
  report.expect(alike == sample.size(), name_of(shape) + ": every VM is where it was foretold");
}

// When nothing has changed for a while; none without a quorum.
whatif::Places places_at_rest(const TestCluster& cluster, const std::string& lost) {
  using Clock = std::chrono::steady_clock;
  cli::Client client = cluster.new_client();
  whatif::Places places;
  Clock::time_point changed_at = Clock::now();
  const auto is_at_rest = [&] {
    const json::object view = cli::cluster_view(client);
    if (!cli::flag_in(view, "quorum")) places.clear();
    if (!cli::flag_in(view, "quorum")) return Clock::now() > changed_at + std::chrono::seconds(3);
    const VerbResult groups = cluster.try_verb({"group", "list"});
    if (groups.exit != 0) return false;
    whatif::Places found;
    for (const json::value& group : groups.answer.as_array()) {
      const std::string owner = cli::text_in(group.as_object(), "owner_node");
      if (owner == lost || cli::enum_name_in(group.as_object(), "state") != "Online") continue;
      found[cli::text_in(group.as_object(), "name")] = request::node_named(owner);
    }
    if (std::exchange(places, found) != found) changed_at = Clock::now();
    return Clock::now() > changed_at + std::chrono::seconds(2);
  };
  if (!wait_until(is_at_rest, std::chrono::minutes(1))) {
    throw std::runtime_error("The cluster does not come to rest.");
  }
  return places;
}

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

// The two programs take turns, so that a drift of the machine affects both.
void measure_overview(const std::string& cluster, const RandomClusterFile& file,
                      std::uint32_t rounds, Report& report) {
  const char* const folder = std::getenv("FAILSIM_RELEASED");
  std::vector<double> ours;
  std::vector<double> released;
  std::vector<double> cpu;
  std::vector<double> released_cpu;
  for (std::uint32_t round = 0; round < rounds; ++round) {
    const CommandResult result = file.ask({});
    ours.push_back(result.seconds);
    cpu.push_back(result.cpu_seconds);
    if (folder == nullptr) continue;
    const CommandResult old = file.ask({}, std::string(folder) + "/failsim");
    released.push_back(old.seconds);
    released_cpu.push_back(old.cpu_seconds);
  }
  const auto peer = [](const std::vector<double>& runs) {
    return runs.empty() ? std::nullopt : std::optional(peer_of("990375aa", runs));
  };
  const std::string of = cluster + ", all cases and advice";
  report.add(of, "time", ours, "s", peer(released));
  report.add(of, "cpu", cpu, "s", peer(released_cpu));
  if (folder == nullptr)
    return report.say(of + ": not compared, because FAILSIM_RELEASED is not set");
  report.expect(median(ours) <= 1.25 * median(released),
                of + " take at most 1.25 times as long as in the release");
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

void bench_played(const Options& options, Report& report) {
  constexpr std::uint32_t kSample = 100;
  const std::uint32_t count = options.count.value_or(kSample);
  if (!options.is_short) play_sample(kLargest, count, options.seed, report);
  play_sample(kMiddle, count, options.seed, report);
}

void bench_foretold(const Options& options, Report& report) {
  const std::uint32_t count = options.count.value_or(50);
  std::map<whatif::Verdict, double> verdicts;
  std::uint32_t alike = 0;
  for (std::uint64_t seed = options.seed; seed < options.seed + count; ++seed) {
    whatif::RandomClusterShape shape = whatif::small_shape(seed);
    shape.has_equal_nodes = false;
    const RandomClusterFile drawn(seed, shape);
    const whatif::ClusterFile file = drawn.read();
    const whatif::Case one = cases_of(file.state, file.names, CaseKind::kNode)[seed % shape.nodes];
    const whatif::Outcome outcome = look_ahead(file.state, file.names, {one}).outcomes.front();
    ++verdicts[verdict_of(outcome)];
    const TestCluster cluster(kAsImported, {"--import", drawn.path()});
    const std::string lost = node_name(one.nodes.front());
    cluster.kill_node(lost);
    const std::string surprise = whatif::first_misprediction(places_predicted(file.state, outcome),
                                                             places_at_rest(cluster, lost));
    if (surprise.empty()) ++alike;
    report.expect(surprise.empty(), "seed " + std::to_string(seed) + ": " + surprise);
  }
  report.add("one node is killed", "as_foretold", alike, "clusters",
             Peer{"drawn", static_cast<double>(count)});
  for (const auto& [verdict, times] : verdicts) {
    report.add("one node is killed", std::string(name(verdict)), times, "clusters");
  }
}

}  // namespace failsim::bench
