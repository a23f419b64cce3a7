#include "tools/analysis/whatif/impairments.h"

#include <map>

#include "cluster/request/words.h"
#include "cluster/state/networks.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/witness.h"
#include "tools/analysis/whatif/outcomes.h"
#include "tools/check/wording.h"

namespace failsim::whatif {
namespace {

void add_impaired_networks(const ClusterState& state, const Names& names,
                           std::vector<std::string>& sentences) {
  for (NetworkId network = 1; network <= names.networks.size(); ++network) {
    std::vector<std::string_view> nodes;
    for (const auto& [id, node] : state.nodes()) {
      if (node->state() == pb::NODE_UP &&
          interface_state(state, network, id) != InterfaceState::kUp)
        nodes.emplace_back(names.nodes.at(id));
    }
    if (nodes.empty()) continue;
    sentences.push_back("The network " + names.networks[network - 1] + " does not work on " +
                        list_of(nodes) + ".");
  }
}

void add_impaired_volumes(const ClusterState& state, const Names& names,
                          std::vector<std::string>& sentences) {
  for (const auto& [name, volume] : state.volumes()) {
    const SpaceHealth health = health_of(state, *volume);
    if (volume->state() == pb::VOLUME_UNAVAILABLE) {
      sentences.push_back("The volume " + name + " is unavailable.");
    } else if (health != SpaceHealth::kHealthy) {
      sentences.push_back(
          "The volume " + name +
          (health == SpaceHealth::kRepairing ? " is being repaired: " : " is degraded: ") +
          with_own_names(missing_copies(state, *volume), names) + ".");
    }
  }
}

}  // namespace

Impairments impairments_of(const DryRun& cluster, const Names& names) {
  const ClusterState& state = cluster.state();
  Impairments found;
  for (const auto& [id, node] : state.nodes()) {
    if (node->state() != pb::NODE_UP) found.sentences.push_back(names.nodes.at(id) + " is Down.");
  }
  if (state.cluster().witness() != kNoNode &&
      (state.cluster().is_witness_missing() || is_witness_stopped(state))) {
    found.sentences.emplace_back("The witness cannot vote.");
  }
  add_impaired_networks(state, names, found.sentences);
  add_impaired_volumes(state, names, found.sentences);
  planner::Explainer explainer(state, {cluster.now() + state.cluster().passed_ns(), cluster.now()});
  std::map<std::string, std::vector<std::string>> by_reason;
  for (const pb::Vm* group : state.groups()) {
    if (is_in_service(state, *group)) {
      ++found.running_groups;
    } else if (is_wanted(state, *group) || group->left_failed()) {
      ++found.down_groups;
      GroupOutcome down{GroupOutcome::Kind::kDown, group->name(), kNoNode, kNoNode, 0, "", ""};
      explain_outcome(state, explainer, names, down);
      by_reason[down.reason].push_back(down.group);
    }
  }
  for (const auto& [reason, groups] : by_reason) {
    found.sentences.push_back((groups.size() == 1
                                   ? groups.front() + " is down: "
                                   : groups.front() + " and " +
                                         history::counted(groups.size() - 1, "other group") +
                                         " are down. For each, ") +
                              reason + ".");
  }
  return found;
}

}  // namespace failsim::whatif
