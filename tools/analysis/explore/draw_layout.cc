// Generates random sites and networks, faults between them, and settings for partial partitions.
#include <algorithm>
#include <string>
#include <vector>

#include "cluster/base/layout.h"
#include "tools/analysis/explore/plan.h"

namespace failsim::explore {
namespace {

std::string any_site(const Layout& layout, Dice& dice) {
  return site_name(static_cast<SiteId>(dice.between(1, layout.sites)));
}

// The line of a fault, without its lease.
std::string draw_rift(const Plan& plan, const Layout& layout, Dice& dice) {
  const std::string node = any_node(plan, dice);
  const std::string arrow = dice.chance(60) ? "<->" : "->";
  const std::string network = " network=" + std::to_string(dice.between(0, layout.networks));
  const std::uint64_t roll = dice.between(1, 100);
  if (roll <= 25 && layout.sites > 1) {
    if (dice.chance(30)) return "power-off " + any_site(layout, dice) + " evidence=silent";
    return "link-cut site-1" + arrow + "site-2" + network;
  }
  if (roll <= 35)
    return "link-cut " + node + arrow + node_name(dice.chance(50) ? kShareWitness : kDiskWitness);
  if (roll <= 50) return "isolate " + node + network;
  if (roll <= 55) return "link-cut all<->all" + network;
  return "link-cut " + node + arrow + another_node(plan, node, dice) + network;
}

}  // namespace

std::vector<Timed> draw_layout(const Plan& plan, scenario::Topology& topology, Dice& dice) {
  if (plan.nodes == 1 || dice.chance(40)) return {};
  const Layout layout{std::min(plan.nodes, dice.pick<SiteId>({1, 2, 2, 3})),
                      dice.pick<NetworkId>({1, 2, 2, 3})};
  const auto set = [&topology](const char* name, std::uint64_t value) {
    topology.settings[name] = std::to_string(value);
  };
  set("NetworkCount", layout.networks);
  if (dice.chance(70)) set("ClusSvcRegroupPruningTimeout", dice.between(1, 2));
  std::vector<Timed> steps;
  if (layout.sites > 1) {
    set("SiteCount", layout.sites);
    set("SiteLatency", dice.between(0, 20));
    set("CrossSiteDelay", 250 * dice.between(1, 2));
    set("CrossSiteThreshold", dice.between(3, 6));
    for (const std::string& object : {std::string("cluster"), "group/" + any_vm(plan, dice)}) {
      if (dice.chance(40)) continue;
      const Time at = dice.time(0, plan.safety / 2);
      steps.push_back(
          {at, request("property set " + object + " PreferredSite " + any_site(layout, dice))});
    }
  }
  for (Time at = dice.time(0, 3 * kSecond); at < plan.safety; at += dice.time(0, 6 * kSecond)) {
    const std::string rift = draw_rift(plan, layout, dice);
    steps.push_back({at, fault(plan, rift + " for=" + in_text(dice.time(kSecond, 9 * kSecond)))});
  }
  return steps;
}

}  // namespace failsim::explore
