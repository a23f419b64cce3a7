// Describes the node's HTTP API as an OpenAPI 3.1 document, for client generators.
#pragma once

#include <boost/json/object.hpp>

namespace failsim::node {

boost::json::object openapi_document();

}  // namespace failsim::node
