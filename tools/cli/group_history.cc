#include "tools/cli/group_history.h"

#include <optional>

#include "cluster/event/event_table.h"

namespace failsim::cli {
namespace {

// Of a resource of the group.
std::optional<std::string> state_of_resource(const json::object& event) {
  if (enum_name_in(event, "to").ends_with("Pending")) return std::nullopt;
  const std::string reason = text_in(event, "reason");
  const std::string name = text_in(event, "object").substr(sizeof "resource/" - 1);
  return "Resource " + name + " is " + enum_name_in(event, "to") +
         (reason.empty() ? "." : ": " + reason);
}

std::string change_of_owner(const json::object& event) {
  const std::string from = text_in(event, "from");
  const std::string to = text_in(event, "to");
  const std::string reason = text_in(event, "reason");
  const std::string way = from == to ? "on " + to : "from " + from + " to " + to;
  if (reason == kLiveMigration) return "The VM was live-migrated " + way + ".";
  if (reason == kQuickMigration) return "The VM was quick-migrated " + way + ".";
  if (reason == kMovedWithoutVm) return "The group moved " + way + ".";
  if (reason == kMovedWhileOff) return "The VM was moved " + way + " while it was off.";
  return "The group was restarted " + way + ": " + reason + ".";
}

// Describes a stable VM state; transitional states are left out.
std::optional<std::string> rest(const json::object& event) {
  const std::string state = enum_name_in(event, "to");
  if (state == "Running") return "The VM is running on " + text_in(event, "node") + ".";
  if (state == "TurnedOff") return "The VM is off.";
  if (state == "Paused") return "The VM is paused.";
  return std::nullopt;
}

std::optional<std::string> end_of_migration(const json::object& event) {
  const std::string state = enum_name_in(event, "to");
  if (state == "Canceled") return "The migration was canceled.";
  if (state == "Failure") return "The migration failed.";
  return std::nullopt;
}

std::optional<std::string> sentence(const json::object& event) {
  const std::string kind = text_in(event, "kind");
  if (kind == "resource-state") return state_of_resource(event);
  if (kind == "vm-preempted") {
    return "The VM was preempted to free memory for " + text_in(event, "by") + ".";
  }
  if (kind == "vm-created" || kind == "group-created")
    return "The group was created on " + text_in(event, "node") + ".";
  if (kind == "owner" || kind == "group-owner") return change_of_owner(event);
  if (kind == "vm-state") return rest(event);
  if (kind == "guest") return "Action inside the guest: " + text_in(event, "does") + ".";
  if (kind == "storage-moved") return "The VM's storage moved to " + text_in(event, "to") + ".";
  if (kind == "migration-state") return end_of_migration(event);
  if (kind == "vm-moves" || kind == "group-moves") {
    const bool is_asked = text_in(event, "reason") == "a client asked for it";
    if (is_asked) return "A client requested a move to " + text_in(event, "target") + ".";
    return "The cluster is moving the group to " + text_in(event, "target") + ": " +
           text_in(event, "reason") + ".";
  }
  if (kind == "vm-operation-failed") {
    return "An operation failed (" + text_in(event, "method") + "): " + text_in(event, "reason");
  }
  if (kind == "group-left-failed" || kind == "vm-left-failed" || kind == "vm-waits-for-room")
    return text_in(event, "reason");
  if (kind == "property") {
    return "A client set " + text_in(event, "name") + " to " + plain_in(event, "value") + ".";
  }
  return std::nullopt;
}

}  // namespace

std::vector<GroupHistoryLine> group_history(const std::string& vm, const json::array& events) {
  std::vector<GroupHistoryLine> story;
  std::string owner;
  for (const json::value& value : events) {
    const json::object& event = value.as_object();
    const std::string object = text_in(event, "object");
    const bool is_of_vm = object == "vm/" + vm || object == "group/" + vm ||
                          (object.starts_with("resource/") && text_in(event, "group") == vm);
    if (is_of_vm && !text_in(event, "node").empty()) owner = text_in(event, "node");
    std::optional<std::string> text;
    if (is_of_vm) {
      text = sentence(event);
    } else if (text_in(event, "kind") == "node-state" && object == "node/" + owner) {
      text = "Owner node " + owner + " is " + enum_name_in(event, "to") + ": " +
             text_in(event, "reason") + ".";
    }
    const std::string kind = text_in(event, "kind");
    const bool begins = is_of_vm && (kind == "vm-created" || kind == "group-created");
    if (begins) story.clear();  // what came before was of another one of that name
    if (text) story.push_back({text_in(event, "time"), *text});
  }
  return story;
}

}  // namespace failsim::cli
