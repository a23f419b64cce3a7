#include "cluster/state/providers.h"

#include <algorithm>
#include <iterator>
#include <set>

#include "cluster/state/resource_view.h"

namespace failsim {
namespace {

Value of_set(const ClusterState& state, const std::string& set, std::string_view property) {
  return state.property(ObjectKind::kGroupSet, set, property);
}

std::vector<std::string> named_providers(const ClusterState& state, const std::string& group) {
  std::vector<std::string> names =
      state.property(ObjectKind::kGroup, group, "ProviderNames").texts();
  for (std::string& name : names) name = state.vm_name(name);
  return names;
}

std::vector<std::string> provider_sets(const ClusterState& state, const std::string& group) {
  std::vector<std::string> providers;
  if (!state.has_related_groups()) return providers;
  for (const std::string& set : state.objects_listing(ObjectKind::kGroupSet, kMembers, {group})) {
    const Value names = of_set(state, set, "Providers");
    std::ranges::copy(names.texts(), std::back_inserter(providers));
  }
  return providers;
}

Duration online_since(const ClusterState& state, const pb::Vm& group) {
  // A group whose node is gone reads Online until it has failed over.
  const bool is_lost =
      is_guest_dead(state, group) || state.node(group.owner())->state() != pb::NODE_UP;
  if (is_lost || group_state(state, group) != GroupState::kOnline) return kNever;
  Duration since = group.online_since_ns();
  for (const pb::Resource* resource : state.resources_of(group.name())) {
    since = std::max<Duration>(since, resource->since_ns());
  }
  return since;
}

// `groups` are those of the set that count.
Duration set_ready_at(const ClusterState& state, const std::string& set,
                      const std::vector<std::string>& groups) {
  const std::size_t needed =
      std::min<std::size_t>(groups.size(), of_set(state, set, "StartupCount").number());
  if (needed == 0) return 0;
  std::vector<Duration> times;
  times.reserve(groups.size());
  for (const std::string& name : groups) times.push_back(online_since(state, *state.group(name)));
  std::ranges::sort(times);
  if (times[needed - 1] == kNever) return kNever;
  return times[needed - 1] +
         static_cast<Duration>(of_set(state, set, "StartupDelay").number()) * kSecond;
}

// Returns the direct and indirect providers of these groups.
std::set<std::string> all_providers_of(const ClusterState& state, std::vector<std::string> groups) {
  std::set<std::string> found;
  while (!groups.empty()) {
    const std::vector<std::string> providers = providers_of(state, groups.back());
    groups.pop_back();
    for (const std::string& provider : providers) {
      if (found.insert(provider).second) groups.push_back(provider);
    }
  }
  return found;
}

// The groups of global sets and their providers do not wait, or they would wait for each other.
std::vector<std::string> awaited_global_sets(const ClusterState& state, const std::string& group) {
  std::vector<std::string> sets;
  if (!state.has_related_groups()) return sets;
  for (const std::string& set : state.objects_with(ObjectKind::kGroupSet, "IsGlobal")) {
    if (of_set(state, set, "IsGlobal").number() == 0) continue;
    const std::vector<std::string> members = of_set(state, set, kMembers).texts();
    if (std::ranges::count(members, group) != 0 ||
        all_providers_of(state, members).contains(group)) {
      return {};
    }
    sets.push_back(set);
  }
  return sets;
}

Duration global_sets_ready_at(const ClusterState& state, const std::string& group) {
  Duration latest = 0;
  for (const std::string& set : awaited_global_sets(state, group)) {
    std::vector<std::string> members = of_set(state, set, kMembers).texts();
    std::erase_if(members,
                  [&](const std::string& name) { return !is_wanted(state, *state.group(name)); });
    latest = std::max(latest, set_ready_at(state, set, members));
  }
  return latest;
}

}  // namespace

std::vector<std::string> providers_of(const ClusterState& state, const std::string& group) {
  std::vector<std::string> providers = named_providers(state, group);
  for (const std::string& set : provider_sets(state, group)) {
    const Value members = of_set(state, set, kMembers);
    std::ranges::copy(members.texts(), std::back_inserter(providers));
  }
  return providers;
}

bool depends_on_group(const ClusterState& state, const std::string& group,
                      const std::string& other) {
  return all_providers_of(state, {group}).contains(other);
}

std::set<std::string> groups_awaited_by(const ClusterState& state, const std::string& group) {
  std::vector<std::string> direct = providers_of(state, group);
  for (const std::string& set : awaited_global_sets(state, group)) {
    const Value members = of_set(state, set, kMembers);
    std::ranges::copy(members.texts(), std::back_inserter(direct));
  }
  std::set<std::string> awaited = all_providers_of(state, direct);
  awaited.insert(direct.begin(), direct.end());
  return awaited;
}

Duration starts_after_providers(const ClusterState& state, const std::string& group) {
  Duration latest = global_sets_ready_at(state, group);
  for (const std::string& name : named_providers(state, group)) {
    const Duration since = online_since(state, *state.group(name));
    if (since == kNever) return kNever;
    const std::uint64_t delay =
        state.property(ObjectKind::kGroup, name, "GroupStartDelay").number();
    latest = std::max(latest, since + static_cast<Duration>(delay) * kMillisecond);
  }
  for (const std::string& set : provider_sets(state, group)) {
    latest = std::max(latest, set_ready_at(state, set, of_set(state, set, kMembers).texts()));
  }
  return latest;
}

}  // namespace failsim
