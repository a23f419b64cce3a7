// Generates settings and requests that make the planner's rules act on each other.
#include <algorithm>

#include "cluster/property/profile.h"
#include "tools/analysis/explore/plan.h"

namespace failsim::explore {
namespace {

class PlanningSteps {
 public:
  PlanningSteps(const Plan& plan, Dice& dice) : plan_(plan), dice_(dice) {}

  void group_settings(const std::vector<std::string>& left_broken);
  void balancer();
  void failing_nodes();
  void rolling_patch();
  void cold_start();
  void online_and_offline();
  void preemption();

  std::vector<Timed> take() { return std::move(steps_); }

 private:
  void add(Time at, const std::string& action) { steps_.push_back({at, request(action)}); }
  void set(const std::string& object, const std::string& property, const std::string& value) {
    add(dice_.time(0, plan_.safety / 4), "property set " + object + " " + property + " " + value);
  }
  std::string any_group() { return "group/" + any_vm(plan_, dice_); }
  Time later() { return dice_.time(plan_.safety / 4, plan_.safety); }

  const Plan& plan_;
  Dice& dice_;
  std::vector<Timed> steps_;
};

void PlanningSteps::group_settings(const std::vector<std::string>& left_broken) {
  for (std::uint32_t number = 1; number <= plan_.vms; ++number) {
    const std::string group = "group/" + vm_of(number);
    if (dice_.chance(35)) set(group, "SameNodeRules", "shop");
    if (dice_.chance(25)) set(group, "AntiAffinityClassNames", "sql");
    if (dice_.chance(15)) set(group, "LockedFromMoving", "1");
    if (dice_.chance(30)) set(group, "Priority", dice_.pick<std::string>({"0", "1000", "3000"}));
    if (dice_.chance(40)) {
      set(group, "PreferredOwners", any_node(plan_, dice_));
      set(group, "AutoFailbackType", "1");
    }
    if (number > 1 && dice_.chance(25)) set(group, "ProviderNames", vm_of(number - 1));
  }
  set("cluster", "GroupDependencyTimeout", std::to_string(dice_.between(0, 5)));
  // This VM may end up with no node at all.
  if (dice_.chance(40)) {
    const std::string owner = left_broken.empty() ? any_node(plan_, dice_) : left_broken.front();
    const std::string vm = any_vm(plan_, dice_);
    const Time at = later();
    add(at - plan_.safety / 8, "migrate " + vm + " --type quick --to " + owner);
    add(at, "property set group/" + vm + " PossibleOwners " + owner);
  }
  if (dice_.chance(20)) set("node/" + any_node(plan_, dice_), "EnableVirtualSystemMigration", "0");
}

void PlanningSteps::balancer() {
  set("cluster", "AutoBalancerLevel", "3");
  for (std::uint64_t round = dice_.between(1, 3); round > 0; --round) {
    add(later(), "time advance 31m");
  }
}

// A resource that cannot come online on two nodes, which may be all there are.
void PlanningSteps::failing_nodes() {
  const std::string first = any_node(plan_, dice_);
  const std::string second = another_node(plan_, first, dice_);
  const bool has_vm = dice_.chance(30);
  const std::string group = has_vm ? vm_of(1) : "mill";
  std::vector<std::string> actions = {
      "resource add wheel --group " + group,
      "property set resource/wheel RestartThreshold " + std::to_string(dice_.between(0, 1)),
      "property set resource/wheel FailingNodes " + first + ";" + second, "resource online wheel"};
  if (!has_vm) {
    actions.insert(actions.begin(),
                   {"group create mill --owner " + first,
                    "property set group/mill PreferredOwners " + first + ";" + second});
  }
  Time at = dice_.time(0, plan_.safety / 2);
  for (const std::string& action : actions) {
    add(at, action);
    at += 100 * kMillisecond;
  }
}

void PlanningSteps::rolling_patch() {
  const Duration each = plan_.safety / (plan_.nodes + 1);
  const std::string options = dice_.pick<std::string>({"", "", " --force", " --offline"});
  for (std::uint32_t number = 1; number <= plan_.nodes; ++number) {
    const Time at = each * number - dice_.time(0, each / 2);
    add(at, "node pause " + node_of(number) + " --drain" + options);
    add(at + dice_.time(each / 4, each),
        "node resume " + node_of(number) + " --failback immediate");
  }
}

// All nodes lose power, and one of them comes back late.
void PlanningSteps::cold_start() {
  if (dice_.chance(50)) set(any_group(), "ColdStartSetting", "1");
  const Time at = dice_.time(plan_.safety / 4, plan_.safety / 2);
  const std::string late = any_node(plan_, dice_);
  for (std::uint32_t number = 1; number <= plan_.nodes; ++number) {
    const std::string node = node_of(number);
    steps_.push_back({at, fault(plan_, "kill " + node + " evidence=silent for=" +
                                           (node == late ? "8s" : "1s"))});
  }
}

void PlanningSteps::online_and_offline() {
  for (std::uint64_t count = dice_.between(1, 6); count > 0; --count) {
    const std::string verb = dice_.pick<std::string>({"group online ", "group offline "});
    const std::string vm = any_vm(plan_, dice_);
    add(later(), verb + vm);
  }
}

// Two VMs do not fit on one node, and the more important one may run nowhere else.
void PlanningSteps::preemption() {
  const std::string node = any_node(plan_, dice_);
  const std::string options = " --modelled --dirty-rate 0B/s --owner " + node + " --memory " +
                              std::to_string((plan_.node_memory_bytes >> 21) + 1) + "MiB";
  Time at = dice_.time(0, plan_.safety / 2);
  for (const std::string& action : std::vector<std::string>{
           "vm create high" + options, "vm create low --start" + options,
           "property set group/high Priority 3000",
           "property set group/high PossibleOwners " + node, "group online high"}) {
    add(at, action);
    at += 200 * kMillisecond;
  }
}

}  // namespace

std::vector<Timed> draw_planning(const Plan& plan, const std::vector<std::string>& left_broken,
                                 Dice& dice) {
  if (plan.nodes < 3 || plan.has_sequences || !dice.chance(50)) return {};
  PlanningSteps steps(plan, dice);
  steps.group_settings(left_broken);
  if (dice.chance(50)) steps.balancer();
  if (dice.chance(40)) steps.failing_nodes();
  if (dice.chance(40)) steps.rolling_patch();
  if (dice.chance(30)) steps.cold_start();
  if (dice.chance(50)) steps.online_and_offline();
  if (dice.chance(25)) steps.preemption();
  return steps.take();
}

void draw_profile(scenario::Topology& topology, Dice& dice) {
  topology.settings["Profile"] = profiles()[dice.between(1, profiles().size() - 1)].name;
  // The times of Windows would not fit into a run.
  topology.settings.insert(
      {{"RebootTime", "0"}, {"DefaultBootTime", "0"}, {"ReportDeadComputers", "1"}});
  topology.settings["ResiliencyDefaultPeriod"] = std::to_string(dice.between(0, 4));
  topology.settings["QuarantineDuration"] = std::to_string(dice.between(2, 10));
  topology.settings["ClusterGroupWaitDelay"] = std::to_string(dice.between(1, 10));
}

}  // namespace failsim::explore
