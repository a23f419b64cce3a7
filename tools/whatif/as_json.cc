#include <ostream>

#include <boost/json/serialize.hpp>

#include "tools/client/json.h"
#include "tools/whatif/answer.h"
#include "tools/whatif/phrases.h"

namespace failsim::whatif {
namespace {

namespace json = boost::json;

json::value text_or_null(const std::string& text) {
  return text.empty() ? json::value() : json::value(text);
}

json::object json_of(const Fate& fate, const Names& names) {
  const bool has_arrived = fate.kind == Fate::Kind::kRestarts || fate.kind == Fate::Kind::kMoves;
  return {{"name", fate.group},
          {"fate", name(fate.kind)},
          {"from", names.nodes.at(fate.from)},
          {"owner_node", names.nodes.at(fate.to)},
          {"after_ms", has_arrived ? json::value(fate.after / kMillisecond) : json::value()},
          {"rule", text_or_null(fate.rule)},
          {"reason", text_or_null(fate.reason)}};
}

json::object json_of(const Outcome& outcome, const Names& names) {
  json::array groups;
  for (const Fate& fate : outcome.fates) groups.push_back(json_of(fate, names));
  return {{"kind", name(outcome.of.kind)},
          {"of", json::array(outcome.of.of.begin(), outcome.of.of.end())},
          {"verdict", name(verdict_of(outcome))},
          {"votes", outcome.votes},
          {"votes_left", outcome.votes_left},
          {"quorum", outcome.has_quorum},
          {"down", outcome.down()},
          {"spare_bytes", outcome.spare_bytes},
          {"lacking_bytes", outcome.lacking_bytes},
          {"recovery_ms", outcome.recovery / kMillisecond},
          {"groups", std::move(groups)}};
}

}  // namespace

// Case by case, so that no more than one is in memory twice.
void write_json(const Answer& answer, std::ostream& out) {
  const Outlook& outlook = answer.as_it_is;
  out << "{\"cluster\":" << json::value(outlook.state.cluster().name())
      << ",\"changes\":" << json::array(answer.changes.begin(), answer.changes.end())
      << ",\"cases\":[";
  for (std::size_t i = 0; i < outlook.outcomes.size(); ++i) {
    json::object one = json_of(outlook.outcomes[i], outlook.names);
    if (answer.changed) {
      one["differs"] = differ(outlook.outcomes[i], answer.changed->outcomes[i]);
      one["changed"] = json_of(answer.changed->outcomes[i], outlook.names);
    }
    out << (i == 0 ? "" : ",") << json::serialize(one);
  }
  out << "]}\n" << std::flush;
}

}  // namespace failsim::whatif
