// Generates random changes of hardware, names and networks, and replacements of nodes.
#include <string>
#include <vector>

#include "tools/analysis/explore/plan.h"

namespace failsim::explore {
namespace {

std::string hardware_request(const Plan& plan, Dice& dice) {
  const std::string vm = any_vm(plan, dice);
  const std::string disk = dice.pick<std::string>({"a.vhdx", "b.vhdx"});
  const std::string one_or_two = std::to_string(dice.between(1, 2));
  const std::vector<std::string> requests = {"vm set " + vm + " --processors " + one_or_two,
                                             "vm set " + vm + " --memory " + one_or_two + "MiB",
                                             "vm turn-off " + vm,
                                             "vm start " + vm,
                                             "vm start " + vm,
                                             "disk create " + disk + " --size 4MiB --fixed",
                                             "disk delete " + disk,
                                             "drive add " + vm + " --path " + disk,
                                             "drive remove " + vm + " --location 1",
                                             "adapter add " + vm,
                                             "adapter remove " + vm + " --slot 1",
                                             "checkpoint create " + vm + " --name one",
                                             "checkpoint restore " + vm + " --name one",
                                             "checkpoint delete " + vm + " --name one",
                                             "volume rename Volume1 --to first",
                                             "network rename network-1 --to front"};
  return requests[dice.between(0, requests.size() - 1)];
}

scenario::Effect rename_request(const std::string& from, const std::string& to) {
  return request("vm rename " + from + " --to " + to);
}

}  // namespace

std::vector<Timed> draw_objects(const Plan& plan, Dice& dice) {
  if (plan.has_sequences || !dice.chance(15)) return {};
  std::vector<Timed> steps;
  for (std::uint64_t left = dice.between(5, 25); left > 0; --left) {
    const Time at = dice.time(0, plan.safety);
    steps.push_back({at, request(hardware_request(plan, dice))});
  }
  // The other steps use the first name of a VM, so it usually gets that name back.
  for (std::uint64_t left = dice.between(1, 4); left > 0; --left) {
    const std::string vm = any_vm(plan, dice);
    const Time at = dice.time(0, plan.safety);
    steps.push_back({at, rename_request(vm, "other-" + vm)});
    const Time back = dice.time(at, plan.safety);
    steps.push_back({back, rename_request("other-" + vm, vm)});
  }
  return steps;
}

std::vector<Timed> draw_replacements(const Plan& plan, Dice& dice) {
  if (!dice.chance(30)) return {};
  std::vector<Timed> steps;
  Time at = dice.time(0, plan.safety / 2);
  const auto ask = [&](const std::string& action, Duration longest_pause) {
    steps.push_back({at, request(action)});
    at += dice.time(0, longest_pause);
  };
  while (at < plan.safety) {
    ask("node add spare", kSecond);
    ask("migrate " + any_vm(plan, dice) + " --max-rounds 2 --to spare", kSecond);
    ask(dice.chance(50) ? "node kill spare" : "node pause spare --drain --force", 2 * kSecond);
    ask("node evict spare", 500 * kMillisecond);
    ask("node resume spare", kSecond);
  }
  return steps;
}

}  // namespace failsim::explore
