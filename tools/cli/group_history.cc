#include "tools/cli/group_history.h"

#include "cluster/event/event_table.h"

namespace failsim::cli {
namespace {

// The history shows results, and leaves out the steps that lead to them.
bool is_intermediate_step(const json::object& event) {
  const std::string kind = text_in(event, "kind");
  const std::string to = enum_name_in(event, "to"_opt);
  if (is_event(kind, "resource-state")) return to.ends_with("Pending");
  if (is_event(kind, "vm-state")) return to != "Running" && to != "TurnedOff" && to != "Paused";
  if (is_event(kind, "migration-state")) return to != "Canceled" && to != "Failure";
  if (is_event(kind, "digest")) return flag_in(event, "match");
  return is_event(kind, "task") || is_event(kind, "job-state") || is_event(kind, "migrated") ||
         is_event(kind, "pages-complete");
}

}  // namespace

std::vector<GroupHistoryLine> group_history(const std::string& vm, const json::array& events) {
  std::vector<GroupHistoryLine> history;
  std::string owner;
  for (const json::value& value : events) {
    const json::object& event = value.as_object();
    const std::string object = text_in(event, "object");
    const std::string kind = text_in(event, "kind");
    const bool is_of_group = object == "vm/" + vm || object == "group/" + vm ||
                             (object.starts_with("resource/") && text_in(event, "group"_opt) == vm);
    const bool is_of_owner = is_event(kind, "node-state") && object == "node/" + owner;
    if ((!is_of_group && !is_of_owner) || is_intermediate_step(event)) continue;
    // The source node of a failed migration may no longer own the VM.
    if (!text_in(event, "node").empty() && !is_event(kind, "migration-failed")) {
      owner = text_in(event, "node");
    }
    // Earlier events are about a deleted group of the same name.
    if (is_event(kind, "vm-created") || is_event(kind, "group-created")) history.clear();
    history.push_back({text_in(event, "time"), text_in(event, "message")});
  }
  return history;
}

}  // namespace failsim::cli
