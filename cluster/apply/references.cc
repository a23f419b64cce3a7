#include "cluster/apply/references.h"

#include <algorithm>
#include <functional>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/apply/configuration.h"
#include "cluster/apply/homes.h"
#include "cluster/state/networks.h"

namespace failsim {
namespace {

constexpr std::pair<ObjectKind, std::string_view> kNodeLists[] = {
    {ObjectKind::kGroup, "PossibleOwners"},
    {ObjectKind::kGroup, "PreferredOwners"},
    {ObjectKind::kResource, "FailingNodes"},
    {ObjectKind::kResource, "PossibleOwners"},
    {ObjectKind::kVolume, "UnreachableFrom"}};
constexpr std::string_view kTieBreaker = "LowerQuorumPriorityNodeId";

void remove_from_lists(Change& change, ObjectKind kind, std::string_view property,
                       const std::function<bool(const std::string&)>& is_gone) {
  for (const std::string& object : change.state().objects_with(kind, property)) {
    std::vector<std::string> names = change.state().property(kind, object, property).texts();
    if (std::erase_if(names, is_gone) == 0) continue;
    write_property(change, kind, object, property, Value::multi_sz(std::move(names)));
  }
}

}  // namespace

void write_property(Change& change, ObjectKind kind, const std::string& object,
                    std::string_view property, const Value& value) {
  change.state().put_property(kind, object, property, value);
  change.event("property", std::string(name(kind)) + (object.empty() ? "" : "/" + object))
      .text("name", property)
      .text("value", to_text(value));
}

void use_own_names(const ClusterNames& names, pb::Request::SetProperty& request) {
  const std::optional<ObjectKind> kind = object_kind_named(request.kind());
  const PropertySpec* spec = kind ? find(*kind, request.name()) : nullptr;
  if (spec == nullptr) return;
  const bool lists_networks = spec->name == kMigrationOrder || spec->name == kMigrationExcluded;
  if (!lists_networks && spec->name != "PreferredSite" && !refers_to_nodes(spec->name)) return;
  const auto own_name = [&](const std::string& typed) {
    if (!lists_networks) return names.canonical(typed);
    return names.find_network(typed) == 0 ? typed : names.network(names.find_network(typed));
  };
  const Result<Value> value = decode_value(request.value());
  if (!value) return;  // apply_set_property() refuses it
  Result<std::string> bytes = request.value();
  if (value.value().format() == Format::kSz) {
    bytes = encode_value(Value::sz(own_name(value.value().text())));
  } else if (value.value().format() == Format::kMultiSz) {
    std::vector<std::string> nodes = value.value().texts();
    for (std::string& node : nodes) node = own_name(node);
    bytes = encode_value(Value::multi_sz(std::move(nodes)));
  }
  if (bytes) request.set_value(bytes.take());
}

void forget_provider(Change& change, const std::string& gone) {
  remove_from_lists(change, ObjectKind::kGroup, "ProviderNames",
                    [&](const std::string& name) { return change.state().vm_name(name) == gone; });
  forget_member(change, {ObjectKind::kGroup, gone});
}

bool refers_to_nodes(std::string_view property) {
  return property == kTieBreaker || std::ranges::any_of(kNodeLists, [property](const auto& list) {
           return list.second == property;
         });
}

void forget_node(Change& change, const pb::Node& gone) {
  for (const auto& [kind, property] : kNodeLists) {
    remove_from_lists(change, kind, property,
                      [&gone](const std::string& name) { return name == gone.name(); });
  }
  if (change.state().cluster_dword(kTieBreaker) == gone.id()) {
    write_property(change, ObjectKind::kCluster, "", kTieBreaker, Value::dword(0));
  }
  note_resume(change, gone.id(), pb::FAILBACK_NEVER);
}

}  // namespace failsim
