// Finds stored property values by property, and objects by the names in their lists.
//
// The index follows from the property rows of a ClusterState and shares their values. A lookup
// compares a number and an object name, which is much faster than comparing row keys.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "cluster/property/property_table.h"
#include "cluster/state/held_row.h"
#include "cluster/state/shared_map.h"

namespace failsim {

// The properties by which groups are related.
inline constexpr std::string_view kAntiAffinity = "AntiAffinityClassNames";
inline constexpr std::string_view kSameNode = "SameNodeRules";
inline constexpr std::string_view kMembers = "Groups";  // Affinity rules and group sets have it.

// Lists of objects are in the order of their row keys, on which the order of events depends.
class PropertyIndex {
 public:
  // Records the value of the property row with this key. A null value removes the entry.
  void put(const std::string& row_key, RowPtr<Value> value);

  // Returns null if the property of this object has never been set.
  const Value* value_of(const PropertySpec& property, const std::string& object) const;
  std::vector<std::string> objects_with(const PropertySpec& property) const;
  // Returns the objects whose `property` contains one of `names`. The property must be
  // kAntiAffinity, kSameNode or kMembers.
  std::vector<std::string> objects_listing(const PropertySpec& property,
                                           const std::vector<std::string>& names) const;
  // Returns false if all of those lists are empty, which spares most clusters the lookups.
  bool has_related_groups() const { return !listed_.empty(); }

 private:
  // The key is the position of the property in the property table, and the object.
  SharedMap<std::pair<std::uint32_t, std::string>, RowPtr<Value>> values_;
  // The key is the position of the property, one name from its value, and the object.
  SharedMap<std::tuple<std::uint32_t, std::string, std::string>> listed_;
};

}  // namespace failsim
