#include <ostream>

#include <boost/json/serialize.hpp>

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

json::array json_of(const std::vector<Case>& cases) {
  json::array all;
  for (const Case& one : cases) {
    all.push_back({{"kind", name(one.kind)}, {"of", json::array(one.of.begin(), one.of.end())}});
  }
  return all;
}

json::array json_of(const Scope& scope) {
  json::array kinds;
  for (const CaseKind kind : scope.kinds) kinds.emplace_back(name(kind));
  return kinds;
}

json::array json_of(const std::vector<Remedy>& remedies) {
  json::array changes;
  for (const Remedy& remedy : remedies)
    changes.push_back({{"change", remedy.change}, {"text", remedy.sentence}});
  return changes;
}

json::object conclusions_json(const Answer& answer) {
  json::object all = {{"cluster", answer.as_it_is.state.cluster().name()},
                      {"changes", json::array(answer.changes.begin(), answer.changes.end())},
                      {"warnings", json::array(answer.warnings.begin(), answer.warnings.end())}};
  add_assumptions(answer.assumptions, all);
  const std::vector<std::string>& impairments = answer.latest().impairments;
  all["impairments"] = json::array(impairments.begin(), impairments.end());
  all["all_checked_after_balancing"] = !answer.latest().has_unchecked_cases;
  if (answer.requirement) {
    all["requirement"] = {{"kinds", json_of(answer.requirement->scope)},
                          {"met", answer.requirement->is_met()},
                          {"failed", json_of(answer.requirement->failed)}};
  }
  if (answer.advice) {
    const auto& [scope, advice] = *answer.advice;
    json::array choices;
    for (const Choice& choice : advice.choices) {
      choices.push_back({{"means", name(choice.means())},
                         {"changes", json_of(choice.remedies)},
                         {"minimal", choice.is_minimal}});
    }
    const Choice cheapest = advice.choices.empty() ? Choice() : advice.choices.front();
    all["advice"] = {{"kinds", json_of(scope)},
                     {"changes", json_of(cheapest.remedies)},
                     {"choices", std::move(choices)},
                     {"sufficient", !advice.is_abandoned && advice.unsolved.empty()},
                     {"minimal", cheapest.is_minimal},
                     {"unsolved", json_of(advice.unsolved)}};
  }
  if (answer.headroom) {
    const auto& [scope, headroom] = *answer.headroom;
    all["headroom"] = {{"kinds", json_of(scope)},
                       {"vm_bytes", headroom.vm_bytes},
                       {"vms", headroom.survived},
                       {"vms_without_failure", headroom.fitting},
                       {"survived_now", headroom.is_survived_now}};
  }
  return all;
}

}  // namespace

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
