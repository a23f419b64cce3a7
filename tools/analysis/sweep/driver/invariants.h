// Watches the conditions of --always during one run.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "tools/analysis/sweep/run.h"
#include "tools/backend/client/client.h"

namespace failsim::cli::sweep {

class Invariants {
 public:
  virtual ~Invariants() = default;

  // Ends the watch, after it has seen the event with this number.
  virtual std::vector<Violation> finish(std::uint64_t last_event) = 0;
};

// Returns when the conditions have been evaluated once. They count the events after `since`. The
// client must outlive the result.
std::unique_ptr<Invariants> watch_invariants(const Client& client,
                                             const std::vector<std::string>& conditions,
                                             std::uint64_t since);

}  // namespace failsim::cli::sweep
