// Words what a step of a member adds to the node log, for real and simulated nodes.
#pragma once

#include <string>
#include <vector>

#include "cluster/member.h"
#include "node/base/log.h"

namespace failsim::node {

struct StepLogLine {
  Level level;
  std::string text;
};

// Returns the lines for the facts and the events of a step. An event is logged by the node on which
// it happened, or by the leader if that node is not Up, so the merged logs do not repeat it. Tasks
// and property writes are too frequent to be logged.
std::vector<StepLogLine> log_lines_of_step(const Member& member, const Effects& effects);

}  // namespace failsim::node
