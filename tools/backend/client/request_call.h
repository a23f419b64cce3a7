// Translates a request that cluster/request/form.h declares into a call of the HTTP API.
#pragma once

#include <string>

#include "cluster/proto/command.pb.h"
#include "tools/base/json.h"

namespace failsim::cli {

struct ApiCall {
  std::string method;
  std::string target;
  json::object body;
};

ApiCall call_of(const pb::Request& request);

}  // namespace failsim::cli
