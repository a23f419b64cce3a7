// Parses the target of an HTTP request. The guards and the handlers of the API all use this parser,
// so no spelling of a path can mean one route to a guard and another route to a handler.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace failsim::node {

// The segments of the path and the arguments of the query are percent-decoded.
struct Target {
  std::vector<std::string> path;
  std::map<std::string, std::string> query;
};

// Returns nothing if the target is malformed.
std::optional<Target> parse_target(std::string_view target);

}  // namespace failsim::node
