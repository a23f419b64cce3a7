// Finds the work of a run that its end state need not show, such as the drain of a node.
#pragma once

#include <map>
#include <string>

#include "tools/analysis/sweep/judge/ledger.h"

namespace failsim::cli::sweep::checks {

struct Milestone {
  Verb verb = Verb::kNone;  // The return of a node is a kStart.
  // These describe a run that lacks it.
  std::string check;
  std::string subject;  // An example is "VM web".
  std::string participle;
  Topic topic;
  bool is_of_request = false;  // It is nothing but an accepted request.
  bool is_before_exit = true;
  bool is_optional = false;  // Other runs may lack it, like a request that changes nothing.

  std::string text(const std::string& negation = "never") const {
    return subject + " was " + negation + " " + participle;
  }
};
// The key is the text.
using Milestones = std::map<std::string, Milestone>;

Milestones milestones_in(const RunHistory& history, const Ledger& ledger);

}  // namespace failsim::cli::sweep::checks
