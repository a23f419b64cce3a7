// The JSON of the routes below /v1/wmi. docs/reference/wmi.md describes it.
#pragma once

#include <boost/json/object.hpp>

#include "node/model/wmi.h"

namespace failsim::node {

// Flattens arguments, keys or properties. A nested object gets dotted names.
model::Input wmi_input(const boost::json::object& values);

// Writes values as WMI has them, and adds the CIM type of each to `types`.
boost::json::object wmi_values(const model::Fields& fields, boost::json::object& types);

boost::json::object wmi_result(const model::QueryResult& result);

}  // namespace failsim::node
