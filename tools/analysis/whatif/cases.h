// The cases that `failsim whatif` analyzes: what is lost, and which node is drained.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"
#include "tools/backend/cluster_file/names.h"

namespace failsim::whatif {

enum class CaseKind : std::uint8_t {
  kNode,
  kPair,
  kSite,
  kNetwork,
  kDrain,  // A node is drained and then stopped.
  kWitness,
  kVolume,
  kInterface,  // One node loses its connection to one network.
  kSwitch,     // One node loses a virtual switch. A named case may be about all nodes.
  kDrainLoss,  // Something is lost while a node is drained.
  kSet,        // any other combination, which exists only if it is named
};
// These are analyzed unless others are asked for.
inline constexpr CaseKind kCaseKinds[] = {CaseKind::kNode, CaseKind::kPair, CaseKind::kSite,
                                          CaseKind::kNetwork, CaseKind::kDrain};
// The single failures that a cluster can be configured to survive. No VM survives its volume.
inline constexpr CaseKind kSingleFailures[] = {CaseKind::kNode, CaseKind::kSite, CaseKind::kNetwork,
                                               CaseKind::kWitness};
// In each case of these kinds, one object is lost.
inline constexpr CaseKind kSingleLosses[] = {
    CaseKind::kNode,   CaseKind::kSite,      CaseKind::kNetwork, CaseKind::kWitness,
    CaseKind::kVolume, CaseKind::kInterface, CaseKind::kSwitch};
std::vector<CaseKind> all_case_kinds();
// "node", "pair" and so on.
std::string_view name(CaseKind kind);
// Returns true if a cluster has too many cases of this kind to list them all.
inline bool is_numerous(CaseKind kind) {
  return kind == CaseKind::kPair || kind == CaseKind::kDrainLoss;
}

struct Case {
  CaseKind kind = CaseKind::kNode;
  std::vector<std::string> of = {};  // the names of the drained node and of what is lost
  std::vector<NodeId> nodes = {};    // those that are lost, or stopped after their drain
  NodeId drained = kNoNode;
  bool lacks_witness = false;
  std::vector<std::string> volumes = {};
  std::map<NetworkId, NodeSet> interfaces = {};
  std::set<std::pair<NodeId, std::string>> switches = {};

  // Returns true for the same question, even if it is about a cluster with other nodes.
  bool is_like(const Case& other) const { return kind == other.kind && of == other.of; }
  bool removes(NodeId node) const {
    return node == drained || std::ranges::count(nodes, node) != 0;
  }
};

// Returns the cases of this kind among the nodes that are Up. A single-site cluster has no site
// case.
std::vector<Case> cases_of(const ClusterState& state, const Names& names, CaseKind kind);
std::vector<Case> cases_of(const ClusterState& state, const Names& names,
                           std::span<const CaseKind> kinds);

// Returns the case in which the node `drained`, if not empty, is drained and all of `lost` is lost.
// Those are the names of nodes, sites, networks, volumes, switches and the witness's disk,
// "witness", "NODE/NETWORK" or "NODE/SWITCH". A prefix such as "volume/" tells objects of the same
// name apart. The error for an unknown name is kNotFound.
Result<Case> named_case(const ClusterState& state, const Names& names,
                        const std::vector<std::string>& lost, const std::string& drained);

pb::Request drain_request(NodeId node);
// Returns the request that takes a switch from a node, and leaves the adapters of VMs as they are.
pb::Request switch_removal(const ClusterState& state, NodeId node, const std::string& lost);

}  // namespace failsim::whatif
