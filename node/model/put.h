// Changes the properties of a WMI instance, as PutInstance and WS-Management's Put do.
#pragma once

#include <string>
#include <vector>

#include "node/model/method.h"

namespace failsim::model {

struct Put {
  std::vector<pb::Request> requests;  // one for each property that changes
  // Clients send a whole instance back, so read-only and unknown properties are not an error.
  std::vector<std::string> ignored;
};

// `wanted` has WMI names, such as "Priority" and "PrivateProperties.MigrationState". The requests
// are tried on a copy of the state. If one of them would be refused, its error is returned.
Result<Put> plan_put(const Object& object, const Input& wanted);

// The same for a method that takes a changed instance. It may change one property, and a changed
// read-only property is an error. The request has no body if nothing changes.
Result<pb::Request> plan_modification(const Object& object, const Input& wanted);

}  // namespace failsim::model
