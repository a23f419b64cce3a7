#include <ostream>

#include <boost/json/serialize.hpp>
#include <boost/json/value_from.hpp>

#include "tools/analysis/whatif/answer.h"
#include "tools/analysis/whatif/phrases.h"
#include "tools/base/json.h"

namespace failsim::whatif {
namespace {

namespace json = boost::json;

json::value text_or_null(const std::string& text) {
  return text.empty() ? json::value() : json::value(text);
}

json::object json_of(const Outcome& outcome, const Names& names) {
  json::array groups;
  for (const GroupOutcome& affected : outcome.groups) groups.push_back(group_json(affected, names));
  return {{"kind", name(outcome.of.kind)},
          {"of", json::array(outcome.of.of.begin(), outcome.of.of.end())},
          {"verdict", name(verdict_of(outcome))},
          {"votes", outcome.votes},
          {"votes_left", outcome.votes_left},
          {"quorum", outcome.has_quorum},
          {"down", outcome.down()},
          {"already_down", outcome.already_down},
          {"refusal", text_or_null(outcome.refusal)},
          {"after_balancing",
           outcome.after_balancing ? json_of(*outcome.after_balancing, names) : json::value()},
          {"spare_bytes", outcome.spare_bytes},
          {"lacking_bytes", outcome.lacking_bytes},
          {"recovery_ms", outcome.recovery / kMillisecond},
          {"groups", std::move(groups)}};
}

json::object remedy_json(const Remedy& remedy) {
  return {{"change", remedy.change}, {"text", remedy.sentence}};
}

json::object choice_json(const Choice& choice) {
  return {{"means", name(choice.means())},
          {"changes", array_of(choice.remedies, remedy_json)},
          {"minimal", choice.is_minimal}};
}

json::object conclusions_json(const Answer& answer) {
  json::object all = {{"cluster", answer.as_it_is.state.cluster().name()},
                      {"changes", json::array(answer.changes.begin(), answer.changes.end())},
                      {"warnings", json::array(answer.warnings.begin(), answer.warnings.end())}};
  add_assumptions(answer.assumptions, all);
  all["impairments"] = json::value_from(answer.latest().impairments);
  all["all_checked_after_balancing"] = !answer.latest().has_unchecked_cases;
  if (answer.requirement)
    all["requirement"] = requirement_json(*answer.requirement, answer.requirement->is_met());
  if (answer.advice) {
    const auto& [scope, advice] = *answer.advice;
    const Choice cheapest = advice.choices.empty() ? Choice() : advice.choices.front();
    all["advice"] = {{"kinds", kinds_json(scope.kinds)},
                     {"changes", array_of(cheapest.remedies, remedy_json)},
                     {"choices", array_of(advice.choices, choice_json)},
                     {"sufficient", !advice.is_abandoned && advice.unsolved.empty()},
                     {"minimal", cheapest.is_minimal},
                     {"unsolved", array_of(advice.unsolved, loss_json)}};
  }
  if (answer.headroom) {
    const auto& [scope, headroom] = *answer.headroom;
    all["headroom"] = {{"kinds", kinds_json(scope.kinds)},
                       {"vm_bytes", headroom.vm_bytes},
                       {"vms", headroom.survived},
                       {"vms_without_failure", headroom.fitting},
                       {"survived_now", headroom.is_survived_now}};
  }
  return all;
}

}  // namespace

json::object loss_json(const Case& one) {
  return {{"kind", name(one.kind)}, {"of", json::value_from(one.of)}};
}

json::array kinds_json(const std::vector<CaseKind>& kinds) {
  return array_of(kinds, [](CaseKind kind) { return name(kind); });
}

json::object requirement_json(const Requirement& requirement, bool is_met) {
  return {{"kinds", kinds_json(requirement.scope.kinds)},
          {"met", is_met},
          {"failed", array_of(requirement.failed, loss_json)}};
}

json::object group_json(const GroupOutcome& affected, const Names& names) {
  const bool has_arrived =
      affected.kind == GroupOutcome::Kind::kRestarts || affected.kind == GroupOutcome::Kind::kMoves;
  json::object all = {
      {"name", affected.group},
      {"fate", name(affected.kind)},
      {"from", names.nodes.at(affected.from)},
      {"owner_node", names.nodes.at(affected.to)},
      {"after_ms", has_arrived ? json::value(affected.after / kMillisecond) : json::value()},
      {"rule", text_or_null(affected.rule)},
      {"reason", text_or_null(affected.reason)}};
  if (affected.returns_later) all["returns_later"] = true;
  return all;
}

// Case by case, so that no more than one is in memory twice.
void write_json(const Answer& answer, std::ostream& out) {
  const Prediction& prediction = answer.as_it_is;
  std::string head = json::serialize(conclusions_json(answer));
  head.pop_back();
  out << head << ",\"cases\":[";
  for (const Outcome& was : prediction.outcomes) {
    json::object one = json_of(was, prediction.names);
    if (answer.changed) {
      const Outcome* is = answer.changed->outcome_like(was.of);
      one["differs"] = is == nullptr || differ(was, *is);
      one["changed"] = is == nullptr ? json::value() : json_of(*is, answer.changed->names);
    }
    out << (&was == &prediction.outcomes.front() ? "" : ",") << json::serialize(one);
  }
  out << "]";
  if (answer.changed) {
    json::array added;
    for (const Outcome& is : answer.changed->outcomes) {
      if (prediction.outcome_like(is.of) == nullptr)
        added.push_back(json_of(is, answer.changed->names));
    }
    out << ",\"added_cases\":" << added;
  }
  out << "}\n" << std::flush;
}

}  // namespace failsim::whatif
