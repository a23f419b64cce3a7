// Evaluates the conditions of --always inside the supervisor of a virtual cluster.
#pragma once

#include <memory>

#include "tools/backend/virtual/probe.h"

namespace failsim::cli::sweep {

// The command has the texts in "conditions". The findings have "violations", each with a
// "condition" and a "time_ns".
std::unique_ptr<Probe> make_invariant_probe(sim::World& world, const json::object& command);

}  // namespace failsim::cli::sweep
