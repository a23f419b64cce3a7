#include "node/model/classes.h"

#include <openssl/sha.h>

namespace failsim::model {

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
  // The first three groups of a GUID are little-endian. -1 stands for a hyphen.
  constexpr int kByteOrder[] = {3,  2, 1, 0,  -1, 5,  4,  -1, 7,  6,
                                -1, 8, 9, -1, 10, 11, 12, 13, 14, 15};
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string guid;
  for (const int byte : kByteOrder) {
    if (byte < 0) {
      guid += '-';
    } else {
      guid += {kDigits[digest[byte] >> 4], kDigits[digest[byte] & 0xF]};
    }
  }
  return guid;
}

Value embed(const Class& type, Object object) {
  object.type = &type;
  return read_all(object);
}

}  // namespace failsim::model
