#include "node/http/error_json.h"

#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>

namespace failsim::node {

boost::json::object error_object(const Error& error) {
  return {{"code", static_cast<std::uint32_t>(error.code)},
          {"name", code_name(error.code)},
          {"message", error.message},
          {"next", error.next}};
}

std::string error_body(const Error& error) {
  return boost::json::serialize(boost::json::object{{"error", error_object(error)}});
}

}  // namespace failsim::node
