// Builds the JSON Schemas of the OpenAPI document, in the forms that client generators understand.
#pragma once

#include <string_view>

#include <boost/json/object.hpp>

#include "node/api/routes.h"

namespace failsim::node::openapi {

boost::json::object reference(std::string_view schema);
boost::json::object schema_of(const HttpField& field);
// Returns the schema of a route's request body. It has no properties if the route takes no body.
boost::json::object body_schema(const HttpRoute& route);
// Returns the schemas of all shapes and of their enumerations, by name.
boost::json::object shape_schemas();

}  // namespace failsim::node::openapi
