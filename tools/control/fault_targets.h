// Decides which nodes a fault affects. The simulation and real processes both call these guards,
// so that they accept and refuse the same faults.
#pragma once

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/fault/effect_traits.h"
#include "cluster/fault/order.h"

namespace failsim::control {

// Resolves the target of a fault on nodes. A node that is named must be on. A role, a subset or a
// site stands for those of its nodes that are on. A fault on the boot can also affect a computer
// that is off.
inline Result<std::vector<NodeId>> running_targets(const fault::Order& order,
                                                   const fault::Surroundings& cluster,
                                                   Random& random,
                                                   const std::function<bool(NodeId)>& is_on) {
  Result<std::vector<NodeId>> resolved = fault::resolve_nodes(order.on, cluster, random);
  if (!resolved || fault::acts_on_boot(order.kind->effect)) return resolved;
  const fault::Members& asked = order.on.from;
  std::vector<NodeId> running;
  for (const NodeId node : resolved.value()) {
    if (is_on(node)) {
      running.push_back(node);
      continue;
    }
    const std::string name = cluster.names().canonical(node_name(node));
    if (asked.role == fault::Members::Role::kNames && std::ranges::count(asked.names, name) != 0) {
      return Error{Code::kNodeDown,
                   name + " is down, so the fault " + std::string(order.kind->name) +
                       " has no target there.",
                   "Start it with: failsim node start " + name};
    }
  }
  if (!running.empty()) return running;
  return Error{Code::kNodeDown, "No node that matches \"" + to_text(order.on) + "\" is running.",
               "Start one with: failsim node start NODE"};
}

// Refuses a fault that could have no effect on the traffic that it names.
inline std::optional<Error> traffic_refused(const fault::Order& order) {
  using fault::Effect;
  const Effect effect = order.kind->effect;
  const bool heartbeats_only = effect == Effect::kDuplicate || effect == Effect::kReorder;
  const std::optional<fault::Traffic> only = order.only_traffic();
  const std::string name(order.kind->name);
  if (heartbeats_only && only && *only != fault::Traffic::kHeartbeat) {
    return Error{Code::kInvalidParameter,
                 "The fault " + name + " does nothing to streams, only to heartbeats.",
                 "Omit the parameter class."};
  }
  const auto volume = fault::Members::Role::kVolume;
  if ((order.on.from.role == volume || order.on.to.role == volume) && (heartbeats_only || only)) {
    return Error{Code::kInvalidParameter,
                 "The fault " + name +
                     " has no effect on the links of the shared volume, which carry only a stream "
                     "without a traffic class.",
                 heartbeats_only ? "Use link-delay or link-loss." : "Omit the parameter class."};
  }
  if (effect != Effect::kReset || only != fault::Traffic::kHeartbeat) return std::nullopt;
  return Error{Code::kInvalidParameter, "Heartbeats have no connection that could be reset.",
               "Use link-cut or link-loss."};
}

// Returns true if the cluster cannot count on the vote of a node while it has this fault.
inline bool takes_vote(const fault::Kind& kind) {
  return kind.lasts && kind.costs != fault::Costs::kNothing;
}

struct HealthyVotes {
  std::set<NodeId> voters;  // These run, are not frozen, and have no fault that takes their vote.
  std::size_t needed = 0;
  // If one node has reported the voters and they are no quorum, that node may be cut off itself.
  // The voters that it misses may then be the quorum.
  bool is_one_view = false;
};

// Performs `survivable`: removes as many of `nodes` as the quorum needs. Returns a sentence that
// names them, which is empty if there are none. The error is kInvalidState if no node is left.
inline Result<std::string> spare_quorum(const fault::Order& order, const HealthyVotes& healthy,
                                        const ClusterNames& names, std::vector<NodeId>& nodes) {
  const std::size_t votes = healthy.voters.size();
  const bool may_be_wrong = healthy.is_one_view && votes < healthy.needed;
  std::size_t spare = votes - std::min(votes, healthy.needed);
  std::vector<NodeId> affected;
  std::string spared;
  for (const NodeId node : nodes) {
    const bool costs_vote = may_be_wrong || healthy.voters.contains(node);
    if (costs_vote && spare == 0) {
      spared += (spared.empty() ? "" : ", ") + names.node(node);
      continue;
    }
    if (costs_vote) --spare;
    affected.push_back(node);
  }
  if (affected.empty()) {
    return Error{Code::kInvalidState,
                 "The cluster would lose quorum with " + std::string(order.kind->name) + " of " +
                     spared + ": it needs " + std::to_string(healthy.needed) +
                     " healthy voters and has " + std::to_string(votes) + ".",
                 "Heal a fault or start a node first, or leave survivable out."};
  }
  const std::size_t count = nodes.size() - affected.size();
  nodes = std::move(affected);
  if (count == 0) return std::string();
  return "The fault was reduced to preserve quorum: " + spared +
         (count == 1 ? " is spared." : " are spared.");
}

}  // namespace failsim::control
