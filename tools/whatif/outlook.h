// Computes what happens to a cluster in each what-if case: a node, two nodes, a site or a network
// fails, or a node is drained and then stopped. Each case starts from the current state.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/state/cluster_state.h"
#include "tools/whatif/names.h"
#include "tools/whatif/rehearsal.h"

namespace failsim::whatif {

enum class CaseKind : std::uint8_t { kNode, kPair, kSite, kNetwork, kDrain };
inline constexpr CaseKind kCaseKinds[] = {CaseKind::kNode, CaseKind::kPair, CaseKind::kSite,
                                          CaseKind::kNetwork, CaseKind::kDrain};
// "node", "pair" and so on.
std::string_view name(CaseKind kind);

struct Case {
  CaseKind kind = CaseKind::kNode;
  std::vector<std::string> of;  // the names of what is lost or drained
  std::vector<NodeId> nodes;    // that the cluster has to do without
};

// Returns the cases of this kind among the nodes that are Up. A single-site cluster has no site
// case.
std::vector<Case> cases_of(const ClusterState& state, const Names& names, CaseKind kind);

// The result for one group that the case affects.
struct Fate {
  enum class Kind : std::uint8_t {
    kRestarts,  // its node is lost, or it made room for another: it starts anew
    kMoves,     // as its DefaultMoveType says
    kStaysOff,  // as it was, on another node
    kDown,      // it ran, and does not any more
    kStuck,     // on the node that is drained
  };
  Kind kind = Kind::kRestarts;
  std::string group;
  NodeId from = kNoNode;
  NodeId to = kNoNode;
  Duration after = 0;  // until it runs there
  // `rule` is the property, or "memory", that keeps the group from running; for a running group,
  // the preference that is violated. `reason` explains it in words.
  std::string rule;
  std::string reason;

  bool operator==(const Fate&) const = default;
};

struct Outcome {
  Case of;
  std::size_t votes = 0;  // before
  std::size_t votes_left = 0;
  bool has_quorum = false;
  std::size_t ran = 0;      // groups, before
  std::vector<Fate> fates;  // by name; none where the quorum is lost at once, and all stands still
  std::uint64_t spare_bytes = 0;    // of the nodes that take VMs
  std::uint64_t lacking_bytes = 0;  // of the VMs that found no room
  Duration recovery = 0;            // until the last of those runs that will

  std::size_t count(Fate::Kind kind) const;
  // Groups that ran and do not.
  std::size_t down() const { return has_quorum ? count(Fate::Kind::kDown) : ran; }
};

struct Outlook {
  ClusterState state;  // when what was under way has ended
  Names names;
  std::vector<Outcome> outcomes;  // in the order of the cases
};

// Evaluates the cases in parallel on all processors.
Outlook look_ahead(const ClusterState& state, const Names& names, const std::vector<Case>& cases,
                   std::uint64_t link_bytes_per_second = kUsualLinkBytesPerSecond);

}  // namespace failsim::whatif
