#include "cluster/state/affinity.h"

#include <algorithm>

namespace failsim {
namespace {

bool is_enabled_rule(const ClusterState& state, const std::string& rule, RuleType type) {
  constexpr ObjectKind kKind = ObjectKind::kAffinityRule;
  return state.has(kKind, rule) && state.property(kKind, rule, "Enabled").number() != 0 &&
         state.property(kKind, rule, "RuleType").number() == static_cast<std::uint64_t>(type);
}

RuleType rule_type_of(std::string_view property) {
  return property == kSameNode ? RuleType::kSameNode : RuleType::kDifferentNode;
}

}  // namespace

std::vector<std::string> rules_of(const ClusterState& state, const std::string& group,
                                  RuleType type) {
  std::vector<std::string> rules =
      state.objects_listing(ObjectKind::kAffinityRule, kMembers, {group});
  std::erase_if(rules,
                [&](const std::string& rule) { return !is_enabled_rule(state, rule, type); });
  return rules;
}

std::vector<const pb::Vm*> groups_of_rule(const ClusterState& state, const std::string& rule) {
  const Value names = state.property(ObjectKind::kAffinityRule, rule, kMembers);
  std::vector<const pb::Vm*> groups;
  for (const std::string& name : names.texts()) groups.push_back(state.group(name));
  return groups;
}

std::vector<std::string> affinity_names(const ClusterState& state, const std::string& group,
                                        std::string_view property) {
  if (!state.has_related_groups()) return {};
  std::vector<std::string> names = state.property(ObjectKind::kGroup, group, property).texts();
  for (const std::string& rule : rules_of(state, group, rule_type_of(property))) {
    if (std::ranges::count(names, rule) == 0) names.push_back(rule);
  }
  return names;
}

std::vector<const pb::Vm*> groups_sharing(const ClusterState& state, std::string_view property,
                                          const std::vector<std::string>& names) {
  std::vector<const pb::Vm*> sharing;
  for (const std::string& name : state.objects_listing(ObjectKind::kGroup, property, names)) {
    sharing.push_back(state.group(name));
  }
  for (const std::string& name : names) {
    if (!is_enabled_rule(state, name, rule_type_of(property))) continue;
    for (const pb::Vm* group : groups_of_rule(state, name)) {
      if (std::ranges::count(sharing, group) == 0) sharing.push_back(group);
    }
  }
  return sharing;
}

NodeId coordinator_by_rule(const ClusterState& state, const std::string& volume) {
  if (!state.has_related_groups()) return kNoNode;
  for (const std::string& rule : state.objects_with(ObjectKind::kAffinityRule, "Volumes")) {
    const Value volumes = state.property(ObjectKind::kAffinityRule, rule, "Volumes");
    if (std::ranges::count(volumes.texts(), volume) == 0 ||
        !is_enabled_rule(state, rule, RuleType::kSameNode)) {
      continue;
    }
    for (const pb::Vm* group : groups_of_rule(state, rule)) {
      if (is_active(state, *group) && owner_lives(state, *group)) return group->owner();
    }
  }
  return kNoNode;
}

}  // namespace failsim
