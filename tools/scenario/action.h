// What an operator does in a scenario: a verb of the command line with its arguments, as it is
// typed.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/request/typed.h"

namespace failsim::scenario {

using Action = request::Typed;

// What the launcher does with the process of a node: node kill, node start and node stop.
bool is_of_launcher(std::string_view verb);

// Returns true for `down`, `up`, `cluster stop` and `cluster start`, which stop and start the whole
// cluster.
bool is_of_cluster(std::string_view verb);

// The commands of cluster/request/commands.h, and those of the whole cluster. A scenario never
// waits for a task: the result of the task is checked by a later step.
const std::vector<request::Form>& action_forms();
// Null if there is none.
const request::Form* find_action(std::string_view verb);

// "migrate web --to node-2 --bandwidth 4MiB/s". Unknown verb or option, missing or surplus words,
// values that do not parse: kInvalidParameter with a sentence and the nearest valid word; `at` gets
// the offset of the error in bytes.
Result<Action> parse_action(std::string_view text, std::size_t* at = nullptr);
// Returns the line that parse_action reads back to the same action.
std::string action_text(const Action& action);

}  // namespace failsim::scenario
