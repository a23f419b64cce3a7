// Generates the things that groups depend on, the ways to lose them, and the settings that decide
// what a loss does.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "tools/analysis/explore/plan.h"

namespace failsim::explore {
namespace {

// A loss has to outlast the reaction time that S38 allows, or that invariant could not fail.
constexpr Duration kLongLoss = 9 * kSecond;

class DependencySteps {
 public:
  DependencySteps(const Plan& plan, Dice& dice) : plan_(plan), dice_(dice) {}

  void lost_owner();
  void volumes();
  void local_files();
  void networks(scenario::Topology& topology);
  void group_sets();
  void storage_spaces();
  void witness();

  std::vector<Timed> take() { return std::move(steps_); }

 private:
  void prepare(const std::string& action) {
    steps_.push_back({prepared_at_, request(action)});
    prepared_at_ += 10 * kMillisecond;
  }
  Time later() { return dice_.time(prepared_at_, plan_.safety); }
  void sometime(const std::string& action) { steps_.push_back({later(), request(action)}); }
  std::string number(std::uint64_t least, std::uint64_t most) {
    return std::to_string(dice_.between(least, most));
  }
  std::string some_vm() { return any_vm(plan_, dice_); }
  std::string some_node() { return any_node(plan_, dice_); }
  std::string some_volume() { return dice_.pick(volumes_); }

  std::pair<Time, Time> loss_period();
  void lose(const std::string& action, const std::string& remedy);
  void lose_by_fault(const std::string& order);
  void lose_node(const std::string& node);
  void attach_disk(const std::string& vm, const std::string& folder);
  void lose_volume();
  void lose_network(std::uint64_t networks);
  void add_address(const std::string& group, std::uint64_t networks);

  const Plan& plan_;
  Dice& dice_;
  Time prepared_at_ = 0;
  std::vector<std::string> volumes_ = {"Volume1"};
  std::vector<std::string> disks_;
  std::vector<Timed> steps_;
};

// Some losses hit a migration. Others begin last, when no new fault can excuse a slow reaction.
std::pair<Time, Time> DependencySteps::loss_period() {
  if (dice_.chance(15)) return {plan_.safety, plan_.safety + kLongLoss};
  const Time at = later();
  if (dice_.chance(30)) {
    const Time start = std::max<Time>(0, at - dice_.time(0, 500 * kMillisecond));
    steps_.push_back({start, request("migrate " + some_vm() + " --max-rounds 2")});
  }
  return {at, at + dice_.time(50 * kMillisecond, kLongLoss)};
}

void DependencySteps::lose(const std::string& action, const std::string& remedy) {
  const auto [from, until] = loss_period();
  steps_.push_back({from, request(action)});
  if (dice_.chance(85)) steps_.push_back({until, request(remedy)});
}

void DependencySteps::lose_by_fault(const std::string& order) {
  const auto [from, until] = loss_period();
  steps_.push_back({from, fault(plan_, order + " for=" + in_text(until - from))});
  // Otherwise the recovery would heal the fault early.
  if (until > plan_.safety) steps_.push_back({until, scenario::Pause{kMillisecond}});
}

void DependencySteps::lose_node(const std::string& node) {
  if (plan_.nodes == 1) return;
  lose_by_fault(dice_.pick<std::string>({"kill ", "power-off ", "isolate ", "freeze "}) + node);
}

void DependencySteps::lost_owner() {
  if (dice_.chance(50)) prepare("property set cluster ResiliencyDefaultPeriod " + number(1, 6));
  lose_node("owner(" + some_vm() + ")");
  const std::string vm = some_vm();
  const std::string configuration = " \"Virtual Machine Configuration " + vm + "\"";
  if (dice_.chance(40)) lose("resource offline" + configuration, "resource online" + configuration);
  if (dice_.chance(40)) lose("group offline " + vm, "group online " + vm);
}

void DependencySteps::attach_disk(const std::string& vm, const std::string& folder) {
  const std::string path = "'" + folder + "\\disk-" + std::to_string(disks_.size()) + ".vhdx'";
  disks_.push_back(path);
  if (dice_.chance(25)) {
    const std::string parent = "'C:\\ClusterStorage\\" + some_volume() + "\\parent.vhdx'";
    prepare("disk create " + parent + " --size 4MiB");
    prepare("disk create " + path + " --parent " + parent);
  } else {
    prepare("disk create " + path + " --size 4MiB");
  }
  const std::string attach = "drive add " + vm + " --path " + path;
  dice_.chance(80) ? prepare(attach) : sometime(attach);
}

void DependencySteps::lose_volume() {
  const std::string volume = some_volume();
  const std::string setting = "property set volume/" + volume;
  const std::uint64_t way = dice_.between(0, 2);
  if (way == 0) return lose("volume offline " + volume, "volume online " + volume);
  if (way == 1) return lose(setting + " MaintenanceMode 1", setting + " MaintenanceMode 0");
  std::string nodes = node_of(1);
  for (std::uint32_t node = 2; node <= plan_.nodes; ++node) {
    if (dice_.chance(85)) nodes += ";" + node_of(node);
  }
  lose(setting + " UnreachableFrom " + nodes, setting + " UnreachableFrom \"\"");
}

void DependencySteps::volumes() {
  for (const std::string name : {"data", "logs"}) {
    volumes_.push_back(name);
    prepare("volume add " + name);
  }
  for (std::uint64_t left = dice_.between(2, 5); left > 0; --left) {
    const std::string vm = some_vm();
    attach_disk(vm, "C:\\ClusterStorage\\" + some_volume());
  }
  if (dice_.chance(30))
    prepare("drive add " + some_vm() + " --dvd --path 'C:\\ClusterStorage\\logs\\setup.iso'");
  for (std::uint64_t left = dice_.between(1, 3); left > 0; --left) lose_volume();
  for (std::uint64_t left = dice_.between(0, 6); left > 0; --left) {
    const std::string vm = some_vm();
    sometime(dice_.pick<std::string>(
        {"checkpoint create " + vm + " --name before",
         "checkpoint restore " + vm + " --name before", "drive remove " + vm + " --location 1",
         "vm move-storage " + vm + " --to " + some_volume(),
         "disk resize " + dice_.pick(disks_) + " --size 8MiB", "time advance 31m"}));
  }
}

void DependencySteps::local_files() {
  const std::string vm = some_vm();
  attach_disk(vm, "D:\\VMs");
  lose_node("owner(" + vm + ")");
  if (dice_.chance(30)) sometime("drive remove " + vm + " --location 1");
}

void DependencySteps::add_address(const std::string& group, std::uint64_t networks) {
  const std::string name = "address-" + group;
  const std::string setting = "property set resource/" + name;
  prepare("resource add " + name + " --group " + group + " --type \"IP Address\"");
  if (dice_.chance(70)) prepare(setting + " Network network-" + number(1, networks));
  prepare(setting + " RestartThreshold " + number(0, 2));
  prepare("resource online " + name);
}

void DependencySteps::lose_network(std::uint64_t networks) {
  const std::string node = some_node();
  const std::string network = " network=" + number(1, networks);
  const std::uint64_t way = dice_.between(0, 5);
  if (way == 0) return lose("switch remove LAN --node " + node, "switch add LAN");
  if (way == 1)
    return lose("property set node/" + node + " VirtualSwitches \"\"", "switch add LAN");
  if (way == 2) return lose_by_fault("link-cut all<->all" + network);
  lose_by_fault("isolate " + (way == 3 ? node : "owner(" + some_vm() + ")") + network);
}

void DependencySteps::networks(scenario::Topology& topology) {
  const std::uint64_t networks =
      std::stoul(topology.settings.try_emplace("NetworkCount", "2").first->second);
  if (networks > 1 && dice_.chance(30))
    prepare("property set network/network-2 Role " + number(0, 1));
  prepare("switch add LAN");
  const std::string uplinks =
      " NetAdapters " + dice_.pick<std::string>({"network-1", "network-2", "network-1;network-2"});
  for (std::uint32_t node = 1; networks > 1 && node <= plan_.nodes; ++node) {
    if (dice_.chance(70)) prepare("property set switch/" + node_of(node).append("/LAN") + uplinks);
  }
  for (std::uint32_t vm = 1; vm <= plan_.vms; ++vm) {
    prepare("adapter set " + vm_of(vm) + " --switch LAN" +
            (dice_.chance(30) ? " --settings ClusterMonitored=False" : ""));
  }
  prepare("group create portal");
  add_address("portal", networks);
  if (dice_.chance(30)) add_address(some_vm(), networks);
  for (std::uint64_t left = dice_.between(1, 3); left > 0; --left) {
    lose_network(networks);
    // A protected VM moves only after a delay, which is longer than most losses.
    sometime("time advance 10s");
  }
}

void DependencySteps::group_sets() {
  prepare("object create group_set/back");
  prepare("object create group_set/front");
  prepare("property set group_set/back Groups " + vm_of(1));
  prepare("property set group_set/back StartupDelay " + number(0, 2));
  prepare("property set group_set/front Groups " + vm_of(2));
  prepare(dice_.chance(70) ? "property set group_set/front Providers back"
                           : "property set group_set/back IsGlobal 1");
  prepare("property set cluster GroupDependencyTimeout " + number(0, 5));
  lose("group offline " + vm_of(1), "group online " + vm_of(1));
  lose_node("owner(" + vm_of(2) + ")");
}

void DependencySteps::storage_spaces() {
  prepare("property set cluster S2DEnabled 1");
  prepare("property set cluster S2DRepairTime " + number(0, 6));
  for (const std::string& volume : volumes_)
    prepare("property set volume/" + volume + " Resiliency " + number(0, 5));
  for (std::uint64_t left = dice_.between(1, 3); left > 0; --left) {
    const std::string node = some_node();
    const std::string maintenance = "property set node/" + node + " StorageMaintenanceMode ";
    const std::uint64_t way = dice_.between(0, 2);
    if (way == 0) lose(maintenance + "1", maintenance + "0");
    if (way == 1) lose("node pause " + node + " --drain", "node resume " + node);
    if (way == 2) lose_node(node);
  }
  if (dice_.chance(10)) sometime("property set cluster S2DEnabled 0");
}

void DependencySteps::witness() {
  const bool is_disk = dice_.chance(70);
  prepare(is_disk ? "quorum set --witness disk" : "quorum set --witness share");
  std::string resource = is_disk ? "\"Cluster Disk 1\"" : "\"File Share Witness\"";
  if (is_disk && dice_.chance(50)) {
    resource = "quorum";
    prepare("resource add quorum --group \"Cluster Group\" --type \"Physical Disk\"");
    prepare("resource online quorum");
  }
  lose("resource offline " + resource, "resource online " + resource);
  if (dice_.chance(50)) sometime("resource fail " + resource);
  if (dice_.chance(50)) lose_by_fault(is_disk ? "kill disk-witness" : "kill share-witness");
}

}  // namespace

std::vector<Timed> draw_dependencies(const Plan& plan, bool may_change_votes,
                                     scenario::Topology& topology, Dice& dice) {
  if (plan.has_sequences) return {};
  DependencySteps steps(plan, dice);
  if (dice.chance(50)) steps.volumes();
  if (plan.nodes > 1 && dice.chance(40)) steps.networks(topology);
  if (dice.chance(35)) steps.storage_spaces();
  if (dice.chance(25)) steps.local_files();
  if (plan.vms > 1 && dice.chance(25)) steps.group_sets();
  if (may_change_votes && dice.chance(50)) steps.witness();
  if (dice.chance(50)) steps.lost_owner();
  return steps.take();
}

}  // namespace failsim::explore
