// Decides which faults a sweep tries at which requests, and in which order.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

enum class Action {
  kRefuse,
  kLoseAnswer,
  kDelayAnswer,
  kKillBefore,
  kKillDuring,
  kFailMigrations,
  kCancelMigration,
  kLoseQuorum
};

struct SweepFault {
  std::string_view name;  // "source-dies-before"
  Action action;
  std::string_view side;  // the node that dies, as in the named points of a migration
};
std::span<const SweepFault> sweep_faults();

// One fault at one request.
struct Step {
  const SweepFault* fault = nullptr;
  // The request's position among the changes of its run, starting at 1.
  std::size_t number = 0;
  Request request;
  std::string node;  // the node that dies
  std::string vm;    // the first VM that the request live-migrates, if any
};
// The faults of one run, in order. The baseline has none.
using Case = std::vector<Step>;

// Returns "pauseNode/HV02:refused", or two such names joined by '+'.
std::string name_of(const Case& faults);
// Returns "when request 2 (node pause HV02) is refused".
std::string sentence_of(const Case& faults);
// `typed` is the name of a single step. It may give the request by its number.
bool is_named(const Step& step, const std::string& typed);

// Returns every case that adds one fault to `faults`, at a later request of their run.
std::vector<Case> cases_after(const Case& faults, const Run& run);

// Sorts by the last fault: first every combination of an operation and a fault once, then each a
// second time, and so on. Neighbours differ in both where possible.
void sort_most_different_first(std::vector<Case>& cases);

// Returns the events from the arrival of this change until the arrival of the next.
std::span<const json::object> events_of_change(const Run& run, std::size_t index);

}  // namespace failsim::cli::sweep
