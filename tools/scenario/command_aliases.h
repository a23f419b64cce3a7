// Declares the other names of commands, such as `node drain`, for the command line and for
// scenarios.
#pragma once

#include <string>
#include <vector>

namespace failsim::scenario {

struct Alias {
  std::string name;
  std::string path;
  std::string flag = {};  // The alias implies this option.
};

// Returns the aliases of the commands with these paths, such as "node pause".
std::vector<Alias> aliases_for(const std::vector<std::string>& paths);

}  // namespace failsim::scenario
