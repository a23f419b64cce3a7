// The routes for placement policies, the cluster time that they use, and node maintenance.

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "cluster/planner/explainer.h"
#include "cluster/planner/order.h"
#include "cluster/planner/placement.h"
#include "cluster/state/group_rules.h"
#include "cluster/state/object_name.h"
#include "node/api/api.h"
#include "node/api/declared_request.h"
#include "node/api/json_words.h"
#include "node/base/time_text.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

// The Unix time, plus the time by which clients have advanced the clock.
std::int64_t wall_time(const NodeService& node) {
  return node.wall_time() + node.state().cluster().passed_ns();
}

// Ranks the nodes for the trigger that the group is waiting on, or else for a failover.
json::array rows_of(const ClusterState& state, const pb::Vm& group, const planner::Plan& plan,
                    std::int64_t now) {
  const pb::Trigger trigger =
      plan.waits.empty() ? pb::TRIGGER_FAILOVER : plan.waits.front().trigger;
  const planner::Way start = group.only_group() ? planner::Way::kOwnership : planner::Way::kStart;
  const planner::Way way =
      planner::kMoves.has(trigger) ? planner::way_of(group, usual_move(state, group)) : start;
  const planner::Placement placement(state, state.policy_time(), now);
  planner::Demand demand = placement.demand(group, trigger, way);
  demand.leaves_owner = false;
  json::array rows;
  for (const planner::Candidate& candidate : placement.candidates(demand)) {
    const planner::Host& host = candidate.host;
    const bool is_there = host.node->id() == group.owner() && holds_memory(group);
    rows.push_back(json::object{
        {"name", text(host.node->name())},
        {"will_do", candidate.failed.empty()},
        {"reason", candidate.reason},
        {"vms", host.vms},
        {"memory_free_bytes", host.memory_free + (is_there ? assigned_memory(group) : 0)}});
  }
  return rows;
}

}  // namespace

void Api::get_placement(const CallPtr& call) {
  after_read(call, [this, call] {
    const ClusterState& state = node_.state();
    const std::string name = state.vm_name(call->names[0]);
    const pb::Vm* const vm = state.group(name);
    if (vm == nullptr) return refuse(call, no_such_vm(name));
    const pb::Node* const owner = state.node(vm->owner());
    const planner::Plan plan =
        planner::Explainer(state, {state.policy_time(), wall_time(node_)}).plan_for(*vm);
    const std::string planned = planner::describe(plan, *vm, state.names());
    answer(call, json::object{
                     {"vm", name},
                     {"owner_node", owner == nullptr ? json::value(nullptr) : text(owner->name())},
                     {"plan", planned.empty() ? json::value(nullptr) : text(planned)},
                     {"nodes", rows_of(state, *vm, plan, wall_time(node_))}});
  });
}

json::object Api::clock(const NodeService& node) {
  return {{"time", rfc3339_utc(wall_time(node))},
          {"advanced_ms", node.state().cluster().passed_ns() / kMillisecond}};
}

void Api::get_time(const CallPtr& call) {
  after_read(call, [this, call] { answer(call, clock(node_)); });
}

void Api::advance_time(const CallPtr& call) {
  std::optional<pb::Request> request = asked(call, "time advance");
  if (!request) return;
  ask(call, std::move(*request), [this, call](const pb::Reply&) { answer(call, clock(node_)); });
}

}  // namespace failsim::node
