// Where a VM goes when nobody says, and why there.
//
// One rule for all: of the nodes that are Up and not paused, may own the VM, offer what it needs
// and have room for it, first those that have no VM that it is kept apart from, then those with
// one that it is kept together with, then the first of its preferred owners, then those of its
// site, then the one that carries the fewest groups, then the lowest number. Its site is its
// group's PreferredSite, else where it is now; that of a new VM is the cluster's PreferredSite.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/ids.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/host_fit.h"

namespace failsim {

// What speaks for a node and against it.
struct Candidate {
  enum class Exclusion : std::uint8_t {
    kNone,
    kNotUp,
    kPaused,
    kNotPossible,
    kUnfit,
    kKeptApart,
    kNoRoom
  };

  NodeId node = kNoNode;
  Exclusion excluded = Exclusion::kNone;
  std::string_view misfit;      // of its host, if it is unfit (host_fit.h)
  bool is_near_others = false;  // that the VM is kept apart from, if possible
  bool is_with_mates = false;   // that it is kept together with (SameNodeRules)
  bool is_in_other_site = false;
  std::size_t preference = 0;  // place among the preferred owners; behind all of them if it is none
  std::uint64_t vms = 0;       // that it carries
  std::uint64_t others = 0;    // groups without a VM
  std::uint64_t memory_free = 0;
};

// A plan over one state: each choice counts for the next. O(VMs) to make, O(nodes) a choice.
class Placement {
 public:
  // `except`: a VM that is taken for gone, because its own place is asked for.
  explicit Placement(const ClusterState& state, const std::string& except = "");

  // The node for this VM, which takes so much memory there, other than `except` if any other will
  // do; nothing if no node will.
  std::optional<NodeId> place(const std::string& vm, std::uint64_t memory_bytes,
                              NodeId except = kNoNode);
  // On this node, if it will do.
  std::optional<NodeId> place_on(NodeId node, const std::string& vm, std::uint64_t memory_bytes);
  // The node with the fewest VMs that has the memory, whatever the VM needs: what an entry of the
  // log means that creates a VM and names no node. It has to stay as it is.
  std::optional<NodeId> emptiest(std::uint64_t memory_bytes) const;
  // Every node, the best first.
  std::vector<Candidate> candidates(const std::string& vm, std::uint64_t memory_bytes) const;

 private:
  struct Load {
    std::uint64_t memory_free = 0;
    std::uint64_t vms = 0;
    std::uint64_t others = 0;
    HostOffer offer;
    std::vector<std::string> running;  // groups that are kept apart from some, or together
  };
  void take(Load& load, const std::string& vm, std::uint64_t bytes);
  void take_group(const pb::Vm& group);
  // What is known of a VM that looks for a place.
  struct Seeker {
    std::string vm;
    std::uint64_t memory_bytes = 0;
    GroupRules rules;
    std::optional<HostNeeds> needs;  // of a VM
    SiteId site = kNoSite;
  };
  Seeker seeker(const std::string& vm, std::uint64_t memory_bytes) const;
  Candidate look_at(const pb::Node& node, const Seeker& seeker) const;

  const ClusterState& state_;
  const bool is_apart_enforced_;
  std::map<NodeId, Load> nodes_;             // that are Up and not paused
  std::map<std::string, GroupRules> ruled_;  // of groups that are kept apart from some, or together
};

// Says where, if the client left that to the cluster; not if no node will do.
void choose_place(const ClusterState& state, pb::Request::Migrate& request);
void choose_place(const ClusterState& state, pb::Request& request);

// For people: "it is not Up", "preferred owner 1, carries 2 VMs".
std::string reason_of(const Candidate& candidate);

}  // namespace failsim
