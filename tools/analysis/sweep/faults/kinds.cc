#include "tools/analysis/sweep/faults/kinds.h"

#include <algorithm>
#include <vector>

#include "cluster/base/units.h"
#include "tools/analysis/sweep/faults/active_fault.h"
#include "tools/analysis/sweep/faults/monitor_scope.h"
#include "tools/analysis/sweep/faults/opportunity.h"
#include "tools/analysis/sweep/service/service_faults.h"

namespace failsim::cli::sweep {
namespace kinds {
namespace {

using namespace std::chrono_literals;
using enum PerformedFault::Effect;
using NodeName = const std::string&;

// ---- Where a fault applies ----------------------------------------------------------------------

bool at_change(const Opportunity& at, NodeName) {
  return at.request.is_change;
}

bool at_action(const Opportunity& at, NodeName) {
  return at.request.is_action() && !at.has_own_change;
}

// PowerShell caches properties for a moment, so only exact time repeats their requests.
bool at_read(const Opportunity& at, NodeName) {
  const bool is_of_property = at.request.origin.line != 0 && at.request.origin.cmdlet.empty();
  return at.request.is_read && (!is_of_property || at.run->program.is_time_exact);
}

bool at_repeatable_action(const Opportunity& at, NodeName node) {
  const Run& run = *at.run;
  return at_action(at, node) && run.program.is_time_exact &&
         std::max(run.changes.size(), run.power_actions.size()) + kMostRetriedActions <
             kMostChanges;
}

// The timeouts of cmdlets and of failsim's commands are not the program's. One request stands for
// all that have its operation.
bool at_direct_request(const Opportunity& at, NodeName) {
  if (!at.request.is_direct || !at.run->program.is_time_exact || at.is_in_monitor()) return false;
  const std::vector<Request>& all = at.request.is_read ? at.run->reads : at.run->changes;
  const auto first = std::ranges::find_if(all, [&at](const Request& one) {
    return one.is_direct && one.operation == at.request.operation;
  });
  return first != all.end() && first->name == at.request.name;
}

bool at_migration(const Opportunity& at, NodeName) {
  return !at.vm.empty();
}

bool at_repair(const Opportunity& at, NodeName) {
  return at.causes_repair;
}

bool is_victim(const Opportunity& at, NodeName node) {
  const bool is_new = at.request.operation == "addNode" && !at.run->start.nodes.contains(node);
  return at.request.is_change && !node.empty() && !is_new;
}

bool if_running_before(const Opportunity& at, NodeName node) {
  return is_victim(at, node) && !at.request.stopped_before.contains(node);
}

bool if_running_during(const Opportunity& at, NodeName node) {
  return is_victim(at, node) && (!at.vm.empty() || !at.request.stopped_after.contains(node));
}

bool at_return(const Opportunity& at, NodeName node) {
  const Request& request = at.request;
  const bool starts = request.operation == "startNode" && request.stopped_before.contains(node);
  return request.is_power_action && (starts || request.boots) && request.status < 400 &&
         at.run->start.nodes.contains(node);
}

bool at_boot(const Opportunity& at, NodeName node) {
  return at_return(at, node) && at.request.boots;
}

bool is_cluster_start(const Opportunity& at) {
  return at.is_start() && at.source.empty();
}

bool has_witness(const Opportunity& at) {
  return at.run->start.cluster.cluster().witness() != kNoNode;
}

std::ptrdiff_t nodes_up(const Opportunity& at) {
  return std::ranges::count_if(at.run->start.nodes,
                               [](const auto& node) { return node.second == "Up"; });
}

// If the quorum needs the node, no program could make up for its loss.
bool at_dispensable_return(const Opportunity& at, NodeName node) {
  if (!at_return(at, node)) return false;
  const EndState& start = at.run->start;
  const std::ptrdiff_t others = std::ranges::count_if(start.nodes, [&](const auto& other) {
    return other.first != node && !at.request.stopped_before.contains(other.first);
  });
  const std::ptrdiff_t witnesses = has_witness(at) ? 1 : 0;
  const std::ptrdiff_t surplus = (2 * (others + witnesses)) - std::ssize(start.nodes) - witnesses;
  return others > 0 &&
         (surplus > 0 || (surplus == 0 && start.cluster.cluster_dword("DynamicQuorum") != 0));
}

bool if_quorum(const Opportunity& at, NodeName) {
  return at.run->start.nodes.size() > 1 &&
         (at.is_in_monitor() ? is_cluster_start(at)
                             : at.request.is_change && !at.request.leader.empty());
}

bool if_spare_vote(const Opportunity& at, NodeName node) {
  return at.is_start() && !node.empty() &&
         (at.is_in_monitor() || nodes_up(at) > (has_witness(at) ? 1 : 2));
}

// Only exact time ensures that the death precedes the program's next check.
bool if_spare_peer(const Opportunity& at, NodeName node) {
  const std::ptrdiff_t running =
      std::ssize(at.run->start.nodes) - std::ssize(at.request.stopped_after);
  return !node.empty() && at.run->program.is_time_exact && running > (has_witness(at) ? 1 : 2);
}

bool if_spare_node(const Opportunity& at, NodeName node) {
  return at.is_start() && !node.empty() && (at.is_in_monitor() || nodes_up(at) > 1);
}

bool if_witness(const Opportunity& at, NodeName) {
  return is_cluster_start(at) && has_witness(at);
}

bool if_acting(const Opportunity& at, NodeName) {
  return is_cluster_start(at) && !at.is_in_monitor();
}

bool if_memory_needed(const Opportunity& at, NodeName node) {
  return if_acting(at, node) && std::ranges::any_of(at.run->events, [](const json::object& event) {
           return event.at("kind") == "migration-state" ||
                  (event.at("kind") == "vm-state" && enum_name_in(event, "to") == "Running");
         });
}

template <ClusterParts kPart>
bool if_monitored(const Opportunity& at, NodeName) {
  return is_cluster_start(at) && at.is_in_monitor() &&
         (monitor_scope_of(*at.run).visible & kPart) != 0;
}

template <ClusterParts kPart, auto kOnline>
bool if_one_monitored(const Opportunity& at, NodeName node) {
  return at.is_start() && !node.empty() && at.is_in_monitor() &&
         (monitor_scope_of(*at.run).visible & kPart) != 0 &&
         kOnline(at.run->start, "").size() > 1 && !kOnline(at.run->start, node).empty();
}

// ---- The kinds ----------------------------------------------------------------------------------

constexpr auto kSource = &Opportunity::source;
constexpr auto kTarget = &Opportunity::target;
constexpr auto kLeader = &Opportunity::leader;
constexpr auto kPeer = &Opportunity::peer;

// Ten minutes are more than a typical fixed sleep, and less than a sensible timeout.
constexpr FaultLength kAWhile = {3s, 10min};
constexpr FaultLength kBriefly = {3s, 1min};
constexpr FaultLength kUntilNoticed = {30s, 10min};
// A program whose deadline is an hour gives up before these end.
constexpr FaultLength kAlwaysTooLong = {kLongWait + 5min, kLongWait + 5min};
constexpr FaultLength kTooLong = {10s, kAlwaysTooLong.usual};

constexpr SweepFault kTable[] = {
    {"migration-fails", "the live migration of {vm} fails during {request}", kHindersWork,
     at_migration, nullptr, &kFailMigrations},
    {kRefusedKind, "{request} is refused", kFailsRequest, at_action, nullptr, &kRefuseRequest},
    {"node-dead", "{node} is dead from the start", kKillsNodes, if_spare_vote, kSource,
     &kBeginWithDeadNode},
    {"all-roles-failed", "all VMs and other roles have failed before the start", kFailsRoles,
     if_monitored<kRolePart>, nullptr, &kBeginWithFailedRoles},
    {"all-volumes-offline", "all volumes are offline from the start", kTakesVolumes,
     if_monitored<kVolumePart>, nullptr, &kBeginWithOfflineVolumes},
    {"network-down", "a network is down from the start", kTakesNetwork, if_monitored<kNetworkPart>,
     nullptr, &kBeginWithNetworkDown},
    {"node-returns-late", "{node} returns late after {request}", kKeepsNodeDown, at_boot, kSource,
     &kDelayBoot, kAWhile},
    {"migration-slow", "the live migration of {vm} is slow during {request}", kHindersWork,
     at_migration, kSource, &kSlowMigrations, kAWhile},
    {"read-fails", "{request} fails", kFailsRequest, at_read, nullptr, &kFailRead},
    {"repair-slow", "the storage repair after {request} is slow", kHindersWork, at_repair, nullptr,
     &kSlowRepairs, kAWhile},
    {"target-dies-during", "the target {node} dies during {request}", kKillsNodes,
     if_running_during, kTarget, &kKillDuring, kAWhile},
    {"peer-dies-after", "the peer {node} dies after {request}", kKillsNodes, if_spare_peer, kPeer,
     &kKillAfter, kAWhile},
    {"node-never-returns", "{node} never returns after {request}", kKeepsNodeDown,
     at_dispensable_return, kSource, &kPreventReturn},
    {"answer-lost", "{request} is performed but its answer is lost", kHidesAnswer, at_change,
     nullptr, &kLoseAnswer},
    {kInterruptKind, "the program is killed after {request} and run again", kInterrupts, at_action,
     nullptr, &kInterruptProgram},
    {kTwiceKind, "two copies of the program run at once", kRunsTwice, if_acting, nullptr,
     &kNoteSecondCopy},
    {"node-paused", "{node} is paused from the start", kPausesNode, if_spare_node, kSource,
     &kBeginWithPausedNode},
    {"witness-lost", "the witness is lost from the start", kTakesWitness, if_witness, nullptr,
     &kBeginWithoutWitness},
    {"role-failed", "a VM or another role on {node} has failed before the start", kFailsRoles,
     if_one_monitored<kRolePart, online_roles>, kSource, &kBeginWithFailedRoles},
    {"volume-offline", "a volume of {node} is offline from the start", kTakesVolumes,
     if_one_monitored<kVolumePart, online_volumes>, kSource, &kBeginWithOfflineVolumes},
    {"node-joins-late", "the Cluster service of {node} starts late after {request}", kKeepsNodeDown,
     at_boot, kSource, &kDelayService, kAWhile},
    {"low-memory", "the nodes have little free memory from the start", kTakesMemory,
     if_memory_needed, nullptr, &kBeginWithLittleMemory},
    {"migration-stuck", "the live migration of {vm} is stuck during {request}", kHindersWork,
     at_migration, kSource, &kStallMigrations, kTooLong},
    {"node-dies-silently", "the target {node} dies silently before {request}", kKillsNodes,
     if_running_before, kTarget, &kKillSilently, kUntilNoticed},
    {"source-dies-before", "the source {node} dies before {request}", kKillsNodes,
     if_running_before, kSource, &kKillBefore, kAWhile},
    {"target-dies-before", "the target {node} dies before {request}", kKillsNodes,
     if_running_before, kTarget, &kKillBefore, kAWhile},
    {"migration-canceled", "the live migration of {vm} is canceled during {request}", kHindersWork,
     at_migration, nullptr, &kCancelFirstMigration},
    {"quorum-lost", "quorum is lost before {request}", kKillsNodes, if_quorum, nullptr,
     &kKillQuorum, kAWhile},
    {"source-dies-during", "the source {node} dies during {request}", kKillsNodes,
     if_running_during, kSource, &kKillDuring, kAWhile},
    {"leader-dies-before", "the leader {node} dies before {request}", kKillsNodes,
     if_running_before, kLeader, &kKillBefore, kAWhile},
    {"leader-dies-during", "the leader {node} dies during {request}", kKillsNodes,
     if_running_during, kLeader, &kKillDuring, kAWhile},
    {"answer-slow", "the answer to {request} is slow", kHidesAnswer, at_change, nullptr,
     &kDelayAnswer, kBriefly},
    {"answer-stuck", "the answer to {request} is stuck", kHidesAnswer, at_direct_request, nullptr,
     &kWithholdAnswer, kAlwaysTooLong},
    {kRefusedAgainKind, "{request} and its retries are refused", kFailsRequest,
     at_repeatable_action, nullptr, &kKeepRefusing, kAlwaysTooLong},
};

}  // namespace
}  // namespace kinds

std::span<const SweepFault> sweep_faults() {
  return kinds::kTable;
}

std::vector<const SweepFault*> faults_for(const Options& options) {
  if (options.service) return service_faults();
  std::vector<const SweepFault*> faults;
  for (const SweepFault& fault : sweep_faults()) faults.push_back(&fault);
  return faults;
}

const SweepFault& sweep_fault_named(const std::string& name,
                                    const std::vector<const SweepFault*>& faults) {
  std::vector<std::string_view> names;
  for (const SweepFault* fault : faults) {
    if (fault->name == name) return *fault;
    names.push_back(fault->name);
  }
  std::ranges::sort(names);
  const std::string near = nearest(name, names);
  std::string remedy = near.empty() ? "" : "Did you mean \"" + near + "\"? ";
  for (const std::string_view known : names)
    remedy.append(known == names.front() ? "The kinds are " : ", ").append(known);
  fail_usage("A sweep has no kind of fault \"" + shortened(name) + "\".", remedy + ".");
}

void check_kinds(const Options& options) {
  for (const std::string& name : options.kinds) sweep_fault_named(name, faults_for(options));
}

bool is_selected(const SweepFault& fault, const Options& options) {
  if (std::ranges::count(options.kinds, fault.name) != 0) return true;
  if (fault.name == kInterruptKind) return options.interrupts;
  if (fault.name == kTwiceKind) return options.runs_twice;
  const std::chrono::milliseconds length = options.fault_duration.value_or(fault.length.usual);
  const bool has_time = length >= kLongWait && (!options.timeout || *options.timeout >= 2 * length);
  return options.kinds.empty() && (has_time || !fault.is_always_long());
}

}  // namespace failsim::cli::sweep
