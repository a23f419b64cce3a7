// A property, selector or method parameter in a WS-Management message.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace failsim::remote {

struct Property {
  enum class Kind {
    kNull,
    kText,       // also numbers, "true" and "false"
    kDatetime,   // as in RFC 3339
    kInterval,   // as in CIM: ddddddddhhmmss.mmmmmm:000
    kEmbedded,   // an object, whose properties are the parts
    kReference,  // to an instance: the text is "root/mscluster/MSCluster_Node", the parts its keys
  };

  std::string name;
  Kind kind = Kind::kNull;
  std::string text = {};
  std::vector<Property> parts = {};
};

// As in the XML, an array is several properties with the same name.
using Properties = std::vector<Property>;

Property text_property(std::string name, std::string text);

// Ignores letter case. Returns an empty text if there is no such property.
std::string text_of(const Properties& properties, std::string_view name);

}  // namespace failsim::remote
