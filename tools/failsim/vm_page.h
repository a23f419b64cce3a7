// The page of the states of a VM, its methods and the results of its tasks, from cluster/vm/.
#pragma once

#include <string>

namespace failsim::cli {

std::string vm_page();

}  // namespace failsim::cli
