// A scenario as YAML; docs/reference/scenarios.md describes the language.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/base/problem.h"
#include "tools/scenario/scenario.h"

namespace failsim::scenario {

// What was read, or what is wrong with it: with problems there is no scenario. Checks the form of
// everything; whether the parts make sense together is lint's to say.
struct Reading {
  std::optional<Scenario> scenario;
  std::vector<Problem> problems;
  bool names_version_1 = false;  // This is known even if there is no scenario.
};
// The key `import` is relative to `folder`, and is refused without one. `imported` is the option
// --import.
Reading read_yaml(std::string_view text, const std::string& folder = "",
                  const Import& imported = {});

// The text that reads back to the same scenario, except for what comes from its folder.
std::string to_yaml(const Scenario& scenario);

}  // namespace failsim::scenario
