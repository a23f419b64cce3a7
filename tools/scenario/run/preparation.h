// Prepares a cluster that has just been started for the first step of a scenario: its witness, its
// leader and its VMs.
#pragma once

#include <functional>
#include <optional>

#include "tools/scenario/judge.h"
#include "tools/scenario/run/backend.h"

namespace failsim::scenario {

struct PreparationFailure {
  Complaint complaint;
  Position position = {};
};

// Works like Machines::wait(), but checks the condition only on observations that are newer than
// the call.
using Wait = std::function<bool(const std::function<bool()>& condition, Duration at_most)>;

std::optional<PreparationFailure> prepare_cluster(const Scenario& scenario, Backend& backend,
                                                  const Wait& wait);

}  // namespace failsim::scenario
