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
  const std::uint32_t position = position_in_table(*property);
  const bool is_indexed =
      property->name == kAntiAffinity || property->name == kSameNode || property->name == kMembers;
  if (const Value* former = is_indexed ? value_of(*property, object) : nullptr) {
    for (const std::string& name : former->texts()) {
      listed_.erase({position, name, object});
    }
  }
  if (value == nullptr) {
    values_.erase({position, object});
    return;
  }
  if (is_indexed) {
    for (const std::string& name : value->texts()) listed_.put({position, name, object});
  }
  values_.put({position, object}, std::move(value));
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

std::vector<std::string> PropertyIndex::objects_listing(
    const PropertySpec& property, const std::vector<std::string>& names) const {
  const std::uint32_t position = position_in_table(property);
  std::vector<std::string> objects;
  for (const std::string& name : names) {
    for (auto entry = listed_.lower_bound({position, name, ""}); entry != listed_.end(); ++entry) {
      const auto& [its_position, its_name, object] = entry->first;
      if (its_position != position || its_name != name) break;
      objects.push_back(object);
    }
  }
  return in_row_key_order(std::move(objects));
}

}  // namespace failsim
