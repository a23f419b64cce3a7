// Derives the interruptions of roles without a VM from the events of their resources. Such a role
// is interrupted from the moment that a resource is lost until every lost resource is back.
#include <algorithm>

#include "cluster/state/resource_view.h"
#include "node/incident/inquiry.h"

namespace failsim::incident {

// Returns null if the resource went offline in an orderly way, and not for a move.
Draft* Inquiry::cause_of_lost_resource(const Role& role, const Record& event, const Record* move) {
  const std::int64_t time = event.wall_time_ns();
  const std::string resource = subject_of(event);
  if (field(event, "to") == "Failed") {
    if (event.context().is_requested())
      return &requested(event, " made the resource " + resource + " fail.");
    if (reason_code(event) == Why::NO_NETWORK) {
      if (Draft* draft = broken_network_of(event.node(), time)) return draft;
    } else if (const auto set = between(resource_settings_[event.object()], 0, time);
               !set.empty() && field(*set.back(), "value") != "0") {
      return &requested(
          *set.back(), " set " + field(*set.back(), "name") + " of the resource " + resource + ".");
    }
    return &draft_for(Verdict(), "The resource " + resource + " failed.", time);
  }
  if (role.is_vm || state_.core_groups().contains(role.name) || field(event, "from") != "Online")
    return nullptr;
  if (move != nullptr && is(*move, "group-moves")) return &origin_of_move(role, *move);
  if (move != nullptr) return drains_.at(object_of(move->node()), move->wall_time_ns());
  if (field(event, "to") != "Offline" || event.context().is_requested()) return nullptr;
  const Episodes::Episode* absence = absences_.latest(object_of(event.node()), time);
  return absence != nullptr
             ? absence->draft
             : &draft_for(Verdict(), name_of(event.node()) + " became unreachable.", time);
}

void Inquiry::follow_resources(const Role& role) {
  Draft* draft = nullptr;
  Interruption open;
  std::set<std::string> lost;
  const Record* move = nullptr;
  const auto close = [&](std::int64_t time) {
    open.end_ns = time;
    if (time != 0) failed_resources_.end(role.object(), time);
    if (!role.is_vm) add_interruption(*draft, role, open);
    draft = nullptr;
    lost.clear();
  };
  for (const Record* event : role.events) {
    const std::int64_t time = event->wall_time_ns();
    if (is(*event, "group-moves") || is(*event, "group-cannot-leave")) move = event;
    if (is(*event, "group-owner")) move = nullptr;
    const bool is_change =
        is(*event, "resource-state") && subject_of(*event) != vm_resource(field(*event, "group"));
    if (draft == nullptr) {
      draft = is_change ? cause_of_lost_resource(role, *event, move) : nullptr;
      if (draft == nullptr) continue;
      open = {.name = role.name, .start_ns = time, .from = name_of(event->node())};
      const Episodes::Episode* absence = absences_.latest(object_of(event->node()), time);
      if (absence != nullptr && absence->draft == draft && field(*event, "to") == "Offline") {
        open.start_ns = std::max(absence->from, draft->incident.start_ns);
        open.is_estimate = draft->suspect == nullptr || !draft->suspect->stops_guests();
      }
      failed_resources_.begin(role.object(), time, *draft);
    }
    if (!is_change) {
      if (!role.is_vm) add_recovery_step(*draft, role, *event);
      if (is(*event, "resource-removed")) lost.erase(event->object());
      const bool is_given_up =
          is(*event, "group-deleted") || field(*event, "task_kind") == "offline";
      if (lost.empty() || is_given_up) close(time);
      continue;
    }
    const ObjectName resource{ObjectKind::kResource, subject_of(*event)};
    if (field(*event, "to") == "Failed") {
      quote(*draft, *event,
            {history_.setting(resource, "RestartDelay", time),
             history_.setting(resource, "RestartThreshold", time)});
    }
    if (field(*event, "to") != "Online") {
      lost.insert(event->object());
    } else if (lost.erase(event->object()) != 0 && lost.empty()) {
      open.to = name_of(event->node());
      Remark online{"@ [was|were] online again on #.", "group/" + role.name, {}, open.to};
      if (history_.value(resource, "OnlineTime", time).value_or(0) != 0)
        online.settings = {history_.setting(resource, "OnlineTime", time)};
      remark(*draft, *event, online);
      close(time);
    }
  }
  if (draft == nullptr) return;
  const bool is_down =
      std::ranges::any_of(state_.resources_of(role.name), [](const pb::Resource* resource) {
        return resource->wanted() && resource->state() != pb::RESOURCE_ONLINE;
      });
  draft->is_unresolved = draft->is_unresolved || is_down;
  close(is_down ? 0 : role.events.back()->wall_time_ns());
}

}  // namespace failsim::incident
