// Helpers that write strings and enumerations in the JSON of the HTTP API.
#pragma once

#include <cstdint>
#include <string_view>

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

namespace failsim::node {

inline boost::json::value text(std::string_view text) {
  return boost::json::string(text.data(), text.size());
}

// An enumeration: its number and its name.
inline boost::json::object named(std::uint32_t value, std::string_view name) {
  return {{"value", value}, {"name", text(name)}};
}

}  // namespace failsim::node
