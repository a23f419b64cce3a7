#include "cluster/property/property_table.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cassert>
#include <iterator>
#include <utility>
#include <vector>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/property/property_rows.h"

namespace failsim {
namespace {

using property_rows::kProperties;

constexpr int compare_ignoring_case(std::string_view a, std::string_view b) {
  for (std::size_t i = 0; i < a.size() && i < b.size(); ++i) {
    if (a[i] == b[i]) continue;
    if (ascii_lower(a[i]) != ascii_lower(b[i]))
      return ascii_lower(a[i]) < ascii_lower(b[i]) ? -1 : 1;
  }
  return a.size() == b.size() ? 0 : (a.size() < b.size() ? -1 : 1);
}

constexpr bool table_is_sorted() {
  for (std::size_t i = 1; i < std::size(kProperties); ++i) {
    const PropertySpec& previous = kProperties[i - 1];
    const PropertySpec& next = kProperties[i];
    if (previous.kind > next.kind) return false;
    if (previous.kind == next.kind && compare_ignoring_case(previous.name, next.name) >= 0) {
      return false;
    }
  }
  return true;
}
static_assert(table_is_sorted());

// A hash table with linear probing, because applying an entry reads many properties by name.
constexpr std::size_t kSlots = std::bit_ceil(4 * std::size(kProperties));

constexpr std::size_t first_slot(ObjectKind kind, std::string_view name) {
  std::size_t hash = static_cast<std::size_t>(kind) * 31 + name.size();
  if (name.empty()) return hash % kSlots;
  for (const char letter : {name.front(), name[name.size() / 2], name.back()}) {
    hash = hash * 31 + static_cast<unsigned char>(ascii_lower(letter));
  }
  return hash % kSlots;
}

constexpr auto kByName = [] {
  std::array<const PropertySpec*, kSlots> slots = {};
  for (const PropertySpec& spec : kProperties) {
    std::size_t slot = first_slot(spec.kind, spec.name);
    while (slots[slot] != nullptr) slot = (slot + 1) % kSlots;
    slots[slot] = &spec;
  }
  return slots;
}();

}  // namespace

std::string_view name(ObjectKind kind) {
  constexpr std::string_view kNames[] = {
      "vm",      "group",         "resource",  "node",         "cluster",       "volume",
      "network", "affinity_rule", "group_set", "fault_domain", "resource_type", "available_disk",
      "switch"};
  static_assert(std::size(kNames) == std::size(kObjectKinds));
  return kNames[static_cast<std::size_t>(kind)];
}

std::optional<ObjectKind> object_kind_named(std::string_view text) {
  for (const ObjectKind kind : kObjectKinds) {
    if (name(kind) == text) return kind;
  }
  return std::nullopt;
}

std::optional<ObjectName> parse_object(std::string_view text) {
  const std::size_t slash = text.find('/');
  const bool is_bare = slash == std::string_view::npos;
  if (is_bare && text != name(ObjectKind::kCluster)) {
    return ObjectName{ObjectKind::kVm, std::string(text)};
  }
  const std::optional<ObjectKind> kind = object_kind_named(text.substr(0, slash));
  if (!kind || is_bare != (*kind == ObjectKind::kCluster)) return std::nullopt;
  return ObjectName{*kind, is_bare ? "" : std::string(text.substr(slash + 1))};
}

std::span<const PropertySpec> all_properties() {
  return kProperties;
}

std::span<const PropertySpec> properties_of(ObjectKind kind) {
  // The table is sorted by kind. These are the positions at which each kind begins.
  static constexpr auto kBegins = [] {
    std::array<std::size_t, std::size(kObjectKinds) + 1> begins = {};
    for (const PropertySpec& spec : kProperties) {
      for (auto later = static_cast<std::size_t>(spec.kind) + 1; later < begins.size(); ++later) {
        ++begins[later];
      }
    }
    return begins;
  }();
  const auto position = static_cast<std::size_t>(kind);
  return all_properties().subspan(kBegins[position], kBegins[position + 1] - kBegins[position]);
}

const PropertySpec* find(ObjectKind kind, std::string_view name) {
  for (std::size_t slot = first_slot(kind, name);; slot = (slot + 1) % kSlots) {
    const PropertySpec* spec = kByName[slot];
    if (spec == nullptr) return nullptr;
    if (spec->kind != kind || spec->name.size() != name.size()) continue;
    if (spec->name == name || compare_ignoring_case(spec->name, name) == 0) return spec;
  }
}

Result<const PropertySpec*> lookup(ObjectKind kind, std::string_view property) {
  if (const PropertySpec* spec = find(kind, property)) return spec;
  std::string message = "There is no ";
  message += name(kind);
  message += " property '";
  message += property;
  message += "'.";
  std::vector<std::string_view> names;
  for (const PropertySpec& spec : properties_of(kind)) names.push_back(spec.name);
  const std::string near = nearest(property, names);
  const std::string object =
      kind == ObjectKind::kCluster ? "cluster" : std::string(name(kind)) + "/NAME";
  return Error{Code::kNotFound, std::move(message),
               near.empty() ? "List the properties with 'failsim property list " + object + "'."
                            : "Did you mean \"" + near + "\"?"};
}

}  // namespace failsim
