// The result of `failsim whatif --rolling`, and its output as text, JSON and HTML.
#pragma once

#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/whatif/answer.h"
#include "tools/analysis/whatif/rolling/night.h"

namespace failsim::whatif {

struct NightAnswer {
  Night night;                  // with the changes
  std::vector<CaseKind> kinds;  // These kinds of further failures were tried.
  std::vector<std::string> changes = {};
  std::optional<Night> without_changes = {};
  std::optional<Requirement> requirement = {};
  std::vector<std::string> warnings = {};
  Assumptions assumptions = {};

  bool has_passed() const {
    return !night.failure && (!requirement || requirement->failed.empty());
  }
};

// Returns RebootTime if the cluster has one, and otherwise that of Windows.
Duration usual_reboot_time(const ClusterState& state);
std::vector<Assumption> assumptions_about_night(const ClusterState& state, Duration reboot_time);
// Finds the cases of these kinds that are not survived at some time of the night.
Requirement requirement_during(const Night& night, const std::vector<CaseKind>& kinds);

std::string as_text(const NightAnswer& answer);
void write_json(const NightAnswer& answer, std::ostream& out);
std::string as_page(const NightAnswer& answer);

}  // namespace failsim::whatif
