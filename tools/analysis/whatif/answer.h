// The result of `failsim whatif`, and its output as text, JSON and HTML.
#pragma once

#include <iosfwd>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <boost/json/object.hpp>

#include "tools/analysis/whatif/advice.h"
#include "tools/analysis/whatif/assumptions.h"
#include "tools/analysis/whatif/headroom.h"
#include "tools/analysis/whatif/prediction.h"
#include "tools/base/table.h"

namespace failsim::whatif {

// The cases that a requirement, advice or headroom is about: all of some kinds, or one named case.
struct Scope {
  std::vector<CaseKind> kinds;
  std::optional<Case> named;
};

struct Requirement {
  Scope scope;
  std::vector<Case> failed;
  bool fails_now = false;  // Otherwise, the cases fail only after VM load balancing.
  std::size_t already_down = 0;
  std::string_view doubt = {};  // It names what may break the requirement, although no case does.

  bool is_met() const { return failed.empty() && doubt.empty(); }
  void check(const Outcome& outcome) {
    if (!outcome.stays_survived()) failed.push_back(outcome.of);
    fails_now = fails_now || !outcome.is_survived();
    already_down = outcome.already_down;
  }
};

// The requirement, the advice and the headroom are about the cluster with the changes.
struct Answer {
  Prediction as_it_is;
  std::vector<std::string> changes;        // as they were typed
  std::optional<Prediction> changed = {};  // the same question with them
  std::vector<std::string> warnings = {};
  std::optional<Requirement> requirement = {};
  std::optional<std::pair<Scope, Advice>> advice = {};
  std::optional<std::pair<Scope, Headroom>> headroom = {};
  Assumptions assumptions = {};

  const Prediction& latest() const { return changed ? *changed : as_it_is; }
};

// Lists every group for a single case. For several cases, prints one line each, then the problems.
std::string as_text(const Answer& answer, const cli::Screen& screen = {});
// Writes one line of JSON with the result of every group; it can be very long.
void write_json(const Answer& answer, std::ostream& out);
// HTML that needs no other file and no script.
std::string as_page(const Answer& answer);

// These parts of the JSON also occur in the output of `--rolling` or `explain group`.
boost::json::object group_json(const GroupOutcome& affected, const Names& names);
boost::json::object loss_json(const Case& one);
boost::json::array kinds_json(const std::vector<CaseKind>& kinds);
boost::json::object requirement_json(const Requirement& requirement, bool is_met);

template <typename Items, typename Convert>
boost::json::array array_of(const Items& items, Convert convert) {
  boost::json::array all;
  for (const auto& item : items) all.emplace_back(convert(item));
  return all;
}

}  // namespace failsim::whatif
