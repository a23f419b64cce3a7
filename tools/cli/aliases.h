// Other names of commands, which users know from kubectl, gh and docker: `vm ls`, `node drain`.
// The words are rewritten before they are parsed, so an alias behaves exactly like its command.
#pragma once

#include <string>
#include <vector>

#include "tools/scenario/command_aliases.h"

namespace failsim::cli {

const std::vector<scenario::Alias>& all_aliases();

// Returns the aliases of the command with this path, such as "vm stop" for "vm shutdown".
std::vector<std::string> aliases_of(const std::string& path);

// Replaces an alias with its command, and "-ojson" or "-o=json" with "--output=json". `words` are
// the arguments of the program, without its name.
std::vector<std::string> expand_aliases(std::vector<std::string> words);

}  // namespace failsim::cli
