// Draws restarts of computers and of their Cluster services, and the faults that disturb them.
#include "tools/analysis/explore/plan.h"

namespace failsim::explore {
namespace {

std::string reboot_fault(const std::string& node, Dice& dice) {
  const auto kind = dice.pick<std::string>(
      {"reboot-slow", "reboot-hang", "shutdown-hang", "service-no-start", "service-crash"});
  std::string order = kind + " " + node;
  if (kind == "reboot-slow") order += " by=" + in_text(dice.time(100 * kMillisecond, 5 * kSecond));
  if (kind == "service-crash" && dice.chance(50)) order += " evidence=silent";
  return order + " for=" + in_text(dice.time(50 * kMillisecond, 9 * kSecond));
}

}  // namespace

std::vector<Timed> draw_reboots(const Plan& plan, scenario::Topology& topology, Dice& dice) {
  topology.settings.erase("DefaultBootTime");
  topology.settings.erase("ReportDeadComputers");
  topology.settings["RebootTime"] = std::to_string(dice.pick<int>({0, 200, 1500, 4000}));
  std::vector<Timed> steps;
  for (Time at = dice.time(0, 4 * kSecond); at < plan.safety;
       at += dice.time(200 * kMillisecond, 6 * kSecond)) {
    const std::string node = any_node(plan, dice);
    const std::string target = node + (plan.survivable || dice.chance(30) ? "" : " --force");
    const Time later = std::min(plan.safety, at + dice.time(50 * kMillisecond, 4 * kSecond));
    if (dice.chance(60)) steps.push_back({at, fault(plan, reboot_fault(node, dice))});
    switch (dice.between(0, 5)) {
      case 0:
        steps.push_back({at, request("node stop " + node + " --service")});
        steps.push_back({later, request("node start " + node)});
        break;
      case 1:
        steps.push_back({at, request("node restart " + target + " --delay 2s")});
        steps.push_back({later, request("node cancel-shutdown " + node)});
        break;
      case 2:
        steps.push_back({at, request("node restart " + target)});
        break;
      case 3:
        break;
      default:
        steps.push_back({at, request("node restart " + target + " --no-wait")});
    }
  }
  return steps;
}

}  // namespace failsim::explore
