// Records the failed attempts of a group, for the retry policy (state/attempts.h).
#pragma once

#include <string>

#include "cluster/apply/change.h"

namespace failsim {

// The functions below change `group` without storing it.

// A move to `target` has failed or was canceled. Moves of operators are not recorded.
void note_failed_move(const Change& change, pb::Vm& group, NodeId target, const std::string& error,
                      bool is_canceled);
// The group has exhausted its restarts on its owner node.
void note_failure_on_owner(const Change& change, pb::Vm& group);

}  // namespace failsim
