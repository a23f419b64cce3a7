// Generates VMs that leave and join the cluster, move, and meet the faults of their computers.
#include <string>
#include <vector>

#include "tools/analysis/explore/plan.h"

namespace failsim::explore {
namespace {

std::string unclustered_request(const Plan& plan, const std::string& vm, Dice& dice) {
  const std::string node = any_node(plan, dice);
  const std::string start = dice.pick<std::string>({"nothing", "start-if-running", "start"});
  const std::string stop = dice.pick<std::string>({"save", "turn-off", "shut-down"});
  const std::string delay = dice.pick<std::string>({"0", "0", "2"});
  return dice.pick<std::string>(
      {"vm set " + vm + " --clustered off", "vm set " + vm + " --clustered off",
       "vm set " + vm + " --clustered on",
       "vm set " + vm + " --start-action " + start + " --start-delay " + delay,
       "vm set " + vm + " --stop-action " + stop, "vm start " + vm,
       "migrate " + vm + " --max-rounds 2 --to " + node,
       "migrate " + vm + " --type quick --to " + node});
}

}  // namespace

std::vector<Timed> draw_unclustered(const Plan& plan, const std::vector<Timed>& others,
                                    Dice& dice) {
  if (plan.has_sequences || !dice.chance(25)) return {};
  std::vector<Timed> steps;
  const std::vector<std::string> vms = {any_vm(plan, dice), any_vm(plan, dice)};
  steps.reserve(vms.size());
  const auto ask = [&](Time at) {
    const std::string& vm = vms[dice.between(0, 1)];
    steps.push_back({at, request(unclustered_request(plan, vm, dice))});
  };
  for (const std::string& vm : vms)
    steps.push_back({0, request("vm set " + vm + " --clustered off")});
  for (std::uint64_t left = dice.between(5, 30); left > 0; --left) ask(dice.time(0, plan.safety));
  // An acknowledgement takes milliseconds, so only a request that is aimed at a fault meets it.
  constexpr Duration kNear = 10 * kMillisecond;
  for (const Timed& other : others) {
    const bool is_fault = !std::holds_alternative<scenario::Do>(other.effect);
    if (is_fault && other.at > kNear) ask(other.at - dice.time(0, kNear));
  }
  return steps;
}

}  // namespace failsim::explore
