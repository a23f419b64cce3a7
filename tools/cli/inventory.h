// The command `inventory`, which tells other programs where the nodes serve WinRM.
#pragma once

#include "tools/cli/verb.h"

namespace failsim::cli {

int print_inventory(Context& context, const Arguments& arguments);

}  // namespace failsim::cli
