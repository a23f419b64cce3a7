#include "tools/analysis/whatif/outcomes.h"

#include <algorithm>
#include <map>

#include "cluster/planner/order.h"
#include "cluster/state/affinity.h"
#include "cluster/state/needs.h"
#include "cluster/state/placement_demand.h"
#include "cluster/state/placement_filters.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/volumes.h"

namespace failsim::whatif {
namespace {

void tell(GroupOutcome& affected, std::string_view rule, std::string reason) {
  affected.rule = rule;
  affected.reason = std::move(reason);
}

std::string why_unavailable(const ClusterState& state, const pb::SharedVolume& volume) {
  if (volume.is_offline() || !has_pool(state) || !lacks_copies(state, volume))
    return "no remaining node can reach " + volume.name();
  return volume.name() + " is offline: " + missing_copies(state, volume);
}

// Reports the planner's reason why the group is down or has not moved.
void explain_wait(const ClusterState& state, const planner::Plan& plan, const pb::Vm& group,
                  const Names& names, GroupOutcome& affected) {
  if (!plan.waits.empty()) {
    tell(affected, plan.waits.front().rule, with_own_names(plan.waits.front().reason, names));
  } else if (group.is_unclustered()) {
    tell(affected, planner::filter_of(planner::FilterId::kClustered).label,
         "it can run only on its own node");
  } else if (affected.kind == GroupOutcome::Kind::kDown &&
             planner::priority_of(state, group) == 0) {
    tell(affected, kRuleOfNoAutoStart, "its Priority is 0");
  } else if (affected.kind == GroupOutcome::Kind::kDown) {
    tell(affected, "resources", "one of its resources does not come online");
  } else {
    tell(affected, "migration",
         state.node(group.owner())->paused() ? "it is not moved" : "the cluster refuses the drain");
  }
}

// Anti-affinity that is not enforced gives way if no other node can take the group.
void explain_conflict(const ClusterState& state, const pb::Vm& group, const Names& names,
                      GroupOutcome& affected) {
  if (affinity_names(state, group.name(), kAntiAffinity).empty()) return;
  if (state.cluster_dword("ClusterEnforcedAntiAffinity") != 0) return;
  const planner::Demand demand(state, &group, pb::TRIGGER_FAILOVER, planner::Way::kOwnership);
  if (!demand.conflicts.contains(group.owner())) return;
  tell(affected, kAntiAffinity,
       "it shares " + names.nodes.at(group.owner()) +
           " with a group of the same anti-affinity class");
}

std::optional<std::int64_t> last_preemption_of(const pb::Vm& vm) {
  std::optional<std::int64_t> start;
  for (const pb::Outage& outage : vm.outages()) {
    if (outage.cause() == pb::Outage::PREEMPTION) start = outage.start_ns();
  }
  return start;
}

}  // namespace

bool is_in_service(const ClusterState& state, const pb::Vm& group) {
  if (runs(state, group)) return true;
  const bool is_under_way =
      group.moves_to() != kNoNode ||
      (is_wanted(state, group) && group_state(state, group) == GroupState::kPending);
  return is_under_way && !interrupting_need(state, group);
}

void explain_outcome(const ClusterState& state, planner::Explainer& explainer, const Names& names,
                     GroupOutcome& affected) {
  const pb::Vm& group = *state.group(affected.group);
  if (const std::optional<VmFile> file = lost_file(state, group)) {
    return tell(affected, kRuleOfVolume,
                with_own_names(why_unavailable(state, volume_named(state, file->volume)), names));
  }
  if (owner_lives(state, group) && !group.waits_for_room()) {
    if (const std::optional<Need> need = interrupting_need(state, group)) {
      const bool is_link = need->rule == NeedId::kAdapter || need->rule == NeedId::kAddress;
      return tell(affected, is_link ? kRuleOfNetwork : rule_of(need->rule).label,
                  (need->rule == NeedId::kAdapter ? "it is disconnected, because " : "") +
                      with_own_names(need->problem, names));
    }
    if (lacks_client_network(state, group)) {
      return tell(affected, kRuleOfNetwork,
                  "it is unreachable, because " + names.nodes.at(group.owner()) +
                      " has no client network left");
    }
  }
  explain_wait(state, explainer.plan_for(group), group, names, affected);
}

std::vector<GroupOutcome> outcomes_of(const DryRun& before, const DryRun& after, const Case& one,
                                      Time lost_at, const Names& names) {
  const NodeId drained = one.drained;
  const ClusterState& state = after.state();
  std::map<std::string, DryRun::Trace> concerned = after.traces();
  if (drained != kNoNode) {
    for (const pb::Vm* group : state.groups_on(drained)) concerned.try_emplace(group->name());
  }
  planner::Explainer explainer(state, {after.now() + state.cluster().passed_ns(), after.now()});
  std::vector<GroupOutcome> groups;
  for (const auto& [name, trace] : concerned) {
    const pb::Vm& was = *before.state().group(name);
    const pb::Vm& is = *state.group(name);
    GroupOutcome affected{GroupOutcome::Kind::kStaysOff, name, was.owner(), is.owner(), 0, "", ""};
    if (!is_in_service(before.state(), was)) {
      if (affected.from == affected.to) continue;
    } else if (!runs(state, is) || is.owner() == drained) {
      affected.kind = runs(state, is) ? GroupOutcome::Kind::kStuck : GroupOutcome::Kind::kDown;
      explain_outcome(state, explainer, names, affected);
    } else {
      const bool has_stopped = trace.runs_since > before.now();
      // A VM that is saved for another one and then restored keeps its boot.
      const bool has_made_room = last_preemption_of(is) != last_preemption_of(was);
      const bool has_run_on = was.boot_id() == is.boot_id() && !has_made_room;
      // A VM that only pauses while its volume changes coordinator neither moves nor restarts.
      if (affected.from == affected.to && (!has_stopped || has_run_on)) continue;
      const bool has_failed_address =
          is.only_group() && !one.interfaces.empty() && was.owner() != drained;
      const bool is_planned = one.kind == CaseKind::kDrain ||
                              (has_run_on && owner_lives(state, was) && !has_failed_address);
      affected.kind = is_planned ? GroupOutcome::Kind::kMoves : GroupOutcome::Kind::kRestarts;
      affected.after = is_planned ? trace.touched_at - before.now()
                                  : std::max<Duration>(0, trace.runs_since - lost_at);
      explain_conflict(state, is, names, affected);
    }
    groups.push_back(std::move(affected));
  }
  return groups;
}

}  // namespace failsim::whatif
