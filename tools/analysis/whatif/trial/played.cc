#include "tools/analysis/whatif/trial/played.h"

#include <algorithm>
#include <stdexcept>

#include "cluster/state/volumes.h"
#include "tools/backend/cluster_file/dry_run.h"

namespace failsim::whatif {
namespace {

constexpr Duration kPatience = kHour;            // of a drain, whose VMs have real sizes
constexpr Duration kRestsWithin = 20 * kSecond;  // when no task is open
constexpr Duration kGlance = 50 * kMillisecond;
constexpr std::uint64_t kAskedAtOnce = 256;

sim::WorldConfig world_of(const ClusterFile& file, std::uint64_t seed) {
  sim::WorldConfig config;
  config.seed = seed;
  config.nodes = static_cast<std::uint32_t>(file.node_memory_bytes.size());
  config.node_memory_bytes = file.node_memory_bytes.back();
  config.properties.clear();
  for (const auto& [name, value] : file.settings) {
    config.typed_properties.emplace_back(name, value);
  }
  config.check_state_every = 10'000;  // as a node does
  // What guests write is of no interest, and each write costs events.
  config.host.quantum = 60 * kSecond;
  return config;
}

}  // namespace

Places places_in(const ClusterState& state) {
  Places places;
  for (const pb::Vm* group : state.groups()) {
    if (runs(state, *group)) places[group->name()] = group->owner();
  }
  return places;
}

Places places_predicted(const ClusterState& before, const Outcome& outcome) {
  if (!outcome.has_quorum && outcome.of.kind != CaseKind::kDrain) return {};
  Places places = places_in(before);
  for (const GroupOutcome& affected : outcome.groups) {
    if (affected.kind == GroupOutcome::Kind::kDown) {
      places.erase(affected.group);
    } else if (affected.kind != GroupOutcome::Kind::kStaysOff) {
      places[affected.group] = affected.to;
    }
  }
  return places;
}

std::string first_misprediction(const Places& foretold, const Places& found) {
  const auto [one, other] =
      std::mismatch(foretold.begin(), foretold.end(), found.begin(), found.end());
  if (one == foretold.end() && other == found.end()) return "";
  const bool is_first = other == found.end() || (one != foretold.end() && *one < *other);
  const std::string& group = (is_first ? one : other)->first;
  const auto place = [&group](const Places& places) {
    return places.contains(group) ? "on " + node_name(places.at(group)) : "down";
  };
  return group + " is " + place(found) + ", and not " + place(foretold);
}

SimulatedCluster::SimulatedCluster(const ClusterFile& file, std::uint64_t seed)
    : world_(world_of(file, seed)) {
  world_.start_all();
  come_to_rest(2 * kSecond);
  // The simulation does not start from the file's bootstrap, so requests give it the same layout.
  if (!file.chosen_sites.empty()) throw std::runtime_error("A trial cannot choose a node's site.");
  for (NodeId id = 1; id <= file.node_memory_bytes.size(); ++id) {
    if (file.names.nodes.contains(id)) continue;
    pb::Request request;
    request.mutable_evict_node()->set_node(id);
    ask(request);
    come_to_rest(kGlance);
  }
  if (!file.first_volume.empty()) {
    pb::Request request;
    request.mutable_rename_volume()->set_volume(std::string(kFirstVolume));
    request.mutable_rename_volume()->set_to(file.first_volume);
    ask(request);
  }
  for (const SetupStep& step : file.steps) {
    if (step.waits) come_to_rest(kGlance);
    ask(step.request);
  }
  come_to_rest(kSecond);
}

SimulatedCluster::Played SimulatedCluster::play(const Case& one) {
  const Time begin = world_.now();
  const Duration lease = state().lease_length();
  if (one.kind == CaseKind::kDrain) {
    ask(drain_request(one.nodes.front()));
  } else {
    for (const NodeId node : one.nodes) world_.power_off(node);
  }
  const auto is_running = [this](NodeId node) { return world_.is_running(node); };
  if (std::none_of(world_.nodes().begin(), world_.nodes().end(), is_running)) return {};
  // A new leader waits for a whole lease, too.
  const Time end = come_to_rest(2 * lease + 2 * kSecond);
  if (!world_.checker().violations().empty()) throw std::runtime_error("An invariant is violated.");
  const auto has_quorum = [this](NodeId node) { return world_.has_quorum(node); };
  if (std::none_of(world_.nodes().begin(), world_.nodes().end(), has_quorum)) return {};
  return {places_in(state()), end - begin};
}

void SimulatedCluster::ask(pb::Request request) {
  const auto may_ask = [this] {
    return asked_ - answered_ < kAskedAtOnce && world_.leader(sim::World::Leads::kReady) != kNoNode;
  };
  if (!world_.run_until(may_ask, kPatience)) throw std::runtime_error("No leader answers.");
  ++asked_;
  request.set_client("trial-" + std::to_string(asked_));
  request.set_sequence(1);
  world_.ask(world_.leader(sim::World::Leads::kReady), request, [this](const pb::Reply& reply) {
    if (reply.code() != 0) throw std::runtime_error(reply.message());
    ++answered_;
  });
}

Time SimulatedCluster::come_to_rest(Duration quiet) {
  const Time limit = world_.now() + kPatience;
  Time changed_at = world_.now();
  Time busy_at = world_.now();
  std::uint64_t last_event = state().cluster().last_event();
  const auto is_busy = [this] {
    const auto& tasks = state().tasks();
    return answered_ < asked_ || std::any_of(tasks.begin(), tasks.end(), [](const auto& task) {
             return !task.second->complete();
           });
  };
  while (world_.now() < changed_at + quiet || is_busy()) {
    if (is_busy()) busy_at = world_.now();
    if (world_.now() > std::min(limit, busy_at + quiet + kRestsWithin))
      throw std::runtime_error("The cluster does not come to rest.");
    world_.run_for(kGlance);
    world_.follow_members(state());
    const std::uint64_t newest = state().cluster().last_event();
    if (std::exchange(last_event, newest) != newest) changed_at = world_.now();
  }
  return changed_at;
}

}  // namespace failsim::whatif
