// Errors of the interface as JSON.
#pragma once

#include <string>

#include <boost/json/object.hpp>

#include "cluster/base/error.h"

namespace failsim::node {

// {"code":...,"name":...,"message":...,"next":...}
boost::json::object error_object(const Error& error);
// {"error":{...}}
std::string error_body(const Error& error);

}  // namespace failsim::node
