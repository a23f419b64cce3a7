#include "tools/cli/group_needs.h"

#include <utility>

#include "tools/analysis/whatif/answer.h"
#include "tools/analysis/whatif/phrases.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

std::string needed_object(const Need& need) {
  return std::string(name(need.kind)) + (need.name.empty() ? "" : "/") + need.name;
}

std::string consequence_of(const whatif::Risk& risk, const whatif::Names& names) {
  using Fate = whatif::GroupOutcome::Kind;
  const whatif::GroupOutcome& outcome = risk.outcome;
  if (outcome.kind == Fate::kDown) return "stays down: " + outcome.reason;
  return (outcome.kind == Fate::kMoves ? "moves to " : "restarts on ") +
         names.nodes.at(outcome.to) +
         (outcome.after == 0 ? "" : " after " + whatif::about(outcome.after));
}

}  // namespace

GroupNeeds::GroupNeeds(const ClusterState& state, const std::string& group)
    : names_(whatif::names_of(state)) {
  const pb::Vm* row = state.group(group);
  if (row == nullptr)
    fail(Code::kNotFound, "The group '" + group + "' was just removed or renamed.", "");
  needs_ = needs_of_group(state, *row);
  risks_ = whatif::risks_of(whatif::Forecast(state, names_), group);
}

void GroupNeeds::add_to(json::object& explanation) const {
  json::array needs;
  for (const Need& need : needs_) {
    needs.push_back({{"rule", rule_of(need.rule).label},
                     {"object", needed_object(need)},
                     {"purpose", need.purpose},
                     {"met", need.is_met()},
                     {"problem", need.is_met() ? json::value() : json::value(need.problem)}});
  }
  explanation["needs"] = std::move(needs);
  explanation["losses"] = nullptr;
  if (!risks_) return;
  json::array& losses = explanation.at("losses").emplace_array();
  for (const whatif::Risk& risk : *risks_) {
    json::object loss = whatif::group_json(risk.outcome, names_);
    loss.erase("name");
    loss["kind"] = name(risk.loss.kind);
    loss["of"] = json::array(risk.loss.of.begin(), risk.loss.of.end());
    loss["after_balancing"] = risk.is_after_balancing;
    losses.push_back(std::move(loss));
  }
}

void GroupNeeds::print(Output& output) const {
  std::vector<Row> rows;
  rows.reserve(needs_.size());
  for (const Need& need : needs_) {
    rows.push_back({needed_object(need), need.purpose.empty() ? "-" : need.purpose,
                    need.is_met() ? "met" : "not met: " + need.problem});
  }
  output.line("");
  output.table({"NEEDS", "FOR", "NOW"}, rows);
  output.line("");
  if (!risks_)
    return output.line(
        "Losses are analyzed only for a clustered role or a VM that serves its clients.");
  rows.clear();
  for (const whatif::Risk& risk : *risks_) {
    rows.push_back(
        {whatif::title_of(risk.loss) + (risk.is_after_balancing ? " after load balancing" : ""),
         consequence_of(risk, names_)});
  }
  output.table({"IF", "THE GROUP"}, rows);
}

}  // namespace failsim::cli
