// Generates random group settings, which the cluster has to obey under every fault.
#include <algorithm>
#include <utility>

#include "tools/analysis/explore/plan.h"

namespace failsim::explore {
namespace {

std::string set(const std::string& vm, const std::string& property, const std::string& value) {
  return "property set group/" + vm + " " + property + " " + value;
}

std::string some_nodes(const Plan& plan, Dice& dice) {
  const std::string first = any_node(plan, dice);
  return first + ";" + another_node(plan, first, dice);
}

// With one of them at least that works in the end: the VM has to run then.
std::string possible_owners(const Plan& plan, const std::vector<std::string>& left_broken,
                            Dice& dice) {
  std::string works = any_node(plan, dice);
  while (std::find(left_broken.begin(), left_broken.end(), works) != left_broken.end()) {
    works = any_node(plan, dice);
  }
  return works + ";" + another_node(plan, works, dice);
}

// A node under maintenance, which ends while there is time for what it has led to.
void draw_maintenance(const Plan& plan, Dice& dice, std::vector<Timed>& steps) {
  const std::string node = any_node(plan, dice);
  const std::string force = dice.chance(30) ? " --force" : "";
  const std::string failback = dice.chance(50) ? " --failback immediate" : "";
  steps.push_back(
      {dice.time(0, plan.safety / 2), request("node pause " + node + " --drain" + force)});
  steps.push_back(
      {dice.time(plan.safety / 2, plan.safety), request("node resume " + node + failback)});
  if (dice.chance(50)) {
    const std::string type = dice.pick<std::string>({"quick", "turn-off", "shutdown"});
    steps.push_back(
        {dice.time(0, plan.safety), request("migrate " + any_vm(plan, dice) + " --type " + type)});
  }
}

// A group without a VM: two resources, one of which may fail, and what people do to them.
void draw_resources(const Plan& plan, Dice& dice, std::vector<Timed>& steps) {
  const std::string failing = dice.chance(50) ? "site" : "disk";
  const std::vector<std::string> begin = {
      "group create shop",
      "resource add disk --group shop",
      "resource add site --group shop --depends-on disk",
      "property set resource/" + failing + " OnlineTime " + std::to_string(dice.between(0, 2000)),
      "property set resource/" + failing + " RestartThreshold " +
          std::to_string(dice.between(0, 2)),
      "property set resource/site FailingNodes " + any_node(plan, dice),
      "group online shop"};
  Time at = dice.time(0, plan.safety / 4);
  for (const std::string& action : begin) {
    steps.push_back({at, request(action)});
    at += 50 * kMillisecond;
  }
  const std::vector<std::string> orders = {
      "resource fail " + failing, "resource fail " + failing,
      "group move shop",          "resource offline disk",
      "resource online site",     "group move shop --to " + any_node(plan, dice),
      "group offline shop",       "group online shop"};
  const std::uint64_t count = dice.between(2, 8);
  for (std::uint64_t i = 0; i < count; ++i) {
    const std::string& order = orders[dice.between(0, orders.size() - 1)];
    steps.push_back({dice.time(plan.safety / 4, plan.safety), request(order)});
  }
}

// Little room for a while, VMs of which some matter more, and a node that dies meanwhile.
void draw_shortage(const Plan& plan, Dice& dice, std::vector<Timed>& steps) {
  const std::uint64_t left = dice.between(2, 12);
  const std::uint64_t reserved = (plan.node_memory_bytes >> 20) - left;
  const std::string setting = "property set cluster RootMemoryReserved ";
  steps.push_back({0, request(set(vm_of(1), "Priority", "3000"))});
  for (std::uint32_t vm = 2; vm <= plan.vms; ++vm) {
    steps.push_back({0, request(set(vm_of(vm), "Priority", "1000"))});
  }
  const Time at = dice.time(0, plan.safety / 2);
  steps.push_back({at, request(setting + std::to_string(reserved))});
  steps.push_back({at + kSecond, fault(plan, "kill owner(" + vm_of(1) + ") for=6s")});
  steps.push_back({plan.safety * 3 / 4, request(setting + "4294967295")});
}

// Nodes that are isolated rather than Down, and nodes that are kept out when they fail too often.
void draw_trouble(const Plan& plan, Dice& dice, std::vector<Timed>& steps) {
  const auto set_cluster = [&](Time at, const std::string& name, std::uint64_t value) {
    steps.push_back({at, request("property set cluster " + name + " " + std::to_string(value))});
  };
  if (dice.chance(60)) {
    const char kPeriod[] = "ResiliencyDefaultPeriod";
    const auto seconds = dice.between(1, 15);
    set_cluster(dice.time(0, plan.safety / 4), kPeriod, seconds);
    if (dice.chance(50)) set_cluster(dice.time(plan.safety / 4, plan.safety), kPeriod, 0);
  }
  if (dice.chance(60)) {
    set_cluster(0, "QuarantineDuration", dice.between(2, 30));
    const auto failures = dice.between(1, 3);
    set_cluster(dice.time(0, plan.safety / 4), "QuarantineThreshold", failures);
  }
}

}  // namespace

// Most seeds have none. A VM that may run on few nodes and is kept apart from others might have no
// place left, so a run has the one or the other.
std::vector<Timed> draw_policies(const Plan& plan, const std::vector<std::string>& left_broken,
                                 Dice& dice) {
  if (plan.nodes < 3 || !dice.chance(25)) return {};
  std::vector<std::string> settings;
  const std::string vm = any_vm(plan, dice);
  if (dice.chance(50)) {
    settings.push_back(set(vm, "PossibleOwners", possible_owners(plan, left_broken, dice)));
    const std::string owners = some_nodes(plan, dice);
    settings.push_back(set(any_vm(plan, dice), "PreferredOwners", owners));
  } else if (plan.vms > 1) {
    settings.push_back("property set cluster ClusterEnforcedAntiAffinity 1");
    settings.push_back(set(vm_of(1), "AntiAffinityClassNames", "sql"));
    settings.push_back(set(vm_of(2), "AntiAffinityClassNames", "sql"));
  }
  if (dice.chance(50)) {
    settings.push_back(set(vm, "FailoverThreshold", std::to_string(dice.between(1, 2))));
  }
  std::vector<Timed> steps;
  if (dice.chance(50)) draw_maintenance(plan, dice, steps);
  if (dice.chance(50)) draw_resources(plan, dice, steps);
  if (dice.chance(70)) draw_shortage(plan, dice, steps);
  if (dice.chance(50)) draw_trouble(plan, dice, steps);
  for (const std::string& setting : settings) {
    steps.push_back({dice.time(0, plan.safety / 2), request(setting)});
  }
  if (dice.chance(40)) {
    steps.push_back({dice.time(plan.safety / 2, plan.safety), request("time advance 7h")});
  }
  return steps;
}

}  // namespace failsim::explore
