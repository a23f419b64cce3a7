#include "tools/scenario/processes/past_values.h"

#include <string_view>

#include "cluster/event/event_record.h"
#include "tools/scenario/field.h"

namespace failsim::cli {
namespace {

struct FieldChange {
  EventKindName kind;
  std::string_view subject;
  std::string_view field;
};
constexpr FieldChange kFieldChanges[] = {{"migration-state", "migration", "state"},
                                         {"vm-state", "vm", "state"},
                                         {"owner", "vm", "owner"},
                                         {"node-state", "node", "state"},
                                         {"group-owner", "group", "owner"},
                                         {"resource-state", "resource", "state"}};

}  // namespace

bool PastValues::set(const pb::EventRecord& event, const pb::EventRecord::Field& value) {
  for (const auto& [kind, subject, field] : kFieldChanges) {
    if (!is_event(event.kind(), kind)) continue;
    const std::string name = event.object().substr(event.object().find('/') + 1);
    const std::string word = scenario::without_spaces(field_text(value));
    values_[{std::string(subject), name, std::string(field)}] = word.empty() ? "none" : word;
    return true;
  }
  return false;
}

void PastValues::undo(const pb::EventRecord& event) {
  set(event, event_field(event, "from"));
}

// A failover waits until the former guest is certainly frozen or dead.
bool PastValues::enter_failover(const pb::EventRecord& event) {
  if (!is_event(event.kind(), "owner") || !is_failover(event)) return false;
  undo(event);
  values_[{"vm", vm_of(event), "executing"}] = "false";
  values_[{"vm", vm_of(event), "executes_on"}] = "none";
  return true;
}

bool PastValues::apply(const pb::EventRecord& event) {
  if (is_event(event.kind(), "vm-state")) {
    values_.erase({"vm", vm_of(event), "executing"});
    values_.erase({"vm", vm_of(event), "executes_on"});
  }
  return set(event, event_field(event, "to"));
}

std::optional<std::string> PastValues::look(const std::string& subject, const std::string& object,
                                            const std::string& field) const {
  // An event is stored under the short name of its field.
  const scenario::Field* const known = scenario::find_field(subject, field);
  const bool has_short_name =
      known != nullptr && known->property != nullptr && !known->property->names.scenario.empty();
  const auto found = values_.find(
      {subject, object, has_short_name ? std::string(known->property->names.scenario) : field});
  return found == values_.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace failsim::cli
