// Declares which failsim commands may be run over HTTP. The dashboard performs every action through
// the command line, so the command that it displays is the one that ran.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/error.h"

namespace failsim::node {

using Words = std::vector<std::string>;  // what follows "failsim"

enum class CommandEffect { kReads, kAsks, kBreaks };
// Returns nothing for commands that the dashboard may not run: those that name files or other
// clusters.
std::optional<CommandEffect> effect_of(const Words& words);

struct Printed {
  int exit = 0;
  std::string output;
  std::string messages;
};
// Returns the exit code and the message that the command line would produce for `error`.
Printed printed_of(const Error& error);

using CommandDone = std::function<void(const Printed&)>;

}  // namespace failsim::node
