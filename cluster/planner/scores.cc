#include "cluster/planner/scores.h"

#include <algorithm>

#include "cluster/hardware/hardware.h"
#include "cluster/state/attempts.h"
#include "cluster/state/balancing.h"
#include "cluster/state/links.h"
#include "cluster/state/placement_filters.h"

namespace failsim::planner {
namespace {

// Returns the position in the list, or the length of the list for a node that is not in it.
std::uint64_t position_in(const std::vector<NodeId>& nodes, const Host& host) {
  return static_cast<std::uint64_t>(std::ranges::find(nodes, host.node->id()) - nodes.begin());
}

// Returns the memory that the node must find if the whole unit goes there.
std::uint64_t memory_of_unit(const Demand& demand, const Host& host) {
  const NodeId node = host.node->id();
  std::uint64_t bytes = demand.has_memory_on(node) ? 0 : demand.memory_bytes;
  for (const Demand& companion : demand.companions) {
    if (companion.location != node && !companion.has_memory_on(node)) {
      bytes += companion.memory_bytes;
    }
  }
  return bytes;
}

bool fits_unit(const Demand& demand, const Host& host) {
  return memory_of_unit(demand, host) <= host.memory_free &&
         std::ranges::all_of(demand.companions, [&host](const Demand& companion) {
           return companion.location == host.node->id() || passes_filters(companion, host);
         });
}

std::uint64_t distance_from_unit(const Demand& demand, const Host& host) {
  // An optional move may lead the whole unit away, because the other groups follow.
  const bool may_lead = kVoluntary.has(demand.trigger) && demand.trigger != pb::TRIGGER_SAME_NODE;
  if (host.node->id() == demand.anchor) return 0;
  if (!fits_unit(demand, host)) return 2;
  return may_lead ? 0 : 1;
}

// One protected adapter or address outweighs all the adapters that are not protected.
std::uint64_t lost_links(const Demand& demand, const Host& host) {
  std::uint64_t lost = 0;
  for (const ClientLink& link : adapter_links(*demand.state, *demand.group, *host.node)) {
    if (!link.problem.empty()) lost += link.is_protected ? kMostAdapters : 1;
  }
  for (const ClientLink& link : address_links(*demand.state, *demand.group, *host.node)) {
    if (!link.problem.empty()) lost += kMostAdapters;
  }
  return lost;
}

bool concerns_all(const Demand&) {
  return true;
}

constexpr Exemption kFollowsUnit = {{pb::TRIGGER_SAME_NODE},
                                    "The only possible target is the node of the unit."};

constexpr Score kScores[] = {
    {{"current owner",
      "A group starts on the node that owns it.",
      {kNewGroup,
       {kMoves, "The group has to leave its node."},
       {{pb::TRIGGER_FAILOVER}, "The owner node has failed, even if it has restarted since."}}},
     [](const Demand& demand) { return !demand.leaves_owner; },
     [](const Demand& demand, const Host& host) -> std::uint64_t {
       return host.node->id() != demand.owner();
     }},
    {{"client network",
      "A node on which the group's network adapters and IP addresses would work comes first.",
      {kNewGroup}},
     [](const Demand& demand) {
       return has_failed_interface(*demand.state) || demand.group->disconnected_ns() != 0;
     },
     lost_links,
     {pb::TRIGGER_NETWORK}},
    {{"untried node",
      "A node on which the group has not failed recently comes first. Next comes the node with the "
      "oldest failure.",
      {kNewGroup, kFollowsUnit}},
     [](const Demand& demand) { return !demand.group->attempts().empty(); },
     [](const Demand& demand, const Host& host) {
       return static_cast<std::uint64_t>(last_failure_on(*demand.group, *host.node, demand.now));
     },
     {},
     true},
    {{"return after a drain",
      "The nodes that drained the group and were resumed with failback come first, in the order of "
      "the drains.",
      {kNewGroup}},
     [](const Demand& demand) { return !demand.homes.empty(); },
     [](const Demand& demand, const Host& host) { return position_in(demand.homes, host); },
     {pb::TRIGGER_FAILBACK}},
    {{"same node",
      "Groups that are connected by `SameNodeRules` form a unit. The node of the group that moved "
      "last comes first. Next come the nodes that can take the whole unit.",
      {kNewGroup}},
     [](const Demand& demand) { return !demand.companions.empty(); },
     distance_from_unit,
     {pb::TRIGGER_SAME_NODE}},
    {{"anti-affinity",
      "A node without a group that shares one of the `AntiAffinityClassNames` comes first.",
      {kNewGroup, kFollowsUnit}},
     [](const Demand& demand) { return !demand.conflicts.empty(); },
     [](const Demand& demand, const Host& host) -> std::uint64_t {
       return demand.conflicts.contains(host.node->id());
     }},
    {{"site affinity",
      "A node in a site that the group's affinity rules for fault domains allow comes first.",
      {kNewGroup, kFollowsUnit}},
     [](const Demand& demand) { return demand.avoided_sites != 0; },
     [](const Demand& demand, const Host& host) -> std::uint64_t {
       return (demand.avoided_sites & bit_of(demand.state->layout().site_of(host.node->id()))) != 0;
     }},
    {{"preferred owners",
      "The `PreferredOwners` come first, in their order.",
      {kNewGroup, kFollowsUnit}},
     [](const Demand& demand) { return !demand.settings.preferred.empty(); },
     [](const Demand& demand, const Host& host) {
       return position_in(demand.settings.preferred, host);
     },
     {pb::TRIGGER_FAILBACK}},
    {{"site",
      "A node in the group's `PreferredSite` comes first. Without one, the group's current site "
      "counts, and for a new group the cluster's `PreferredSite`.",
      {kFollowsUnit}},
     [](const Demand& demand) {
       return demand.state->layout().sites > 1 && demand.site != kNoSite;
     },
     [](const Demand& demand, const Host& host) -> std::uint64_t {
       return demand.state->layout().site_of(host.node->id()) != demand.site;
     },
     {pb::TRIGGER_FAILBACK}},
    {{"memory load",
      "A node that stays below `AutoBalancerLevel` with the whole unit comes first.",
      {Exemption{~Triggers{pb::TRIGGER_BALANCER},
                 "As on Windows, only VM load balancing uses `AutoBalancerLevel`."}}},
     concerns_all,
     [](const Demand& demand, const Host& host) -> std::uint64_t {
       return is_overloaded(*demand.state, *host.node,
                            host.memory_used + memory_of_unit(demand, host));
     },
     {pb::TRIGGER_BALANCER}},
    {{"fewest groups", "The node with the fewest groups comes first.", {kFollowsUnit}},
     concerns_all,
     [](const Demand&, const Host& host) { return host.vms + host.other_groups; },
     {},
     true},
};

}  // namespace

std::span<const Score> scores() {
  return kScores;
}

Ranking::Ranking(const Demand& demand) : demand_(demand) {
  for (const Score& score : kScores) {
    if (score.rule.holds_for(demand.trigger) && score.concerns(demand)) rows_.push_back(&score);
  }
}

bool Ranking::is_better(const Host& one, const Host& other) const {
  for (const Score* row : rows_) {
    const std::uint64_t first = row->value(demand_, one);
    const std::uint64_t second = row->value(demand_, other);
    if (first != second) return first < second;
  }
  return one.node->id() < other.node->id();
}

bool Ranking::improves(const Host& from, const Host& to) const {
  bool is_ahead = false;
  for (const Score* row : rows_) {
    if (row->only_ranks_targets) continue;
    const std::uint64_t before = row->value(demand_, from);
    const std::uint64_t after = row->value(demand_, to);
    if (after > before && !is_ahead) return false;
    if (after < before && row->motivates.has(demand_.trigger)) return true;
    is_ahead = is_ahead || after < before;
  }
  return false;
}

}  // namespace failsim::planner
