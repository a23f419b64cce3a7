// The cases that `failsim whatif` analyzes: what is lost, and which node is drained.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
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
  kDrainLoss,  // Something is lost while a node is drained.
  kSet,        // any other combination, which exists only if it is named
};
// These are analyzed unless others are asked for.
inline constexpr CaseKind kCaseKinds[] = {CaseKind::kNode, CaseKind::kPair, CaseKind::kSite,
                                          CaseKind::kNetwork, CaseKind::kDrain};
// The single failures that a cluster can be configured to survive. No VM survives its volume.
inline constexpr CaseKind kSingleFailures[] = {CaseKind::kNode, CaseKind::kSite, CaseKind::kNetwork,
                                               CaseKind::kWitness};
std::vector<CaseKind> all_case_kinds();
// "node", "pair" and so on.
std::string_view name(CaseKind kind);

struct Case {
  CaseKind kind = CaseKind::kNode;
  std::vector<std::string> of = {};  // the names of the drained node and of what is lost
  std::vector<NodeId> nodes = {};    // those that are lost, or stopped after their drain
  NodeId drained = kNoNode;
  bool lacks_witness = false;
  std::vector<std::string> volumes = {};

  // Returns true for the same question, even if it is about a cluster with other nodes.
  bool is_like(const Case& other) const { return kind == other.kind && of == other.of; }
};

// Returns the cases of this kind among the nodes that are Up. A single-site cluster has no site
// case.
std::vector<Case> cases_of(const ClusterState& state, const Names& names, CaseKind kind);

// Returns the case in which the node `drained`, if not empty, is drained and all of `lost` is lost.
// Those are the names of nodes, sites, networks and volumes, or "witness". A prefix such as
// "volume/" tells objects of the same name apart. The error for an unknown name is kNotFound.
Result<Case> named_case(const ClusterState& state, const Names& names,
                        const std::vector<std::string>& lost, const std::string& drained);

}  // namespace failsim::whatif
