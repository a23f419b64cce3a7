#include "tools/scenario/processes/condition_wait.h"

#include <algorithm>
#include <memory>
#include <set>

#include <boost/algorithm/string/join.hpp>

#include "storage/observations.h"
#include "tools/backend/client/nodes.h"
#include "tools/scenario/condition_count.h"
#include "tools/scenario/event_tally.h"
#include "tools/scenario/field.h"

namespace failsim::cli {
namespace {

constexpr std::chrono::milliseconds kBetweenConditionLooks{100};
// A request gives up after this time, so that an election does not delay the timeout.
constexpr std::chrono::milliseconds kWaitRequestLimit{2'000};

// Checks that the object of an operand exists, and gives it the spelling that the cluster uses.
class ObjectLookup {
 public:
  ObjectLookup(Client& client, const scenario::Condition& condition) : client_(client) {
    for (const scenario::Operand* operand : operands_of(condition)) {
      if (operand->field == "exists") may_be_missing_.insert(operand->object);
    }
  }

  void resolve(scenario::Condition& condition) {
    for (scenario::Condition& part : condition.operands) resolve(part);
    if (condition.form != scenario::Condition::Form::kComparison) return;
    resolve(condition.comparison);
    if (condition.comparison.other) resolve(*condition.comparison.other);
  }

 private:
  void resolve(scenario::Operand& operand) {
    if (operand.counted) {
      auto counted = std::make_shared<scenario::Condition>(*operand.counted);
      resolve(*counted);
      operand.counted = std::move(counted);
      return;
    }
    if (operand.object.empty() || operand.subject == "event" || wildcard_kind(operand)) return;
    try {
      look_up(operand);
    } catch (Failure& failure) {
      if (failure.exit != kExitNotFound) throw;
      if (may_be_missing_.contains(operand.object)) return;
      if (operand.subject != "property") {
        failure.error.next = "To wait until it is created, begin the condition with: " +
                             scenario::subject_text(operand.subject, operand.object) +
                             ".exists and ...";
      }
      throw;
    }
  }

  void look_up(scenario::Operand& operand) {
    if (operand.subject == "property") {
      const std::size_t slash = operand.object.rfind('/');
      client_.get("/v1/property?object=" + percent_encoded(operand.object.substr(0, slash)) +
                  "&name=" + percent_encoded(operand.object.substr(slash + 1)));
      return;
    }
    const std::string type = operand.subject == "migration" ? "vm" : operand.subject;
    const json::value found =
        client_.get("/v1/objects/" + type + "/" + percent_encoded(operand.object));
    if (type == "vm" || type == "node") operand.object = text_in(found.as_object(), "name");
  }

  Client& client_;
  std::set<std::string> may_be_missing_;
};

}  // namespace

scenario::Condition observable_condition(Result<scenario::Condition> parsed) {
  if (!parsed) fail_usage(parsed.error().message, parsed.error().next);
  for (const scenario::Operand* operand : operands_of(parsed.value())) {
    if (operand->subject == "event" && scenario::is_quorum_event(operand->object)) {
      fail_usage("Only a scenario can observe an event that a node writes without quorum.",
                 "Wait for: not cluster.quorum");
    }
    const scenario::Field* field = scenario::find_field(operand->subject, operand->field);
    const bool needs_scenario =
        operand->subject == "answer" || operand->subject == "fault" ||
        (operand->subject == "task" && !parse_count(operand->object, 1, UINT64_MAX));
    if (!needs_scenario && (field == nullptr || !field->is_virtual_only)) continue;
    fail_usage(to_text(*operand) + " exists only in " +
                   (needs_scenario ? "a scenario." : "the simulation."),
               "Wait for the state of a VM, group, node or other object instead.");
  }
  if (!is_possible(parsed.value())) {
    fail_usage("The condition contradicts itself, so it can never be met.", "Correct it.");
  }
  return parsed.take();
}

ConditionWait::ConditionWait(const ClusterDirectory& directory,
                             const ClusterDescription& description, scenario::Condition condition,
                             std::optional<std::uint64_t> since)
    : client_(directory, description, kWaitRequestLimit),
      condition_(std::move(condition)),
      since_(since),
      began_(client_.clock().now_ns(observation_clock())),
      cluster_(directory, description, kBetweenConditionLooks),
      view_(cluster_),
      watch_(std::in_place, condition_, cluster_, view_.values(), began_, UINT64_MAX) {}

std::optional<bool> ConditionWait::look() {
  cluster_.refresh();
  if (!newest_at_start_ && cluster_.sample().is_state_current) begin_with_quorum();
  view_.update(cluster_.sample().taken_at);
  if (newest_at_start_) count_events();
  return can_evaluate() ? std::optional(watch_->reaches(true)) : std::nullopt;
}

void ConditionWait::count_events() {
  for (; events_seen_ < cluster_.events().size(); ++events_seen_) {
    const pb::EventRecord& event = cluster_.events()[events_seen_];
    if (event.number() > since_.value_or(*newest_at_start_)) view_.count(event);
  }
}

bool ConditionWait::has_seen(std::uint64_t event) {
  cluster_.refresh();
  return cluster_.last_event() >= event;
}

std::optional<Duration> ConditionWait::run(Duration timeout) {
  while (true) {
    const std::optional<bool> is_met = look();
    const Duration waited = cluster_.poller().now() - began_;
    if (is_met.value_or(false)) return waited;
    const Duration limit =
        is_met ? timeout : std::max(timeout, kWaitRequestLimit.count() * kMillisecond);
    if (waited >= limit) return std::nullopt;
    cluster_.poller().wait(limit - waited);
  }
}

std::string ConditionWait::values_text() {
  std::set<std::string> values;
  for (const scenario::Operand* operand : operands_of(condition_)) {
    if (wildcard_kind(*operand)) continue;
    const std::optional<std::string> value =
        is_known(*operand) ? value_of(*operand, view_.values()) : std::nullopt;
    values.insert(to_text(*operand) + " is " + value.value_or("unknown"));
  }
  return boost::join(values, ", ");
}

// Checks the names, and finds out which events belong to the past.
void ConditionWait::begin_with_quorum() {
  client_.prefer(cluster_.leader());
  try {
    ObjectLookup(client_, condition_).resolve(condition_);
  } catch (const Failure& failure) {
    if (!is_absence(failure)) throw;
    return;  // Quorum was lost again, so a later round does this.
  }
  newest_at_start_ = cluster_.last_event();
  // Events reveal states that end between two looks. A count is too slow to redo for each event.
  const auto is_count = [](const scenario::Operand* one) { return one->counted != nullptr; };
  if (std::ranges::none_of(operands_of(condition_), is_count)) {
    watch_.emplace(condition_, cluster_, view_.values(), began_, std::nullopt);
  }
}

bool ConditionWait::can_evaluate() const {
  if (cluster_.sample().as_of < began_ || (!newest_at_start_ && cluster_.leader() != kNoNode))
    return false;
  return std::ranges::all_of(operands_of(condition_),
                             [this](const scenario::Operand* one) { return is_known(*one); });
}

// A comparison with an unknown value is false, so its negation would be met by mistake.
bool ConditionWait::is_known(const scenario::Operand& operand) const {
  if (operand.subject == "event") return newest_at_start_.has_value();
  const scenario::Field* field = scenario::find_field(operand.subject, operand.field);
  const bool is_observed = field != nullptr && field->of == nullptr;
  if (is_observed && (operand.subject == "cluster" || operand.subject == "node")) return true;
  if (is_observed && operand.field == "restarts") return cluster_.sample().is_state_current;
  // Once a VM has been seen, its disk shows whether it executes.
  if (is_observed && operand.subject == "vm") return cluster_.state() != nullptr;
  return cluster_.sample().is_state_current;
}

}  // namespace failsim::cli
