// Expectations that no cluster can meet because they contradict each other.
#include "tools/scenario/lint.h"

namespace failsim::scenario {
namespace {

// Returns the condition that has to hold at the moment the step begins, or null.
const Condition* needed_at_once(const Step& step) {
  const auto* expect = std::get_if<Expect>(&step.effect);
  return expect != nullptr && expect->within != 0 ? nullptr : condition_in(step.effect);
}

bool contradict(const Condition& one, const Condition& other) {
  Condition both;
  both.form = Condition::Form::kAnd;
  both.operands = {one, other};
  return is_possible(one) && is_possible(other) && !is_possible(both);
}

}  // namespace

// Compares each step with its own trigger, and with a step that precedes it without a pause.
std::vector<Problem> contradictions(const Scenario& scenario) {
  std::vector<Problem> problems;
  const Condition* known = nullptr;  // It holds when the previous step ends.
  for (const Step& step : scenario.steps) {
    const Condition* needed = needed_at_once(step);
    if (needed != nullptr && step.when && contradict(*step.when, *needed)) {
      problems.push_back(
          {step.position, "This condition contradicts the step's own trigger.",
           "The step starts as soon as the trigger is true. Give it a deadline with 'within'."});
    }
    const bool follows_at_once = known != nullptr && !step.when && !step.at;
    if (needed != nullptr && follows_at_once && contradict(*known, *needed)) {
      problems.push_back({step.position,
                          "This contradicts the step above it, and no time passes in between: "
                          "together they require " +
                              to_text(*known) + " and " + to_text(*needed) + ".",
                          "Give it a deadline with 'within', or change one of the steps."});
    }
    known = condition_in(step.effect);
  }
  return problems;
}

}  // namespace failsim::scenario
