#include "node/loop/step_log.h"

#include "cluster/event/event_record.h"
#include "cluster/event/sentence.h"
#include "cluster/state/node_ids.h"

namespace failsim::node {
namespace {

// Some facts consist of a bare value, which the checkers read.
std::string fact_clause(const Fact& fact) {
  if (fact.kind == "leader") {
    return fact.text == "none" ? "no Raft leader is known" : fact.text + " is the Raft leader";
  }
  if (fact.kind == "snapshot-installed") {
    return "this node received the cluster database up to Raft log entry " + fact.text;
  }
  if (fact.kind == "recovery-epoch") return "quorum was forced, in recovery epoch " + fact.text;
  return fact.text;
}

}  // namespace

std::vector<StepLogLine> log_lines_of_step(const Member& member, const Effects& effects) {
  const ClusterState& state = member.state();
  std::vector<StepLogLine> lines;
  lines.reserve(effects.trace.size());
  for (const Fact& fact : effects.trace) {
    lines.push_back({Level::kInfo, fact.kind + ": " + fact_clause(fact)});
  }
  for (const std::uint64_t number : effects.new_events) {
    const auto found = state.events().find(number);
    if (found == state.events().end()) continue;  // The same step has trimmed it.
    const pb::EventRecord& event = *found->second;
    if (is_event(event.kind(), "task") || is_event(event.kind(), "property")) continue;
    const pb::Node* node = state.node(event.node());
    const bool is_up = node != nullptr && node->state() == pb::NODE_UP;
    if ((is_up ? node->id() : member.leader()) != member.self()) continue;
    const bool is_routine = standing_of(event).level == EventLevel::kInformation;
    // The level Error is reserved for failures of the node's own process.
    lines.push_back({is_routine ? Level::kInfo : Level::kWarning,
                     "event " + std::to_string(number) + ": " +
                         sentence_of(event, node_name_in_event(state, event))});
  }
  return lines;
}

}  // namespace failsim::node
