// Turns the events of a VM into the steps of the incidents that interrupted it.
#include <algorithm>
#include <cstdlib>
#include <utility>

#include "cluster/state/resource_view.h"
#include "cluster/state/volumes.h"
#include "node/incident/inquiry.h"

namespace failsim::incident {
namespace {

// The wait before an event with this reason came from the property.
struct Governor {
  Why::Code reason;
  ObjectKind kind;
  std::string_view property;
};
constexpr Governor kGovernors[] = {
    {Why::VOLUME_TIMEOUT, ObjectKind::kVm, "AutomaticCriticalErrorActionTimeout"},
    {Why::NO_GUEST_HEARTBEAT, ObjectKind::kVm, "HeartbeatTimeout"},
    {Why::APPLICATION_FAILED, ObjectKind::kVm, "HeartbeatTimeout"},
    {Why::RESTART_LIMIT, ObjectKind::kResource, "RestartThreshold"},
    {Why::RESTART_LIMIT, ObjectKind::kResource, "RetryPeriodOnFailure"},
    {Why::FAILOVER_LIMIT, ObjectKind::kGroup, "FailoverThreshold"},
    {Why::FAILOVER_LIMIT, ObjectKind::kGroup, "FailoverPeriod"},
};

bool is_zero(const Setting& setting) {
  return setting.value.empty() || setting.value.starts_with("0 ");
}

// Only a running VM has outages. A VM that was paused or still starting is restarted after the loss
// of its node all the same, and this step is then the only mention of it.
const char* takeover_without_outage(const Role& vm, const Record& takeover) {
  std::string before;
  bool is_restarted = false;
  for (const Record* event : between(vm.events, 0, takeover.wall_time_ns())) {
    if (!is(*event, "vm-state")) continue;
    if (event->wall_time_ns() < takeover.wall_time_ns()) before = field(*event, "to");
    is_restarted = event->number() > takeover.number() && field(*event, "to") == "TurningOn";
  }
  if (is_restarted && before == "Paused")
    return "@ had been paused, and [was|were] restarted on #. That is not counted as an outage.";
  if (before == "TurningOn" || before == "Restoring")
    return "@ [was|were] still starting, and failed over to #. That is not counted as an outage.";
  return is_restarted ? "@ [was|were] restarted on #." : "@ [was|were] assigned to #.";
}

}  // namespace

Setting Inquiry::setting_of(const Role& role, ObjectKind kind, std::string_view property,
                            std::int64_t time) const {
  if (role.row == nullptr) return {std::string(property), ""};
  const std::string object = kind == ObjectKind::kResource ? vm_resource(role.name)
                             : kind == ObjectKind::kVolume ? volume_of(*role.row)
                                                           : role.name;
  return history_.setting({kind, object}, property, time);
}

void Inquiry::add_vm_steps(const Role& vm) {
  std::int64_t started = 0;
  bool is_restore = false;
  for (const Record* event : vm.events) {
    const std::int64_t time = event->wall_time_ns();
    Draft* draft = outage_at(&vm, time);
    // A second failure may strike during an outage, and the oldest outages are not kept.
    if (is(*event, "owner") && reason_code(*event) == Why::OWNER_GONE) {
      if (const auto* absence = absence_behind(*event)) draft = absence->draft;
    }
    if (is(*event, "vm-operation-failed") && (draft == nullptr || draft->is_planned)) {
      follow_failed_operation(vm, *event);
    } else if (draft != nullptr && !is(*event, "vm-state")) {
      add_recovery_step(*draft, vm, *event);
    }
    if (draft == nullptr || !is(*event, "vm-state")) continue;
    const std::string to = field(*event, "to");
    if (to == "TurningOn" || to == "Restoring") {
      started = time;
      is_restore = to == "Restoring";
    } else if (to == "Running" && started != 0) {
      std::vector<Setting> settings = {setting_of(vm, ObjectKind::kVolume, "Speed", started)};
      if (!is_restore)
        settings.insert(settings.begin(), setting_of(vm, ObjectKind::kVm, "BootTime", started));
      std::erase_if(settings, is_zero);
      remark(*draft, *event,
             {is_restore ? "@ [was|were] restored from the saved state." : "@ finished booting.",
              vm.object(), settings});
      started = 0;
    }
  }
}

void Inquiry::add_recovery_step(Draft& draft, const Role& vm, const Record& event) {
  const std::int64_t time = event.wall_time_ns();
  if (is(event, "owner") || is(event, "group-owner")) return add_owner_step(draft, vm, event);
  if (is(event, "vm-preempted")) {
    return remark(draft, event,
                  {"@ [was|were] stopped to free memory for #.",
                   vm.object(),
                   {setting_of(vm, ObjectKind::kGroup, "Priority", time)},
                   field(event, "by")});
  }
  if (is(event, "vm-waits-for-room")) {
    draft.has_failure = true;
    return remark(draft, event, {"No node could take @.", vm.object()});
  }
  const bool is_vm_resource =
      is(event, "resource-state") && subject_of(event) == vm_resource(field(event, "group"));
  if (!event.kind().ends_with("-left-failed") && !is(event, "vm-operation-failed") &&
      !is(event, "group-cannot-leave") && !is_vm_resource)
    return;
  std::vector<Setting> settings;
  for (const Governor& governor : kGovernors) {
    if (reason_code(event) == governor.reason)
      settings.push_back(setting_of(vm, governor.kind, governor.property, time));
  }
  quote(draft, event, std::move(settings));
}

void Inquiry::add_owner_step(Draft& draft, const Role& role, const Record& event) {
  const std::int64_t time = event.wall_time_ns();
  const Why::Code reason = reason_code(event);
  if (reason == Why::LIVE_MIGRATION) return;
  const bool stays = field(event, "from") == field(event, "to");
  Remark step{stays ? "@ [was|were] restarted on #." : "@ failed over to #.",
              role.object(),
              {},
              field(event, "to")};
  if (!is_failover(event)) {
    bool is_forced = false;
    for (const Record* earlier : between(role.events, 0, time)) {
      if (is(*earlier, "vm-moves")) is_forced = reason_code(*earlier) == Why::NODE_DRAINED_BY_FORCE;
      if (is(*earlier, "owner") && earlier->number() < event.number()) is_forced = false;
    }
    step.pattern =
        is_forced ? "@ [was|were] turned off, and assigned to #." : "@ [was|were] moved to #.";
  } else if (reason == Why::OWNER_GONE) {
    const Duration delay = history_.cluster_value("ClusterGroupWaitDelay", time) * kSecond;
    if (!stays && delay != 0 &&
        !between(cold_starts_, time - delay - kSecond, time - delay + kSecond).empty()) {
      step.settings = {history_.setting("ClusterGroupWaitDelay", time)};
    }
    const Draft* outage = outage_at(&role, time);
    if (role.is_vm && outage == nullptr) {
      step.pattern = takeover_without_outage(role, event);
    } else if (role.is_vm && stays && draft.is_planned) {
      step.pattern = "@ [was|were] assigned to #.";
    } else if (role.is_vm && !stays && outage != &draft) {
      step.pattern = "@ [was|were] already down, and failed over to #.";
    }
  } else if (role.is_vm && reason == Why::MAY_RUN_AGAIN) {
    // The VM has waited for one of these, unless it has waited for memory or for an operator.
    const auto earlier = between(role.events, 0, time - 1);
    for (const std::string_view wait : {"RestartDelay", "RetryPeriodOnFailure"}) {
      const auto length =
          static_cast<Duration>(
              history_.value({ObjectKind::kResource, vm_resource(role.name)}, wait, time)
                  .value_or(0)) *
          kMillisecond;
      if (length != 0 && !earlier.empty() &&
          std::abs(time - earlier.back()->wall_time_ns() - length) < length / 2) {
        step.settings = {setting_of(role, ObjectKind::kResource, wait, time)};
      }
    }
  } else if (role.is_vm && reason != Why::SNAPSHOT_RESTORED) {
    step.settings =
        reason == Why::GUEST_LOST_QUORUM
            ? lease_settings(time)
            : std::vector{setting_of(role, ObjectKind::kResource,
                                     stays ? "RestartDelay" : "RestartThreshold", time)};
    // A start that a fault has refused makes the outage longer.
    for (const Harm harm : {Harm::kFailsOperation, Harm::kTakesMemory}) {
      const NodeId node = state_.names().find_node(field(event, "from"));
      for (const Suspect* suspect : blame_.for_harm(harm, node, nullptr, time, time).causes)
        draft_of(*suspect).may_have_contributed = true;
    }
  }
  remark(draft, event, step);
}

void Inquiry::follow_failed_operation(const Role& vm, const Record& event) {
  const std::int64_t time = event.wall_time_ns();
  const Why::Code reason = reason_code(event);
  // Only an error that a hypervisor reports can come from a fault.
  if (reason == Why::GUEST_FAILED || reason == Why::GUEST_LACKS_MEMORY ||
      reason == Why::GUEST_LOST_QUORUM) {
    const Harm harm =
        reason == Why::GUEST_LACKS_MEMORY ? Harm::kTakesMemory : Harm::kFailsOperation;
    const std::int64_t from = blame_.before(time, kSecond);
    Verdict verdict = blame_.for_harm(Harm::kCrashesGuest, kNoNode, &vm, from, time);
    if (verdict.is_empty()) verdict = blame_.for_harm(harm, event.node(), nullptr, from, time);
    return quote(draft_for(verdict, "An operation on " + vm.name + " failed.", time), event);
  }
  quote(draft_for({Cause::Kind::kCluster, "An operation on " + vm.name + " failed."}, time), event);
}

void Inquiry::follow_adapters(const Role& vm) {
  Draft* draft = nullptr;
  Interruption open;
  for (const Record* event : vm.events) {
    const std::int64_t time = event->wall_time_ns();
    if (is(*event, "vm-disconnected") && draft == nullptr) {
      draft = event->context().is_requested()
                  ? &requested(*event, "'s request left VMs without their network.")
                  : broken_network_of(event->node(), time);
      if (draft == nullptr) draft = &draft_for(Verdict(), "VMs lost their network.", time);
      networks_.begin(vm.object(), time, *draft);
      open = {.name = vm.name, .start_ns = time, .from = name_of(event->node())};
      quote(*draft, *event);
    } else if (draft != nullptr &&
               (is(*event, "vm-reconnected") ||
                (is(*event, "vm-state") &&
                 (field(*event, "to") == "TurnedOff" || field(*event, "to") == "Saved")))) {
      open.end_ns = time;
      open.to = name_of(event->node());
      add_interruption(*std::exchange(draft, nullptr), vm, open);
    }
  }
  if (draft == nullptr) return;
  if (vm.row == nullptr || vm.row->disconnected_ns() == 0)
    open.end_ns = vm.events.back()->wall_time_ns();
  add_interruption(*draft, vm, open);
}

}  // namespace failsim::incident
