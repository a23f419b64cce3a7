// Writes the objects of the object model (node/model/model.h), and the model itself, as JSON.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include "node/model/model.h"

namespace failsim::node {

// An enumeration becomes {value, name}, a time is in RFC 3339, and a reference is the key.
boost::json::value json_of(model::Type type, const model::Value& value);
boost::json::object json_of(const model::Fields& fields);
boost::json::object json_of(const model::Object& object);

// The response to GET /v1/model.
boost::json::array model_document();

}  // namespace failsim::node
