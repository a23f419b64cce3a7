#include "tools/analysis/whatif/rolling/group_watch.h"

#include <utility>

#include "cluster/base/units.h"
#include "cluster/planner/order.h"
#include "cluster/state/homes.h"
#include "cluster/state/needs.h"

namespace failsim::whatif {
namespace {

// Returns a rule and a reason.
std::pair<std::string, std::string> why_stopped(const ClusterState& state, const pb::Vm& group,
                                                const Names& names) {
  if (group.stopped_with_host()) return {"not clustered", "it stops while its node reboots"};
  if (group.is_preempted()) return {"Priority", "a VM of higher priority needs its memory"};
  if (const std::optional<Need> need = interrupting_need(state, group)) {
    return {std::string(rule_of(need->rule).label), with_own_names(need->problem, names)};
  }
  if (group.only_group()) return {"role", "a role without a VM goes offline to move"};
  if (group.moves_to() == kNoNode) return {"resources", "one of its resources is not online"};
  const bool is_by_priority =
      !state.is_set(ObjectKind::kVm, group.name(), "DefaultMoveType") &&
      planner::priority_of(state, group) < state.cluster_dword("MoveTypeThreshold");
  return {is_by_priority ? "MoveTypeThreshold" : "DefaultMoveType",
          "it moves to " + names.nodes.at(group.moves_to()) + " without live migration"};
}

std::string why_paused(const MigrationForecast& migration) {
  const std::string pause =
      "its live migration pauses it for " +
      show_duration_ms(static_cast<std::uint64_t>(migration.downtime / kMillisecond));
  if (!migration.succeeds()) return pause + " and then fails, because " + migration.failure;
  return pause + ", because its guest writes faster than the link can copy";
}

}  // namespace

GroupWatch::GroupWatch(const DryRun& at_rest, const Names& names)
    : names_(names), began_at_(at_rest.now()) {
  for (const pb::Vm* group : at_rest.state().groups()) {
    if (group->is_core() || !runs(at_rest.state(), *group)) continue;
    seen_[group->name()] = {group->owner(), group->owner(), group->boot_id()};
  }
}

void GroupWatch::observe(const DryRun& moment) {
  for (const DryRun::LongPause& pause : moment.long_pauses()) {
    const Duration end = pause.end - began_at_;
    interruptions_.push_back({pause.vm, end - pause.migration.downtime, end, "not converging",
                              why_paused(pause.migration)});
  }
  for (const auto& [name, trace] : moment.traces()) {
    const pb::Vm& group = *moment.state().group(name);
    busy_.erase(name);
    returning_.erase(name);
    if (group.job() != 0 || group.has_operation() || group.moves_to() != kNoNode)
      busy_.insert(name);
    if (wants_to_return(group)) returning_.insert(name);
    if (seen_.contains(name)) follow(moment.state(), group, moment.now() - began_at_);
  }
}

void GroupWatch::follow(const ClusterState& state, const pb::Vm& group, Duration now) {
  Seen& seen = seen_.at(group.name());
  const bool is_running = runs(state, group) && group.moves_to() == kNoNode;
  const bool has_moved = seen.owner != group.owner();
  // A role whose resources take no time stops and starts within one moment.
  const bool has_stopped = !is_running || (has_moved && group.only_group());
  if (has_stopped && stopped_.try_emplace(group.name(), interruptions_.size()).second) {
    auto [rule, reason] = why_stopped(state, group, names_);
    interruptions_.push_back({group.name(), now, std::nullopt, std::move(rule), std::move(reason)});
  }
  if (!is_running) return;
  if (const auto open = stopped_.extract(group.name())) {
    Interruption& ended = interruptions_[open.mapped()];
    ended.end = now;
    ended.has_restarted = group.only_group() ||
                          (group.boot_id() != seen.boot_id && group.origin() == pb::ORIGIN_FRESH);
  } else if (has_moved) {
    ++live_migrations_;
  }
  seen = {seen.first_owner, group.owner(), group.boot_id()};
}

std::vector<std::string> GroupWatch::stopped() const {
  std::vector<std::string> names;
  names.reserve(stopped_.size());
  for (const auto& [name, position] : stopped_) names.push_back(name);
  return names;
}

std::vector<std::string> GroupWatch::displaced() const {
  std::vector<std::string> names;
  for (const auto& [name, seen] : seen_) {
    if (seen.owner != seen.first_owner) names.push_back(name);
  }
  return names;
}

}  // namespace failsim::whatif
