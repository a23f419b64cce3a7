#include "tools/remote/wmi/property.h"

#include "tools/remote/text.h"

namespace failsim::remote {

Property text_property(std::string name, std::string text) {
  return {std::move(name), Property::Kind::kText, std::move(text)};
}

Property number_property(std::string name, std::uint64_t number) {
  return {std::move(name), Property::Kind::kNumber, std::to_string(number)};
}

Property flag_property(std::string name, bool flag) {
  return {std::move(name), Property::Kind::kFlag, flag ? "true" : "false"};
}

const Property* find_property(const Properties& properties, std::string_view name) {
  const std::size_t dot = name.find('.');
  for (const Property& property : properties) {
    if (!is_same_word(property.name, name.substr(0, dot))) continue;
    return dot == name.npos ? &property : find_property(property.parts, name.substr(dot + 1));
  }
  return nullptr;
}

std::string text_of(const Properties& properties, std::string_view name) {
  const Property* const found = find_property(properties, name);
  return found == nullptr ? "" : found->text;
}

}  // namespace failsim::remote
