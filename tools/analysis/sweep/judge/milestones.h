// Finds the work of a run that its end state need not show, such as the drain of a node.
#pragma once

#include <map>
#include <string>

#include "tools/analysis/sweep/judge/run_history.h"

namespace failsim::cli::sweep::checks {

struct Milestone {
  // These describe a run that lacks it.
  std::string check;
  std::string text;
  Topic topic;
  bool is_before_exit = true;
  bool is_optional = false;  // Other runs may lack it, like the drain of an empty node.
};
// The key is the text.
using Milestones = std::map<std::string, Milestone>;

Milestones milestones_in(const RunHistory& history);

// Returns the roles whose last move was requested by the program, and each one's request. The
// cluster chooses the nodes for a drain, and may choose others after a fault.
std::map<std::string, const Sent*> requested_moves(const RunHistory& history);

}  // namespace failsim::cli::sweep::checks
