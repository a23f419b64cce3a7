// Finds the places in a run at which a fault could strike, and what happened there without it.
#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <vector>

#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

// A fault that precedes the program has a request with this operation, named "start" or
// "start/HV02".
inline constexpr const char* kStartOperation = "start";

// A name is empty if there is no such node or VM.
struct Opportunity {
  const Run* run = nullptr;
  Request request;
  std::size_t number = 0;  // This counts the changes from 1, and is 0 for any other request.

  std::string source = {};  // A role left this node, or else the request acted on it.
  std::string target = {};
  std::string leader = {};  // It is empty if the leader is the source or the target.
  std::string vm = {};      // This VM was the first to be live-migrated.
  // If this is the last step before the program stops a node, this is another node that is running.
  std::string peer = {};
  bool causes_repair = false;
  // The power action is part of a change, or begins with one that has the same meaning.
  bool has_own_change = false;
  // The program went on to its next action, or ended, after this time.
  std::chrono::seconds wait{0};

  bool is_start() const { return request.operation == kStartOperation; }
  bool is_in_monitor() const { return run->changes.empty() && run->power_actions.empty(); }
};

// Returns the start, once for the cluster and once for each node, then the actions, and then the
// reads that are not part of an action. The results point to `run`.
std::vector<Opportunity> opportunities_in(const Run& run);

}  // namespace failsim::cli::sweep
