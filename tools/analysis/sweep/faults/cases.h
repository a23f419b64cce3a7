// Decides which faults a sweep tries at which requests, and in which order.
#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "tools/analysis/sweep/faults/kinds.h"
#include "tools/analysis/sweep/faults/opportunity.h"
#include "tools/analysis/sweep/run.h"

namespace failsim::cli::sweep {

// One fault at one request.
struct Step {
  const SweepFault* fault = nullptr;
  // This is the request's position among the changes, starting at 1, or 0 if it is no change.
  std::size_t number = 0;
  Request request;
  std::string node = {};  // The fault strikes this node, if any.
  std::string vm = {};    // This is the first VM that the request live-migrates, if any.
  // Without the fault, the program went on to its next action or ended after this time.
  std::chrono::seconds usual_wait{0};
  bool is_for_monitor = false;
  std::string clause = {};  // If this is set, it replaces the sentence of the fault.
};
// The faults of one run, in order. The baseline has none.
using Case = std::vector<Step>;

// Returns "pauseNode/HV02:refused", or two such names joined by '+'.
std::string name_of(const Case& faults);
// Returns "when request 2 (node pause HV02) is refused".
std::string sentence_of(const Case& faults);
// `typed` is the name of a single step. It may give a change by its number.
bool is_named(const Step& step, const std::string& typed);

// Returns true if the program is killed, and must then be run again.
bool interrupts(const Case& faults);
// Returns true if two copies of the program must run at once.
bool runs_twice(const Case& faults);

// Returns the cases of all kinds that have one fault, from two runs without faults.
std::vector<Case> cases_of(const Run& first, const Run& second);
// Returns every case that adds one fault to `faults`, at a later request of their run. `faults`
// must not be empty.
std::vector<Case> cases_after(const Case& faults, const Run& run);
// Keeps the cases whose last fault is of a selected kind, except those that follow_ups() finds.
std::vector<Case> selected_cases(std::vector<Case> cases, const Options& options);
// Returns the cases among `all` that the run of `faults` has shown to be worth trying. Refusing a
// request again tells something new only if the program has retried it.
std::vector<Case> follow_ups(const Case& faults, const Run& run, const std::vector<Case>& all,
                             const Options& options);

// The cases of a family end with the same kind of fault at the same step of the program, for
// example in a loop over the nodes.
using CaseFamily = std::pair<std::string, const SweepFault*>;
CaseFamily family_of(const Case& faults);

// Sorts one case of every family first, then a second one of each, and so on. Within such a round,
// every kind is tried before one is repeated.
void sort_most_different_first(std::vector<Case>& cases);

// These keep what is needed to perform and to report a case. The second throws for other input.
json::array case_to_json(const Case& faults);
Case case_from_json(const json::value& stored);

}  // namespace failsim::cli::sweep
