#include "tools/analysis/whatif/cases.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/property/value_words.h"
#include "cluster/raft/voters.h"
#include "cluster/request/words.h"
#include "cluster/state/functional_level.h"
#include "cluster/state/volumes.h"
#include "cluster/state/votes.h"

namespace failsim::whatif {
namespace {

constexpr std::uint32_t kLevelOfVolumes = 7;  // Older clusters cannot take a volume offline.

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

// Without a network for heartbeats each node is alone, and goes on if it is a quorum by itself.
void lose_networks(const ClusterState& state, const Names& names,
                   const std::vector<std::string>& lost, Case& one) {
  for (NetworkId id = 1; id <= names.networks.size(); ++id) {
    const bool is_left = std::ranges::count(lost, names.networks[id - 1]) == 0;
    if (is_left && state.layout().carries_heartbeats(id)) return;
  }
  std::vector<NodeId> nodes = nodes_up(state, names);
  std::erase_if(nodes, [voters = voters_of(state)](NodeId node) {
    return raft::is_quorum(voters, [node](NodeId voter) { return voter == node; });
  });
  add_nodes(one, nodes);
  one.lacks_witness = one.lacks_witness || !nodes.empty();
}

// Returns the case in which one object is lost.
Result<Case> loss_of(const ClusterState& state, const Names& names, const std::string& typed,
                     const std::vector<CaseKind>& kinds) {
  std::vector<Case> all;
  for (const CaseKind kind : kinds) {
    for (Case& one : cases_of(state, names, kind)) all.push_back(std::move(one));
  }
  std::vector<std::string_view> known;
  for (const Case& one : all) {
    const std::string own = folded(one.of.front());
    if (folded(typed) == own || folded(typed) == std::string(name(one.kind)) + "/" + own)
      return one;
    known.emplace_back(one.of.front());
  }
  if (const Result<NodeId> node = names.node_called(typed)) {
    if (state.node(node.value())->state() == pb::NODE_UP) {
      return loss_of(state, names, names.nodes.at(node.value()), kinds);
    }
  }
  if (folded(typed) == "witness") return Error{Code::kNotFound, "The cluster has no witness.", ""};
  return Error{Code::kNotFound,
               std::string(kinds.size() == 1 ? "No node" : "No node, site, network or volume") +
                   " that is Up is called \"" + shortened(typed) + "\".",
               did_you_mean(typed, known, "There are " + list_of(known) + ".")};
}

Result<std::vector<Case>> losses_of(const ClusterState& state, const Names& names,
                                    const std::vector<std::string>& lost) {
  const std::vector kinds = {CaseKind::kNode, CaseKind::kSite, CaseKind::kNetwork,
                             CaseKind::kWitness, CaseKind::kVolume};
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
  constexpr std::string_view kNames[] = {"node",    "pair",   "site",       "network", "drain",
                                         "witness", "volume", "drain-loss", "set"};
  return kNames[static_cast<std::size_t>(kind)];
}

std::vector<Case> cases_of(const ClusterState& state, const Names& names, CaseKind kind) {
  const std::vector<NodeId> up = nodes_up(state, names);
  std::vector<Case> cases;
  if (kind == CaseKind::kNetwork) {
    for (const std::string& network : names.networks) {
      lose_networks(state, names, {network}, cases.emplace_back(Case{kind, {network}}));
    }
  } else if (kind == CaseKind::kSite) {
    for (SiteId site = 1; state.layout().sites > 1 && site <= state.layout().sites; ++site) {
      cases.push_back({kind, {names.sites[site - 1]}, up});
      std::erase_if(cases.back().nodes,
                    [&](NodeId node) { return state.layout().site_of(node) != site; });
    }
  } else if (kind == CaseKind::kWitness && state.cluster().witness() != kNoNode) {
    cases.push_back({.kind = kind, .of = {"witness"}, .lacks_witness = true});
  } else if (kind == CaseKind::kVolume && functional_level(state) >= kLevelOfVolumes) {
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
  std::vector<std::string> networks;
  for (const Case& loss : losses.value()) {
    all.of.push_back(loss.of.front());
    add_nodes(all, loss.nodes);
    all.lacks_witness = all.lacks_witness || loss.lacks_witness;
    all.volumes.insert(all.volumes.end(), loss.volumes.begin(), loss.volumes.end());
    if (loss.kind == CaseKind::kNetwork) networks.push_back(loss.of.front());
  }
  if (!networks.empty()) lose_networks(state, names, networks, all);
  const bool is_pair = all.of.size() == 2 && losses.value().back().kind == CaseKind::kNode;
  if (drained.empty() && is_pair) all.kind = CaseKind::kPair;
  return all;
}

}  // namespace failsim::whatif
