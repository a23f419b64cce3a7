// The VMs of a cluster as people read them.
#pragma once

#include <string>

#include "tools/base/json.h"
#include "tools/cli/listing.h"

namespace failsim::cli {

// The columns of a table of VMs: the state, the owner, and how far a migration is.
Columns vm_columns();
// The lines of `vm show`.
// The program of `guest run` is shown only if the VM has had one.
Columns vm_details(const json::object& vm);

// "web Running on node-1 (Data Transfer, 43 %)"
std::string vm_phrase(const json::object& vm, const ProblemList& problems);

}  // namespace failsim::cli
