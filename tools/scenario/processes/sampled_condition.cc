#include "tools/scenario/processes/sampled_condition.h"

#include <algorithm>
#include <utility>

namespace failsim::cli {

SampledCondition::SampledCondition(const scenario::Condition& condition, ProcessObserver& cluster,
                                   scenario::Look look, Time began,
                                   std::optional<std::uint64_t> since)
    : condition_(condition),
      cluster_(cluster),
      look_(std::move(look)),
      began_(began),
      looks_back_(since.has_value()),
      last_event_(since ? *since : cluster.newest_event()) {}

scenario::Look SampledCondition::values() {
  return [this](const std::string& subject, const std::string& object, const std::string& field) {
    const std::optional<std::string> past = past_.look(subject, object, field);
    return past ? past : look_(subject, object, field);
  };
}

// On a busy machine a guest may not write for a while, so only a long gap breaks a hold.
bool SampledCondition::certainly_is(bool value) {
  const auto is_so_if = [&](bool executes) {
    cluster_.assumption() = {(value ? 1 : 5) * kSecond, executes};
    return holds(condition_, values()) == value;
  };
  const bool is_so = is_so_if(false) && is_so_if(true);
  cluster_.assumption() = {};
  return is_so;
}

bool SampledCondition::reaches(bool value) {
  const auto is_answer = [](const scenario::Operand* one) { return one->subject == "answer"; };
  if (std::ranges::all_of(operands_of(condition_), is_answer)) return certainly_is(value);
  if (cluster_.sample().as_of < began_) return false;
  const std::vector<pb::EventRecord>& events = cluster_.events();
  const auto first = std::ranges::upper_bound(events, last_event_, {}, &pb::EventRecord::number);
  // A watch that looks back must not be satisfied by a value that the last command has replaced.
  for (auto event = events.end(); !looks_back_ && event != first;) past_.undo(*--event);
  for (auto event = first; event != events.end(); ++event) {
    if (event->number() > last_failover_ && past_.enter_failover(*event)) {
      last_failover_ = event->number();
      if (certainly_is(value)) return true;
    }
    last_event_ = event->number();
    if (past_.apply(*event) && certainly_is(value)) return true;
  }
  past_ = {};
  return certainly_is(value);
}

}  // namespace failsim::cli
