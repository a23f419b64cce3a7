#include "tools/check/checker.h"
#include "tools/scenario/lead_up.h"
#include "tools/scenario/outcome.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace failsim::scenario {

void Outcome::add(const std::string& label, std::string text, Time at) {
  violations.push_back({label, std::move(text), at});
  verdict = worse(verdict, verdict_of(label));
}

void Outcome::add_findings(const history::Checker& checker, const LeadUp& steps, Time ready_at) {
  for (const invariants::Violation& found : checker.violations())
    add(found.label, found.text, found.at);
  if (!violations.empty()) lead_up = steps.until(violations.front().at - ready_at);
  evaluations = checker.findings().evaluations();
  for (const auto& [what, count] : checker.coverage().counts()) coverage[what] += count;
}

std::string cause_of(const Outcome& outcome) {
  constexpr std::pair<std::string_view, std::string_view> kCauses[] = {
      {"expect", "an expected result did not occur in time"},
      {"hold", "a condition that had to hold became false"},
      {"answer", "a command had an unexpected result"},
      {"events", "the events differ from events.expected"},
      {"trigger", "a trigger never fired"},
      {"inject", "a fault hit nothing"},
      {"replay", "two runs with the same seed differ"},
      {"crash", "a process crashed"},
      {"facts", "the recorded history is incomplete"},
      {"timeout", "the run exceeded its time limit"}};
  const auto worst = std::ranges::find_if(outcome.violations, [&outcome](const auto& violation) {
    return verdict_of(violation.label) == outcome.verdict;
  });
  if (worst == outcome.violations.end()) return "";
  for (const auto& [label, cause] : kCauses) {
    if (label == worst->label) return std::string(cause);
  }
  return "the invariant " + worst->label + " was violated";
}

}  // namespace failsim::scenario
