// Measures how long VM placement takes, compared with Pacemaker's scheduler.

#include "cluster/planner/placement.h"

#include <chrono>
#include <string>

#include "cluster/vm/vm_state.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/pacemaker_peer.h"
#include "tools/dev/benchmark/statistics.h"

namespace failsim::bench {
namespace {

constexpr std::uint64_t kMebibyte = std::uint64_t{1} << 20;
constexpr std::uint32_t kPlacementRuns = 21;

std::string placed_vm_name(std::uint32_t number) {
  return "vm-" + std::to_string(number);
}

// Nodes that are Up, and VMs of 64 MiB that run on them in turn, or are off.
ClusterState cluster_of(std::uint32_t nodes, std::uint32_t vms, bool run) {
  pb::Bootstrap bootstrap;
  bootstrap.set_cluster_id(1);
  for (std::uint32_t id = 1; id <= nodes; ++id) {
    pb::Bootstrap::Node& node = *bootstrap.add_nodes();
    node.set_id(id);
    node.set_memory_bytes(std::uint64_t{vms} * 64 * kMebibyte);
  }
  ClusterState state = ClusterState::born(bootstrap);
  for (std::uint32_t id = 1; id <= nodes; ++id) {
    pb::Node node = *state.node(id);
    node.set_state(pb::NODE_UP);
    node.set_incarnation(id);
    state.put(std::move(node));
  }
  for (std::uint32_t number = 0; number < vms; ++number) {
    pb::Vm vm;
    vm.set_name(placed_vm_name(number));
    vm.set_owner(1 + number % nodes);
    vm.set_owner_incarnation(vm.owner());
    vm.mutable_config()->set_memory_bytes(64 * kMebibyte);
    vm.set_state(static_cast<std::uint32_t>(run ? VmState::kRunning : VmState::kTurnedOff));
    vm.set_want(run ? pb::GUEST_RUNNING : pb::GUEST_ABSENT);
    state.put(std::move(vm));
  }
  return state;
}

void lose(ClusterState& state, NodeId id) {
  pb::Node node = *state.node(id);
  node.set_state(pb::NODE_DOWN);
  node.set_fenced(true);
  state.put(std::move(node));
}

// Of all VMs that this node owned, or of all there are if it is kNoNode; in milliseconds.
double plan_ms(const ClusterState& state, NodeId lost) {
  const auto begin = std::chrono::steady_clock::now();
  planner::Placement placement(state);
  std::size_t placed = 0;
  for (const auto& [name, vm] : state.vms()) {
    if (lost != kNoNode && vm->owner() != lost) continue;
    const planner::Demand demand =
        placement.demand(*vm, pb::TRIGGER_FAILOVER, planner::Way::kStart);
    const std::optional<NodeId> node = placement.best(demand);
    if (!node) continue;
    placement.assign(demand, *node);
    ++placed;
  }
  const std::chrono::duration<double, std::milli> took = std::chrono::steady_clock::now() - begin;
  return placed == 0 ? 0 : took.count();
}

double median_plan_ms(const ClusterState& state, NodeId lost) {
  std::vector<double> runs;
  runs.reserve(kPlacementRuns);
  for (std::uint32_t run = 0; run < kPlacementRuns; ++run) runs.push_back(plan_ms(state, lost));
  return median(runs);
}

}  // namespace

void bench_placement(const Options&, Report& report) {
  constexpr double kMostMs = 50;
  constexpr double kTimesAsFast = 100;
  ClusterState large = cluster_of(64, 8000, true);
  lose(large, 7);
  const double after_loss = median_plan_ms(large, 7);
  report.add("one of 64 nodes with 8,000 VMs is lost", "plan_p50", after_loss, "ms",
             Peer{"limit", kMostMs});
  report.expect(after_loss <= kMostMs, "all VMs of a lost node are placed within 50 ms");

  const double all = median_plan_ms(cluster_of(32, 1000, false), kNoNode);
  const std::optional<double> peer = pacemaker_start_ms(32, 1000, report);
  report.add("1,000 VMs on 32 nodes", "plan_p50", all, "ms",
             peer ? std::optional(Peer{"crm_simulate", *peer}) : std::nullopt);
  if (peer) {
    report.expect(all * kTimesAsFast <= *peer,
                  "1,000 VMs are placed in a hundredth of crm_simulate's processor time");
  }
}

}  // namespace failsim::bench
