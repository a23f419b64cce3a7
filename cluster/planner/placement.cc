#include "cluster/planner/placement.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/planner/order.h"
#include "cluster/planner/scores.h"
#include "cluster/state/affinity.h"
#include "cluster/state/attempts.h"
#include "cluster/state/homes.h"
#include "cluster/state/vm_row.h"

namespace failsim::planner {
namespace {

NodeId id_of(const Host& host) {
  return host.node->id();
}

bool considers(const Demand& demand, NodeId node) {
  if (demand.leaves_owner && node == demand.owner()) return false;
  return demand.allowed.empty() || std::ranges::count(demand.allowed, node) != 0;
}

// Memory and failed attempts change by themselves, so they count as the smallest obstacles.
std::size_t closeness(const Filter* filter) {
  const auto position = static_cast<std::size_t>(filter->id);
  const bool passes_by = filter->id == FilterId::kMemory || filter->id == FilterId::kAttempts;
  return passes_by ? filters().size() + position : position;
}

const Filter* main_filter(const Candidate& candidate) {
  return *std::ranges::min_element(candidate.failed, {}, closeness);
}

// Returns when the group may try the node again, if it is backing off from a failed move there.
Duration end_of_backoff(const Demand& demand, const Host& host) {
  const NextAttempt next = next_attempt(*demand.group, demand.trigger, *host.node);
  return next.is_backing_off && next.at > demand.now ? next.at : kNever;
}

std::string describe(const Demand& demand, const Candidate& candidate) {
  const Host& host = candidate.host;
  if (!candidate.failed.empty()) {
    const Filter& filter = *main_filter(candidate);
    if (filter.id != FilterId::kMemory) return std::string(filter.on_node);
    return "it has only " + show_mebibytes(host.memory_free) + " of memory free";
  }
  std::string text = "it owns " + std::to_string(host.vms) + (host.vms == 1 ? " VM" : " VMs");
  if (host.other_groups != 0) {
    text += " and " + std::to_string(host.other_groups) +
            (host.other_groups == 1 ? " other role" : " other roles");
  }
  if (demand.anchor == id_of(host)) text += ", including one with the same affinity rule";
  if (demand.conflicts.contains(id_of(host))) {
    text += ", including one of the same anti-affinity class";
  }
  if (demand.site != kNoSite && demand.site != demand.state->layout().site_of(id_of(host))) {
    text += ", and is in another site";
  }
  return text;
}

}  // namespace

Placement::Placement(const ClusterState& state, Duration now, std::int64_t wall_time)
    : state_(state), now_(now), wall_time_(wall_time) {
  const std::uint64_t reserved = reserved_memory(state);
  hosts_.reserve(state.nodes().size());
  for (const auto& [id, node] : state.nodes()) hosts_.emplace_back(state, *node, reserved);
  for (const TaskId id : state.jobs_in_flight()) {
    const pb::MigrationJob& job = state.task(id)->job();
    const bool has_arrived = state.vm(job.vm())->owner() == job.target();
    if (!has_arrived && !state.node(job.target())->evicted()) ++host(job.target()).vms;
  }
  // A queued migration has reserved nothing yet.
  for (const TaskId id : state.waiting_jobs()) {
    const pb::MigrationJob& job = state.task(id)->job();
    if (state.node(job.target())->evicted() || !owner_lives(state, *state.vm(job.vm()))) continue;
    Host& target = host(job.target());
    const std::uint64_t bytes = assigned_memory(*state.vm(job.vm()));
    ++target.vms;
    target.memory_used += bytes;
    target.memory_free -= std::min(target.memory_free, bytes);
    assigned_[job.vm()] = {job.target(), assigned_.size() + 1};
  }
}

Host& Placement::host(NodeId node) {
  return *std::ranges::lower_bound(hosts_, node, {}, id_of);
}

Host Placement::owner_host(const Demand& demand) const {
  Host owner = *std::ranges::lower_bound(hosts_, demand.owner(), {}, id_of);
  if (demand.group->only_group()) {
    if (!demand.group->is_core()) --owner.other_groups;
  } else if (owner.node->incarnation() == demand.group->owner_incarnation()) {
    --owner.vms;
  }
  return owner;
}

NodeId Placement::destination_of(const pb::Vm& group) const {
  if (const auto found = assigned_.find(group.name()); found != assigned_.end()) {
    return found->second.node;
  }
  const pb::Task* job = state_.job_of(group);
  return job != nullptr ? job->job().target() : group.moves_to();
}

std::vector<const pb::Vm*> Placement::companions_of(const pb::Vm& group) const {
  std::vector<const pb::Vm*> unit = {&group};
  std::set<std::string> rules;
  std::set<std::string> members = {group.name()};
  for (std::size_t next = 0; next < unit.size(); ++next) {
    std::vector<std::string> names = affinity_names(state_, unit[next]->name(), kSameNode);
    std::erase_if(names, [&rules](const std::string& name) { return !rules.insert(name).second; });
    for (const pb::Vm* other : groups_sharing(state_, kSameNode, names)) {
      if (is_wanted(state_, *other) && members.insert(other->name()).second) unit.push_back(other);
    }
  }
  unit.erase(unit.begin());
  return unit;
}

void Placement::add_unit(Demand& demand) const {
  std::tuple<std::size_t, bool, Epoch> latest;
  for (const pb::Vm* other : companions_of(*demand.group)) {
    const bool runs = owner_lives(state_, *other) && is_active(state_, *other);
    const Way start = other->only_group() ? Way::kOwnership : Way::kStart;
    Demand& companion = demand.companions.emplace_back(
        state_, other, runs ? pb::TRIGGER_SAME_NODE : pb::TRIGGER_FAILOVER,
        runs ? way_of(*other, usual_move(state_, *other)) : start);
    companion.now = now_;
    const NodeId destination = destination_of(*other);
    companion.location = destination != kNoNode ? destination : runs ? other->owner() : kNoNode;
    const auto assigned = assigned_.find(other->name());
    const std::tuple moved(assigned == assigned_.end() ? 0 : assigned->second.number,
                           destination != kNoNode, epoch_of(other->epoch()));
    if (companion.location == kNoNode || moved < latest) continue;
    latest = moved;
    demand.anchor = companion.location;
  }
}

void Placement::add_site_rules(Demand& demand) const {
  for (const RuleType type : {RuleType::kSameFaultDomain, RuleType::kDifferentFaultDomain}) {
    for (const std::string& rule : rules_of(state_, demand.group->name(), type)) {
      std::uint64_t occupied = 0;
      for (const pb::Vm* other : groups_of_rule(state_, rule)) {
        if (other == demand.group || !is_wanted(state_, *other)) continue;
        NodeId node = destination_of(*other);
        if (node == kNoNode && owner_lives(state_, *other)) node = other->owner();
        if (node != kNoNode) occupied |= bit_of(state_.layout().site_of(node));
      }
      if (occupied == 0) continue;
      demand.avoided_sites |= type == RuleType::kSameFaultDomain ? ~occupied : occupied;
    }
  }
}

Demand Placement::demand(const pb::Vm& group, pb::Trigger trigger, Way way) const {
  Demand demand(state_, &group, trigger, way);
  demand.now = now_;
  demand.leaves_owner = kMoves.has(trigger);
  demand.homes = homes_to_return_to(state_, group, wall_time_);
  for (const pb::Vm* other : groups_sharing(state_, kAntiAffinity, demand.settings.apart)) {
    const NodeId node = destination_of(*other);
    const bool will_run = is_wanted(state_, *other) || other->left_failed();
    if (other != &group && node != kNoNode && will_run) demand.conflicts.try_emplace(node, other);
  }
  if (!demand.settings.together.empty()) add_unit(demand);
  if (state_.layout().sites > 1 && state_.has_related_groups()) add_site_rules(demand);
  return demand;
}

std::optional<NodeId> Placement::best(const Demand& demand) const {
  const Ranking ranking(demand);
  const std::optional<Host> owner =
      demand.group == nullptr ? std::nullopt : std::optional(owner_host(demand));
  const bool must_improve = owner && kVoluntary.has(demand.trigger);
  const Host* found = nullptr;
  for (const Host& each : hosts_) {
    const Host& one = owner && owner->node == each.node ? *owner : each;
    // The scores are cheaper than the filters, and rule out most nodes.
    if (!considers(demand, id_of(one)) || (found != nullptr && !ranking.is_better(one, *found))) {
      continue;
    }
    if (must_improve && !ranking.improves(*owner, one)) continue;
    if (passes_filters(demand, one)) found = &one;
  }
  return found == nullptr ? std::nullopt : std::optional(id_of(*found));
}

void Placement::assign(const Demand& demand, NodeId node) {
  Host& target = host(node);
  const bool is_counted = node == demand.owner() && owner_lives(state_, *demand.group);
  if (!is_counted) ++target.vms;
  if (!demand.has_memory_on(node)) {
    target.memory_used += demand.memory_bytes;
    target.memory_free -= std::min(target.memory_free, demand.memory_bytes);
  }
  if (!demand.settings.apart.empty() || !demand.settings.together.empty()) {
    assigned_[demand.group->name()] = {node, assigned_.size() + 1};
  }
}

void Placement::for_each_host(const Demand& demand,
                              const std::function<void(const Host&)>& visit) const {
  for (const Host& each : hosts_) {
    if (!considers(demand, id_of(each))) continue;
    if (id_of(each) == demand.owner()) {
      visit(owner_host(demand));
    } else {
      visit(each);
    }
  }
}

std::vector<Candidate> Placement::candidates(const Demand& demand) const {
  std::vector<Candidate> all;
  all.reserve(hosts_.size());
  for_each_host(demand, [&](const Host& host) {
    Candidate& one = all.emplace_back(Candidate{host, failed_filters(demand, host), ""});
    one.reason = describe(demand, one);
  });
  const Ranking ranking(demand);
  std::ranges::sort(all, [&ranking](const Candidate& one, const Candidate& other) {
    if (one.failed.empty() != other.failed.empty()) return one.failed.empty();
    return ranking.is_better(one.host, other.host);
  });
  return all;
}

// The node that comes closest to taking the group explains why none can.
Obstacle Placement::obstacle(const Demand& demand) const {
  const Ranking ranking(demand);
  const Host owner = owner_host(demand);
  const Host* closest = nullptr;
  std::pair<std::size_t, std::uint64_t> nearest;
  const Filter* filter = &filters().front();
  Duration retry_at = kNever;
  for (const Host& one : hosts_) {
    if (!considers(demand, id_of(one))) continue;
    if (kVoluntary.has(demand.trigger) && !ranking.improves(owner, one)) {
      // The node may become an improvement when the rest of the unit can follow.
      for (const Demand& companion : demand.companions) {
        retry_at = std::min(retry_at, end_of_backoff(companion, one));
      }
      continue;
    }
    const std::vector<const Filter*> failed = failed_filters(demand, one);
    if (failed.empty()) continue;
    const Filter* const main = *std::ranges::min_element(failed, {}, closeness);
    if (main->id == FilterId::kAttempts) retry_at = std::min(retry_at, end_of_backoff(demand, one));
    const std::pair nearness(closeness(main), one.memory_free);
    if (closest == nullptr || nearest < nearness ||
        (nearest == nearness && ranking.is_better(one, *closest))) {
      nearest = nearness;
      closest = &one;
      filter = main;
    }
  }
  if (closest == nullptr && kVoluntary.has(demand.trigger)) {
    return {"scores", "no other node is a better place for it", std::nullopt, retry_at};
  }
  Obstacle found{filter->label, std::string(filter->everywhere), std::nullopt, retry_at};
  if (closest == nullptr) return found;
  if (filter->id == FilterId::kMemory) {
    found.reason = "it needs " + show_size(demand.memory_bytes) + "; of the eligible nodes, " +
                   closest->node->name() + " has the most free: " + show_size(closest->memory_free);
  }
  const bool has_refusal = filter->id == FilterId::kLock || filter->id == FilterId::kAttempts ||
                           filter->id == FilterId::kSourceMigrates ||
                           filter->id == FilterId::kLocalFiles || filter->id == FilterId::kVolumes;
  if (has_refusal) found.error = filter->error(demand, *closest);
  return found;
}

}  // namespace failsim::planner
