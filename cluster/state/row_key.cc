#include "cluster/state/row_key.h"

#include <algorithm>
#include <initializer_list>

namespace failsim {
namespace {

// Every log entry needs several keys, so each is built with one allocation.
std::string key_of_parts(std::initializer_list<std::string_view> parts, std::size_t spare = 0) {
  std::size_t size = spare;
  for (const std::string_view part : parts) size += part.size();
  std::string key;
  key.reserve(size);
  for (const std::string_view part : parts) key.append(part);
  return key;
}

// The number has leading zeros up to `width`, so that the keys sort by it.
std::string numbered_key(std::initializer_list<std::string_view> prefix, std::uint64_t number,
                         std::size_t width) {
  const std::string digits = std::to_string(number);
  std::string key = key_of_parts(prefix, width);
  key.append(width - std::min(width, digits.size()), '0').append(digits);
  return key;
}

}  // namespace

std::string cluster_key() {
  return "cluster";
}
std::string node_key(NodeId id) {
  return numbered_key({"node/"}, id, 3);
}
std::string vm_key(const std::string& name) {
  return "vm/" + name;
}
std::string group_key(const std::string& name) {
  return "group/" + name;
}
std::string resource_key(const std::string& name) {
  return "resource/" + name;
}
std::string volume_key(const std::string& name) {
  return "volume/" + name;
}
std::string hardware_key(const std::string& vm) {
  return "hardware/" + vm;
}
std::string disk_key(const std::string& folded_path) {
  return "disk/" + folded_path;
}
std::string task_key(TaskId id) {
  return numbered_key({"task/"}, id, 20);
}
std::string event_key(std::uint64_t number) {
  return numbered_key({"event/"}, number, 20);
}
std::string reply_key(const std::string& client, std::uint64_t sequence) {
  return numbered_key({"reply/", client, "/"}, sequence, 20);
}
std::string property_key(ObjectKind kind, const std::string& object, std::string_view name) {
  return key_of_parts({"property/", failsim::name(kind), "/", object, "/", name});
}

PropertyKey parse_property_key(std::string_view key) {
  const std::size_t kind_at = key.find('/') + 1;
  const std::size_t object_at = key.find('/', kind_at) + 1;
  const std::size_t name_at = key.rfind('/') + 1;
  const auto kind = object_kind_named(key.substr(kind_at, object_at - 1 - kind_at));
  return {kind ? find(*kind, key.substr(name_at)) : nullptr,
          std::string(key.substr(object_at, name_at - 1 - object_at))};
}

}  // namespace failsim
