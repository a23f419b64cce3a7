// Describes the arguments and the groups of routes for the OpenAPI document.
//
// The arguments of a declared request ("as migrate") are described in cluster/proto/ instead.
#pragma once

#include <span>
#include <string_view>

#include "node/api/routes.h"

namespace failsim::node {

struct RouteTag {
  std::string_view name;
  std::string_view help;
  // The routes of the group, as a list of operations and of path segments that follow "/v1/".
  std::string_view members;
};
std::span<const RouteTag> route_tags();

// These throw std::logic_error if the tables lack an entry, which fails the build of the document.
std::string_view tag_of(const HttpRoute& route);
// `name` is in braces if the argument is part of the path.
std::string_view argument_help(const HttpRoute& route, std::string_view name);

}  // namespace failsim::node
