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
  // Older apply versions leave the name of a deleted group in the list.
  std::erase_if(names, [&state](const std::string& name) { return state.group(name) == nullptr; });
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

// The groups of global sets and their providers do not wait, or they would wait for each other.
Duration global_sets_ready_at(const ClusterState& state, const std::string& group) {
  Duration latest = 0;
  for (const std::string& set : state.objects_with(ObjectKind::kGroupSet, "IsGlobal")) {
    if (of_set(state, set, "IsGlobal").number() == 0) continue;
    std::vector<std::string> members = of_set(state, set, kMembers).texts();
    const auto is_needed_by = [&](const std::string& member) {
      return member == group || depends_on_group(state, member, group);
    };
    if (std::ranges::any_of(members, is_needed_by)) return 0;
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
  std::set<std::string> seen;
  std::vector<std::string> open = {group};
  while (!open.empty()) {
    const std::vector<std::string> providers = providers_of(state, open.back());
    open.pop_back();
    for (const std::string& provider : providers) {
      if (provider == other) return true;
      if (seen.insert(provider).second) open.push_back(provider);
    }
  }
  return false;
}

Duration starts_after_providers(const ClusterState& state, const std::string& group) {
  Duration latest = state.has_related_groups() ? global_sets_ready_at(state, group) : 0;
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
