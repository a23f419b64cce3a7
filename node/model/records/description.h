// Describes a record class for GET /v1/model. The types and the help of its fields are among the
// properties of its class in the object model.
#pragma once

#include "node/model/records/changes.h"

namespace failsim::records {

json::object describe(const RecordClass& type);

// Returns the change that writes the example of the class, with `number` in place of each `#`.
Change example_change(const RecordClass& type, int number);

}  // namespace failsim::records
