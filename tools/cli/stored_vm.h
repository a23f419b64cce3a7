// Reports what each node's own copy of the cluster database says about one VM, for
// `vm show --stored` and the demo. It sends no request to a node, so it needs neither quorum nor a
// running process.
#pragma once

#include <string>

#include "tools/backend/client/directory.h"
#include "tools/base/json.h"
#include "tools/base/table.h"
#include "tools/cli/context.h"

namespace failsim::cli {

// Returns one row for each node. If a database cannot be read, its row has an `error`. If a
// database does not contain the VM, its `owner_node` and `migration_state` are null.
json::array stored_vm_rows(const ClusterDirectory& directory, const std::string& name);
std::string stored_vm_table(const json::array& rows, const Screen& screen = {});

// Prints the rows. It then throws a Failure if a database could not be read.
void show_stored_vm(Context& context, const std::string& name);

}  // namespace failsim::cli
