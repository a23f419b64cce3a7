// The gateway's client of the routes below /v1/wmi. It converts between their JSON and the
// properties of WS-Management messages, and knows no class by name. Every function throws a
// cli::Failure if the cluster refuses the request.
#pragma once

#include <string>
#include <vector>

#include "node/model/method.h"
#include "tools/windows/gateway/access.h"
#include "tools/windows/gateway/wsman/property.h"

namespace failsim::remote {

struct Instance {
  std::string space;
  std::string class_name;
  Properties keys;
  Properties properties;
};

// Properties that the query names and `class_name` lacks are recorded for `failsim coverage`.
std::vector<Instance> query_instances(Access& access, const std::string& space,
                                      const std::string& class_name, const std::string& wql);

// Writes the properties that differ from those of the instance.
void put_instance(Access& access, const Instance& instance, const Properties& wanted);

// Returns the output parameters when the call has finished.
Properties call_method(Access& access, const Instance& instance, const model::Method& method,
                       const Properties& input);

}  // namespace failsim::remote
