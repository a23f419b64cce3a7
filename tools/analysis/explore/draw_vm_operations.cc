// Generates random steps for slow VM operations, guest events and volume outages.
#include <string>
#include <vector>

#include "tools/analysis/explore/plan.h"

namespace failsim::explore {
namespace {

std::vector<std::string> settings_of_life(const Plan& plan, Dice& dice) {
  const auto some = [&dice](std::uint64_t least, std::uint64_t most) {
    return " " + std::to_string(dice.between(least, most));
  };
  std::vector<std::string> settings = {"volume add fast",
                                       "property set volume/Volume1 Speed" + some(1, 8),
                                       "property set volume/fast PauseTime" + some(0, 2000)};
  for (std::uint32_t number = 1; number <= plan.vms; ++number) {
    const std::string set = "property set vm/" + vm_of(number);
    for (const std::string& setting :
         {" BootTime" + some(0, 2500), " ShutdownTime" + some(0, 2500),
          " ShutdownTimeout" + some(500, 3000), " ShutdownBlocked" + some(0, 1),
          " HeartbeatTimeout" + some(0, 3000), " CheckHeartbeat" + some(0, 1),
          " CheckApplicationHealth" + some(0, 1), " ShutdownAction" + some(0, 1),
          " OfflineAction" + some(0, 3), " UndoAction" + some(0, 2), " DiskSize" + some(1, 8)}) {
      settings.push_back(set + setting);
    }
  }
  return settings;
}

std::string order_of_life(const Plan& plan, Dice& dice) {
  const std::string vm = any_vm(plan, dice);
  const auto volume = dice.pick<std::string>({"Volume1", "fast"});
  const std::string of_volume = "property set volume/" + volume;
  const std::vector<std::string> orders = {
      "guest hang " + vm,
      "guest fail-application " + vm,
      "guest recover " + vm,
      "guest restart " + vm,
      "guest shutdown " + vm,
      "guest grow " + vm + " --to " + std::to_string(dice.between(2, 64)) + "MiB",
      "vm start " + vm,
      "vm start " + vm,
      "vm save " + vm,
      "vm shutdown " + vm,
      "vm force-shutdown " + vm,
      "vm turn-off " + vm,
      "vm merge-undo-disks " + vm,
      "vm discard-saved-state " + vm,
      "vm move-storage " + vm + " --to " + volume,
      "group offline " + vm,
      "task cancel " + std::to_string(dice.between(plan.vms, 30)),
      "task cancel " + std::to_string(dice.between(plan.vms, 30)),
      "property set vm/" + vm + " Undoable 1",
      "property set vm/" + vm + " MaximumMemory " + std::to_string(dice.between(0, 2)),
      "volume move " + volume,
      "volume offline " + volume,
      "volume online " + volume,
      "volume online " + volume,
      of_volume + " UnreachableFrom " + any_node(plan, dice),
      of_volume + " RedirectedAccess " + std::to_string(dice.between(0, 1)),
      of_volume + " Size " + std::to_string(dice.between(0, 30))};
  return orders[dice.between(0, orders.size() - 1)];
}

}  // namespace

std::vector<Timed> draw_vm_operations(const Plan& plan, Dice& dice) {
  if (plan.has_sequences || !dice.chance(20)) return {};
  std::vector<Timed> steps;
  for (const std::string& setting : settings_of_life(plan, dice)) {
    steps.push_back({0, request(setting)});
  }
  const std::uint64_t count = dice.between(5, 40);
  for (std::uint64_t i = 0; i < count; ++i) {
    const Time at = dice.time(0, plan.safety);
    steps.push_back({at, request(order_of_life(plan, dice))});
  }
  return steps;
}

}  // namespace failsim::explore
