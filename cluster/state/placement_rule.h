// The common part of every placement rule: its name, and the triggers that are exempt from it.
//
// The rules are the rows of placement_filters.cc, planner/scores.cc and planner/order.h. Planning
// code asks a rule whether it holds for a trigger, so that every exemption is declared once,
// together with its reason. docs/reference/placement.md is generated from these declarations.
#pragma once

#include <array>
#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "cluster/proto/state.pb.h"

namespace failsim::planner {

struct TriggerInfo {
  pb::Trigger trigger;
  std::string_view name;
  std::string_view meaning;
};

inline constexpr TriggerInfo kTriggers[] = {
    {pb::TRIGGER_CREATE, "create", "An operator creates a group and names no node."},
    {pb::TRIGGER_START, "start",
     "An operator starts a group, or the cluster restarts a group that it had stopped."},
    {pb::TRIGGER_MOVE, "move", "An operator moves or migrates a group."},
    {pb::TRIGGER_COLD_START, "cold start", "The whole cluster was stopped and has formed again."},
    {pb::TRIGGER_FAILOVER, "failover", "The owner node of a group has failed."},
    {pb::TRIGGER_FAILURE, "failure", "A guest or another resource of a group has failed."},
    {pb::TRIGGER_DRAIN, "drain", "The owner node of a group is drained or stopped."},
    {pb::TRIGGER_FAILBACK, "failback",
     "A group returns to a node that was drained, or to a preferred owner."},
    {pb::TRIGGER_SAME_NODE, "same node", "A group follows another one with the same rule name."},
    {pb::TRIGGER_BALANCER, "balancer", "VM load balancing relieves an overloaded node."},
    {pb::TRIGGER_NETWORK, "network", "A protected network adapter of a VM is disconnected."}};

class Triggers {
 public:
  constexpr Triggers() = default;
  constexpr Triggers(std::initializer_list<pb::Trigger> triggers) {
    for (const pb::Trigger trigger : triggers) bits_ |= std::uint32_t{1} << trigger;
  }
  constexpr bool has(pb::Trigger trigger) const { return (bits_ >> trigger & 1) != 0; }
  constexpr Triggers operator|(Triggers other) const { return of_bits(bits_ | other.bits_); }
  constexpr Triggers operator~() const { return of_bits(~bits_); }

 private:
  static constexpr Triggers of_bits(std::uint32_t bits) {
    Triggers triggers;
    triggers.bits_ = bits;
    return triggers;
  }
  std::uint32_t bits_ = 0;
};

// These moves are optional: the group stays where it is unless another node is better.
inline constexpr Triggers kVoluntary = {pb::TRIGGER_FAILBACK, pb::TRIGGER_SAME_NODE,
                                        pb::TRIGGER_BALANCER, pb::TRIGGER_NETWORK};
// These triggers move a group that keeps running.
inline constexpr Triggers kMoves = kVoluntary | Triggers{pb::TRIGGER_MOVE, pb::TRIGGER_DRAIN};

struct Exemption {
  Triggers triggers;
  std::string_view reason;
};

inline constexpr Exemption kNewGroup = {{pb::TRIGGER_CREATE},
                                        "A new group has no settings and no history yet."};

struct Rule {
  std::string_view name;
  std::string_view meaning;
  std::array<Exemption, 4> exemptions = {};

  constexpr bool holds_for(pb::Trigger trigger) const {
    Triggers exempt;
    for (const Exemption& exemption : exemptions) exempt = exempt | exemption.triggers;
    return !exempt.has(trigger);
  }
};

}  // namespace failsim::planner
