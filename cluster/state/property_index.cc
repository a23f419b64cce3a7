#include "cluster/state/property_index.h"

#include <algorithm>
#include <optional>

#include "cluster/state/row_key.h"

namespace failsim {
namespace {

std::uint32_t position_in_table(const PropertySpec& property) {
  return static_cast<std::uint32_t>(&property - all_properties().data());
}

// In a row key, a slash follows the name of the object.
std::vector<std::string> in_row_key_order(std::vector<std::string> objects) {
  for (std::string& object : objects) object.push_back('/');
  if (!std::ranges::is_sorted(objects)) std::ranges::sort(objects);
  objects.erase(std::unique(objects.begin(), objects.end()), objects.end());
  for (std::string& object : objects) object.pop_back();
  return objects;
}

}  // namespace

void PropertyIndex::put(const std::string& row_key, RowPtr<Value> value) {
  const auto [property, object] = parse_property_key(row_key);
  // A property that this version does not know cannot be looked up.
  if (property == nullptr) return;
  const bool is_affinity = property->name == kAntiAffinity || property->name == kSameNode;
  if (const Value* former = is_affinity ? value_of(*property, object) : nullptr) {
    for (const std::string& name : former->texts()) {
      affinities_.erase({property->name, name, object});
    }
  }
  if (value == nullptr) {
    values_.erase({position_in_table(*property), object});
    return;
  }
  if (is_affinity) {
    for (const std::string& name : value->texts()) affinities_.put({property->name, name, object});
  }
  values_.put({position_in_table(*property), object}, std::move(value));
}

const Value* PropertyIndex::value_of(const PropertySpec& property,
                                     const std::string& object) const {
  const auto found = values_.find({position_in_table(property), object});
  return found == values_.end() ? nullptr : found->second.get();
}

std::vector<std::string> PropertyIndex::objects_with(const PropertySpec& property) const {
  const std::uint32_t position = position_in_table(property);
  std::vector<std::string> objects;
  for (auto entry = values_.lower_bound({position, ""});
       entry != values_.end() && entry->first.first == position; ++entry) {
    objects.push_back(entry->first.second);
  }
  return in_row_key_order(std::move(objects));
}

std::vector<std::string> PropertyIndex::groups_sharing(
    std::string_view property, const std::vector<std::string>& names) const {
  std::vector<std::string> groups;
  for (const std::string& name : names) {
    for (auto entry = affinities_.lower_bound({property, name, ""}); entry != affinities_.end();
         ++entry) {
      const auto& [its_property, its_name, group] = entry->first;
      if (its_property != property || its_name != name) break;
      groups.push_back(group);
    }
  }
  return in_row_key_order(std::move(groups));
}

}  // namespace failsim
