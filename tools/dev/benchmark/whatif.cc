// Measures how long `failsim whatif` takes, and whether a cluster behaves as it predicts: the
// benchmarks whatif, played and foretold.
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

}  // namespace

void bench_whatif(const Options& options, Report& report) {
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
  const RandomClusterFile middle(options.seed, kMiddle);
  const std::optional<double> peer = pacemaker_loss_ms(kMiddle.nodes, kMiddle.vms, report);
  report.add(name_of(kMiddle) + ", one node", "cpu",
             middle.ask({"--lose", "HV1"}).cpu_seconds * 1000, "ms",
             peer ? std::optional(Peer{"crm_simulate", *peer}) : std::nullopt);
  report.add(name_of(kMiddle) + ", every node", "cpu",
             middle.ask({"--only", "node"}).cpu_seconds * 1000, "ms");
  report.add(name_of(kMiddle) + ", all cases and advice", "cpu", middle.ask({}).cpu_seconds, "s");
  report.add(name_of(kLargest) + ", all cases and advice", "cpu", largest.ask({}).cpu_seconds, "s");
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
