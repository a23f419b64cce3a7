// The label and the message for a step that did not go as the scenario requires.
#pragma once

#include <optional>
#include <string>

#include "cluster/base/error.h"
#include "tools/scenario/scenario.h"

namespace failsim::scenario {

// A violation without its place.
struct Complaint {
  std::string label;
  std::string text;
};

// Nothing if the answer to the action is as asked. `now`: the time of the run, as text.
std::optional<Complaint> judge(const Do& done, Code code, const std::string& message,
                               const std::string& now);

Complaint too_late(const Expect& expect, const std::string& now, const Look& look);
Complaint broken(const Hold& hold, const std::string& now, const Look& look);
Complaint never_came(const Condition& when, Duration within, const std::string& now,
                     const Look& look);
// For a fault that waits for a failpoint or an operation that never came.
Complaint hit_nothing(const Inject& inject);
// For a reaction that never ran. Returns nothing unless that makes the run inconclusive.
std::optional<Complaint> judge_idle(const Reaction& reaction);

}  // namespace failsim::scenario
