#include "node/model/classes.h"

#include <algorithm>

#include <boost/uuid/uuid_io.hpp>
#include <openssl/sha.h>

namespace failsim::model {

Value null_if_empty(std::string_view text) {
  return text.empty() ? Value() : Value(text);
}

Value key_of(const Object& object) {
  return object.key;
}

Value derived_id(const Object& object) {
  return derived_guid(object.state(), object.type->cmdlet, object.key);
}

std::string list_entry(const ClusterState& state, const ObjectName& object,
                       std::string_view property, std::string_view name, std::string_view usual) {
  const std::string prefix = std::string(name) + "=";
  const auto list = state.property(object.kind, object.name, property);
  for (const std::string& entry : list.texts()) {
    if (entry.starts_with(prefix)) return entry.substr(prefix.size());
  }
  return std::string(usual);
}

std::string derived_guid(const ClusterState& state, std::string_view kind, const std::string& key) {
  const std::string names = state.cluster().name() + "/" + std::string(kind) + "/" + key;
  unsigned char digest[SHA256_DIGEST_LENGTH];
  SHA256(reinterpret_cast<const unsigned char*>(names.data()), names.size(), digest);
  boost::uuids::uuid guid = {};
  std::copy_n(digest, guid.size(), guid.begin());
  // The first three groups of a GUID are little-endian.
  std::reverse(guid.begin(), guid.begin() + 4);
  std::reverse(guid.begin() + 4, guid.begin() + 6);
  std::reverse(guid.begin() + 6, guid.begin() + 8);
  return boost::uuids::to_string(guid);
}

Value embed(const Class& type, Object object) {
  object.type = &type;
  return read_all(object);
}

Value embed_all(const Objects& objects) {
  std::vector<Value> list;
  list.reserve(objects.size());
  for (const Object& object : objects) list.emplace_back(read_all(object));
  return list;
}

Objects objects_named(const Class& type, const Snapshot& snapshot, std::vector<std::string> keys) {
  Objects objects;
  for (std::string& key : keys) objects.push_back({&type, &snapshot, std::move(key)});
  return objects;
}

}  // namespace failsim::model
