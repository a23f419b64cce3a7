#include "tools/analysis/whatif/cases.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/membership/connected_set.h"
#include "cluster/property/value_words.h"
#include "cluster/raft/voters.h"
#include "cluster/request/words.h"
#include "cluster/state/networks.h"
#include "cluster/state/volumes.h"
#include "cluster/state/votes.h"
#include "cluster/state/witness.h"
#include "tools/backend/cluster_file/keys.h"

namespace failsim::whatif {
namespace {

// In the order of their names, which is not that of their numbers where there are sites.
std::vector<NodeId> nodes_up(const ClusterState& state, const Names& names) {
  std::vector<NodeId> up;
  for (const auto& [id, node] : state.nodes()) {
    if (node->state() == pb::NODE_UP) up.push_back(id);
  }
  std::ranges::sort(up, is_before, [&names](NodeId id) { return names.nodes.at(id); });
  return up;
}

void add_nodes(Case& one, const std::vector<NodeId>& nodes) {
  for (const NodeId node : nodes) {
    if (std::ranges::count(one.nodes, node) == 0) one.nodes.push_back(node);
  }
}

// Adds the nodes that the lost interfaces cut off. The largest set of nodes that can exchange
// heartbeats and has quorum remains.
void add_cut_off_nodes(const ClusterState& state, std::vector<NodeId> up, Case& one) {
  std::erase_if(up, [&one](NodeId node) { return std::ranges::count(one.nodes, node) != 0; });
  std::vector<NodeSet> working;
  NodeSet attached = 0;
  for (NetworkId id = 1; id <= state.layout().networks; ++id) {
    if (!state.layout().carries_heartbeats(id)) continue;
    const NodeSet lost = one.interfaces.contains(id) ? one.interfaces.at(id) : 0;
    attached |= working.emplace_back(~(lost | agreed_network(state, id).failed()));
  }
  const BrokenLinks links(up, [&working](NodeId node) {
    NodeSet reached = bit_of(node);
    for (const NodeSet peers : working) reached |= (peers & bit_of(node)) == 0 ? 0 : peers;
    return ~reached;
  });
  if (std::ranges::all_of(up, [&links](NodeId node) { return links.apart_from(node) == 0; }))
    return;
  const std::set<NodeId> voters = voters_of(state);
  const NodeSet remains = links.largest_connected([&](NodeSet set) {
    return raft::is_quorum(voters, [&](NodeId voter) {
      return is_witness(voter) ? !one.lacks_witness && (set & attached) != 0
                               : (set & bit_of(voter)) != 0;
    });
  });
  std::erase_if(up, [remains](NodeId node) { return (remains & bit_of(node)) != 0; });
  add_nodes(one, up);
  one.lacks_witness = one.lacks_witness || (remains & attached) == 0;
}

std::vector<Case> network_cases(const ClusterState& state, const Names& names, CaseKind kind) {
  const std::vector<NodeId> up = nodes_up(state, names);
  std::vector<Case> cases;
  for (NetworkId id = 1; id <= names.networks.size(); ++id) {
    const std::string& network = names.networks[id - 1];
    if (kind == CaseKind::kNetwork) cases.push_back({kind, {network}});
    for (const NodeId node : up) {
      if (kind == CaseKind::kInterface)
        cases.push_back({kind, {names.nodes.at(node) + "/" + network}});
      cases.back().interfaces[id] |= bit_of(node);
    }
  }
  for (Case& one : cases) add_cut_off_nodes(state, up, one);
  return cases;
}

std::vector<Case> switch_cases(const ClusterState& state, const Names& names) {
  std::vector<Case> cases;
  for (const NodeId node : nodes_up(state, names)) {
    const Value all =
        state.property(ObjectKind::kNode, state.node(node)->name(), "VirtualSwitches");
    for (const std::string& one : all.texts()) {
      cases.push_back({.kind = CaseKind::kSwitch,
                       .of = {names.nodes.at(node) + "/" + one},
                       .switches = {{node, one}}});
    }
  }
  return cases;
}

// Adds a case for each switch name, in which all nodes lose that switch.
void add_whole_switches(std::vector<Case>& cases) {
  std::map<std::string, Case> by_name;
  for (const Case& one : cases) {
    for (const auto& lost : one.switches) {
      by_name.try_emplace(folded(lost.second), Case{CaseKind::kSwitch, {lost.second}})
          .first->second.switches.insert(lost);
    }
  }
  for (auto& [key, one] : by_name) cases.push_back(std::move(one));
}

// Returns the case in which one object is lost.
Result<Case> loss_of(const ClusterState& state, const Names& names, const std::string& typed,
                     const std::vector<CaseKind>& kinds) {
  std::vector<Case> all = cases_of(state, names, kinds);
  add_whole_switches(all);
  std::vector<std::string_view> known;
  for (const Case& one : all) {
    const std::string own = folded(one.of.front());
    if (folded(typed) == own || folded(typed) == std::string(name(one.kind)) + "/" + own)
      return one;
    if (own.find('/') == std::string::npos || typed.find('/') != std::string::npos)
      known.emplace_back(one.of.front());
  }
  if (const Result<NodeId> node = names.node_called(typed)) {
    if (state.node(node.value())->state() == pb::NODE_UP) {
      return loss_of(state, names, names.nodes.at(node.value()), kinds);
    }
  }
  if (const pb::Resource* disk = witness_disk(state); disk != nullptr && kinds.size() > 1) {
    const std::string own = folded(disk->name());
    if (folded(typed) == own || folded(typed) == "disk/" + own)
      return cases_of(state, names, CaseKind::kWitness).at(0);
  }
  if (folded(typed) == "witness") return Error{Code::kNotFound, "The cluster has no witness.", ""};
  return Error{
      Code::kNotFound,
      std::string(kinds.size() == 1 ? "No node"
                                    : "No node, site, network, volume, interface or switch") +
          " that is Up is called \"" + shortened(typed) + "\".",
      did_you_mean(typed, known, "There are " + list_of(known) + ".")};
}

Result<std::vector<Case>> losses_of(const ClusterState& state, const Names& names,
                                    const std::vector<std::string>& lost) {
  const std::vector kinds(std::begin(kSingleLosses), std::end(kSingleLosses));
  std::vector<Case> losses;
  for (const std::string& typed : lost) {
    const bool is_list = !loss_of(state, names, typed, kinds) && split_names(typed).size() > 1;
    for (const std::string& one : is_list ? split_names(typed) : std::vector{typed}) {
      Result<Case> loss = loss_of(state, names, one, kinds);
      if (!loss) return loss.error();
      if (std::ranges::any_of(losses, [&](const Case& c) { return c.is_like(loss.value()); })) {
        return Error{Code::kInvalidParameter, "--lose names " + shortened(one) + " twice.",
                     "Name it once."};
      }
      losses.push_back(loss.take());
    }
  }
  std::ranges::sort(losses, [](const Case& one, const Case& other) {
    return one.kind != other.kind ? one.kind < other.kind : is_before(one.of[0], other.of[0]);
  });
  return losses;
}

}  // namespace

std::vector<CaseKind> all_case_kinds() {
  std::vector<CaseKind> kinds(static_cast<std::size_t>(CaseKind::kSet) + 1);
  for (std::size_t i = 0; i < kinds.size(); ++i) kinds[i] = static_cast<CaseKind>(i);
  return kinds;
}

std::string_view name(CaseKind kind) {
  constexpr std::string_view kNames[] = {"node",   "pair",       "site",   "network",
                                         "drain",  "witness",    "volume", "interface",
                                         "switch", "drain-loss", "set"};
  return kNames[static_cast<std::size_t>(kind)];
}

std::vector<Case> cases_of(const ClusterState& state, const Names& names, CaseKind kind) {
  if (kind == CaseKind::kNetwork || kind == CaseKind::kInterface)
    return network_cases(state, names, kind);
  if (kind == CaseKind::kSwitch) return switch_cases(state, names);
  const std::vector<NodeId> up = nodes_up(state, names);
  std::vector<Case> cases;
  if (kind == CaseKind::kSite) {
    for (SiteId site = 1; state.layout().sites > 1 && site <= state.layout().sites; ++site) {
      cases.push_back({kind, {names.sites[site - 1]}, up});
      std::erase_if(cases.back().nodes,
                    [&](NodeId node) { return state.layout().site_of(node) != site; });
    }
  } else if (kind == CaseKind::kWitness && state.cluster().witness() != kNoNode) {
    cases.push_back({.kind = kind, .of = {"witness"}, .lacks_witness = true});
  } else if (kind == CaseKind::kVolume) {
    for (const std::string& volume : volume_names(state)) {
      cases.push_back({.kind = kind, .of = {volume}, .volumes = {volume}});
    }
  }
  for (auto one = up.begin(); one != up.end(); ++one) {
    const std::string& first = names.nodes.at(*one);
    if (kind == CaseKind::kNode) cases.push_back({kind, {first}, {*one}});
    if (kind == CaseKind::kDrain) cases.push_back({kind, {first}, {*one}, *one});
    for (auto other = up.begin(); other != up.end(); ++other) {
      if (kind == CaseKind::kPair && other > one) {
        cases.push_back({kind, {first, names.nodes.at(*other)}, {*one, *other}});
      } else if (kind == CaseKind::kDrainLoss && other != one) {
        cases.push_back({kind, {first, names.nodes.at(*other)}, {*other}, *one});
      }
    }
  }
  return cases;
}

std::vector<Case> cases_of(const ClusterState& state, const Names& names,
                           std::span<const CaseKind> kinds) {
  std::vector<Case> all;
  for (const CaseKind kind : kinds) {
    for (Case& one : cases_of(state, names, kind)) all.push_back(std::move(one));
  }
  return all;
}

Result<Case> named_case(const ClusterState& state, const Names& names,
                        const std::vector<std::string>& lost, const std::string& drained) {
  Case all{CaseKind::kSet};
  if (lost.empty() || !drained.empty()) {
    Result<Case> drain = loss_of(state, names, drained, {CaseKind::kDrain});
    if (!drain || lost.empty()) return drain;
    all = {CaseKind::kDrainLoss, drain.value().of, {}, drain.value().drained};
  }
  const Result<std::vector<Case>> losses = losses_of(state, names, lost);
  if (!losses) return losses.error();
  if (drained.empty() && losses.value().size() == 1) return losses.value().front();
  for (const Case& loss : losses.value()) {
    all.of.push_back(loss.of.front());
    if (loss.interfaces.empty()) add_nodes(all, loss.nodes);
    all.lacks_witness = all.lacks_witness || loss.kind == CaseKind::kWitness;
    all.volumes.insert(all.volumes.end(), loss.volumes.begin(), loss.volumes.end());
    all.switches.insert(loss.switches.begin(), loss.switches.end());
    for (const auto& [network, nodes] : loss.interfaces) all.interfaces[network] |= nodes;
  }
  if (!all.interfaces.empty()) add_cut_off_nodes(state, nodes_up(state, names), all);
  const bool is_pair = all.of.size() == 2 && losses.value().back().kind == CaseKind::kNode;
  if (drained.empty() && is_pair) all.kind = CaseKind::kPair;
  return all;
}

pb::Request drain_request(NodeId node) {
  pb::Request request;
  request.mutable_pause_node()->set_node(node);
  request.mutable_pause_node()->set_drain(true);
  return request;
}

pb::Request switch_removal(const ClusterState& state, NodeId node, const std::string& lost) {
  const PropertySpec& spec = *find(ObjectKind::kNode, "VirtualSwitches");
  const std::string& owner = state.node(node)->name();
  std::vector<std::string> others = state.property(spec.kind, owner, spec.name).texts();
  std::erase(others, lost);
  return property_request(spec, owner, Value::multi_sz(std::move(others)));
}

}  // namespace failsim::whatif
