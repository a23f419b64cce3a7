#include "tools/windows/gateway/wsman/property.h"

#include "tools/windows/gateway/text.h"

namespace failsim::remote {

Property text_property(std::string name, std::string text) {
  return {std::move(name), Property::Kind::kText, std::move(text)};
}

std::string text_of(const Properties& properties, std::string_view name) {
  for (const Property& property : properties) {
    if (is_same_word(property.name, name)) return property.text;
  }
  return "";
}

}  // namespace failsim::remote
