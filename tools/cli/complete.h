// Computes shell completions for `failsim complete`, which the scripts in completion/ call.
#pragma once

#include <string>
#include <vector>

namespace failsim::cli {

// `words` follow "failsim" on a command line; the last one, which may be empty, is being typed.
// Names of nodes, VMs and properties are those of the cluster that is meant; none if it does not
// answer.
std::vector<std::string> completions(std::vector<std::string> words);

}  // namespace failsim::cli
