// Turns the events of a group and of its owner nodes into the history that `failsim explain group`
// prints.
#pragma once

#include <string>
#include <vector>

#include "tools/base/json.h"

namespace failsim::cli {

struct GroupHistoryLine {
  std::string time;  // as the event has it
  std::string text;
};

// `events` in their order, of the whole cluster.
std::vector<GroupHistoryLine> group_history(const std::string& vm, const json::array& events);

}  // namespace failsim::cli
