// Works out the objects that a command acts on, and checks all of them before anything is done.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/verb.h"

namespace failsim::cli {

// Returns the options --all and --where if the command takes several existing objects.
std::vector<Argument> selection_options(const std::string& verb);
// Returns true if one of these options takes the place of the names.
bool selects_objects(const Arguments& arguments);

// Returns the values of the argument `name`, or the objects that --all or --where select. If there
// are several, it throws a Failure unless the command is well-formed for each, and each exists. The
// names that `vm create` gets must not exist.
std::vector<std::string> checked_targets(Context& context, const std::string& verb,
                                         const Arguments& arguments, const std::string& name);

}  // namespace failsim::cli
