// A property of a WMI instance, or a parameter of a method.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace failsim::remote {

struct Property {
  enum class Kind {
    kNull,
    kText,
    kNumber,
    kFlag,       // "true" or "false"
    kDatetime,   // as in RFC 3339
    kInterval,   // as in CIM: ddddddddhhmmss.mmmmmm:000
    kList,       // of its parts
    kEmbedded,   // an object, whose properties are the parts
    kReference,  // to an instance: the text is "root/mscluster/MSCluster_Node", the parts its keys
  };

  std::string name;
  Kind kind = Kind::kNull;
  std::string text = {};
  std::vector<Property> parts = {};
  std::string stored_at = {};  // of one that can be written: "group/web"
};

using Properties = std::vector<Property>;

Property text_property(std::string name, std::string text);
Property number_property(std::string name, std::uint64_t number);
Property flag_property(std::string name, bool flag);

// Whatever its case; "PrivateProperties.MigrationState" looks into an object. Null if there is
// none.
const Property* find_property(const Properties& properties, std::string_view name);
// Empty if there is none.
std::string text_of(const Properties& properties, std::string_view name);

}  // namespace failsim::remote
