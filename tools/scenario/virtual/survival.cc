#include "tools/scenario/virtual/survival.h"

#include <string>

#include "cluster/base/units.h"
#include "tools/scenario/scenario.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::scenario {
namespace {

// Several detection times and leases.
constexpr Duration kComesToRest = 4 * kSecond;

// Each wave of failures hits its nodes at once.
void try_failures(const Survival& cluster, bool has_dynamic_quorum,
                  const std::vector<std::vector<NodeId>>& waves, Survived& count) {
  Scenario scenario;
  scenario.topology.nodes = cluster.nodes;
  scenario.topology.settings["DynamicQuorum"] = has_dynamic_quorum ? "1" : "0";
  scenario.recovery = 0;
  Vm& vm = scenario.vms.emplace_back();
  vm.name = "web";
  vm.owner = node_name(waves.front().front());
  vm.config.set_memory_bytes(kMebibyte);
  vm.config.set_modelled(true);
  const auto then = [&scenario](Effect effect) {
    scenario.steps.emplace_back().effect = std::move(effect);
  };
  const auto typed = [](const std::string& action) {
    return Do{parse_action(action).take(), Do::Answer::kAccepted, ""};
  };
  if (cluster.has_witness) then(typed("quorum set --witness share"));
  then(Pause{kComesToRest});
  for (const std::vector<NodeId>& wave : waves) {
    for (const NodeId node : wave) then(typed("node kill " + node_name(node)));
    then(Pause{kComesToRest});
  }
  then(Expect{parse_condition("cluster.quorum and vm(web).executing").take()});
  ++count.of;
  if (run_virtual(scenario).violations.empty()) ++count.times;
}

}  // namespace

std::vector<Survival> survival_table(bool has_dynamic_quorum) {
  std::vector<Survival> table = {{2, false}, {2, true}, {3, false}, {3, true},
                                 {4, false}, {4, true}, {5, false}};
  for (Survival& row : table) {
    for (NodeId first = 1; first <= row.nodes; ++first) {
      try_failures(row, has_dynamic_quorum, {{first}}, row.one);
      for (NodeId second = 1; second <= row.nodes; ++second) {
        if (second == first) continue;
        try_failures(row, has_dynamic_quorum, {{first}, {second}}, row.then_another);
        if (first < second)
          try_failures(row, has_dynamic_quorum, {{first, second}}, row.two_at_once);
      }
    }
  }
  return table;
}

}  // namespace failsim::scenario
