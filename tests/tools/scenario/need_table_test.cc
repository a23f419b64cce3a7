// Crosses each row of the table of needs with each way to lose the needed object, both at rest and
// in the middle of a live migration. Every combination is one simulated scenario, which expects the
// row's effect, restores the object, and expects the recovery. All invariants are checked, too.
//
// The cluster has four nodes and two networks. The VM `web` runs on node-1 and migrates to node-2.
#include <algorithm>
#include <initializer_list>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "cluster/state/needs.h"
#include "tools/scenario/lint.h"
#include "tools/scenario/virtual/virtual_run.h"
#include "tools/scenario/yaml.h"

namespace failsim::scenario::need_table {
namespace {

using Steps = std::string;

Steps run(const std::string& command) {
  return "  - do: " + command + "\n";
}
Steps set(const std::string& setting) {
  return run("property set " + setting);
}
Steps refused(const std::string& command) {
  return run(command) + "    refused: any\n";
}
Steps soon(const std::string& condition) {
  return "  - expect: " + condition + "\n    within: 30s\n";
}
Steps stays(const std::string& condition) {
  return soon(condition) + "  - hold: " + condition + "\n    for: 2s\n";
}

// ---- The ways to lose an object -----------------------------------------------------------------

struct Loss {
  Steps lose;
  Steps restore;
};
using Losses = std::vector<Loss>;

Losses all_of(std::initializer_list<Losses> lists) {
  Losses all;
  for (const Losses& list : lists) all.insert(all.end(), list.begin(), list.end());
  return all;
}

Loss by_fault(const std::string& order) {
  return {"  - fault: " + order + " for=10m\n", "  - heal: all\n"};
}

Losses of_member(const std::string& member) {
  return {by_fault("kill " + member), by_fault("power-off " + member), by_fault("freeze " + member),
          by_fault("isolate " + member)};
}

Losses of_node(const std::string& node) {
  const Steps start = run("node start " + node);
  return all_of({of_member(node),
                 {by_fault("service-crash " + node),
                  {run("node stop " + node), start},
                  {run("node stop " + node + " --service"), start}}});
}

Loss by_storage_maintenance(const std::string& node) {
  const std::string setting = "node/" + node + " StorageMaintenanceMode ";
  return {set(setting + "1"), set(setting + "0")};
}

Losses of_volume(const std::string& name) {
  const std::string volume = "volume/" + name;
  const Loss last_path = by_fault("kill node-4");
  return {{run("volume offline " + name), run("volume online " + name)},
          {set(volume + " MaintenanceMode 1"), set(volume + " MaintenanceMode 0")},
          {set(volume + " UnreachableFrom 'node-1;node-2;node-3;node-4'"),
           set(volume + " UnreachableFrom node-1")},
          {set(volume + " UnreachableFrom 'node-1;node-2;node-3'") + last_path.lose,
           last_path.restore}};
}

Losses of_interface(const std::string& node) {
  return {by_fault("isolate " + node + " network=2"),
          by_fault("link-cut all->" + node + " network=2")};
}

Losses of_network() {
  return {by_fault("link-cut all<->all network=2")};
}

Losses of_switch(const std::string& node) {
  return {{set("node/" + node + " VirtualSwitches Other"), run("switch add LAN")}};
}

// ---- The rows -----------------------------------------------------------------------------------

enum MigrationEnd { kFails, kSucceeds };

struct Case {
  Steps setup;
  Losses losses;
  Steps effect;
  Steps recovery;
  MigrationEnd migration;
};
using Cases = std::vector<Case>;

Steps runs_without_reboot() {
  return soon("vm(web).executing and vm(web).boot == 1");
}

Steps disk_in(const std::string& folder, const std::string& vm = "web") {
  const std::string path = "'" + folder + R"(\a.vhdx')";
  return run("disk create " + path + " --size 4MiB") + run("drive add " + vm + " --path " + path);
}

Steps data_disk() {
  return run("volume add data") + disk_in(R"(C:\ClusterStorage\data)");
}

Steps adapter_on_network_2(const std::string& options = "") {
  Steps steps = run("switch add LAN");
  for (const std::string node : {"node-1", "node-2", "node-3", "node-4"})
    steps += set("switch/" + node + "/LAN NetAdapters network-2");
  return steps + run("adapter set web --switch LAN" + options);
}

Steps role_on(const std::string& node) {
  return run("group create role --owner " + node) +
         run("resource add address --group role --type 'IP Address'") +
         set("resource/address Network network-2") + run("group online role") +
         soon("group(role).state == Online");
}

Steps second_vm() {
  return run("vm create app --memory 1MiB --modelled --owner node-1");
}

Cases host_cases() {
  return {{role_on("node-1"), of_node("node-1"),
           stays("vm(web).executing and vm(web).executes_on != node-1 and "
                 "group(role).owner != node-1 and group(role).state == Online"),
           soon("node(node-1).state == Up and vm(web).boot == 2"), kFails}};
}

Cases volume_cases() {
  const Steps pauses = stays("not vm(web).executing and vm(web).owner == node-1");
  const Steps parent_disk =
      run("volume add data") + run(R"(disk create 'C:\ClusterStorage\data\p.vhdx' --size 4MiB)") +
      run(R"(disk create child.vhdx --parent 'C:\ClusterStorage\data\p.vhdx')") +
      run("drive add web --path child.vhdx");
  const Steps configuration =
      run("volume add data") + run(R"(vm set web --folder 'C:\ClusterStorage\data\web')");
  const Steps times_out = pauses + run("time advance 31m") + soon("vm(web).state != Running");
  return {{"", of_volume("Volume1"), pauses, runs_without_reboot(), kFails},
          {data_disk(), of_volume("data"), pauses, runs_without_reboot(), kFails},
          {parent_disk, of_volume("data"), pauses, runs_without_reboot(), kFails},
          {configuration, of_volume("data"), pauses, runs_without_reboot(), kFails},
          {data_disk(), of_volume("data"), times_out,
           soon("vm(web).executing and vm(web).boot > 1"), kFails},
          // The loss of an unused volume has no effect.
          {run("volume add data"), of_volume("data"), stays("vm(web).executing"),
           runs_without_reboot(), kSucceeds}};
}

Cases local_file_cases() {
  const Steps pinned = second_vm() + disk_in("D:", "app") + run("vm start app") +
                       soon("vm(app).state == Running") + refused("migrate app --to node-3");
  return {{pinned, of_node("node-1"),
           stays("vm(app).state != Running and not vm(app).executing and vm(app).owner == node-1"),
           soon("vm(app).executes_on == node-1"), kFails}};
}

Cases adapter_cases() {
  const Steps reconnects = soon("not vm(web).is_disconnected") + runs_without_reboot();
  const Losses on_one_node = all_of({of_interface("node-1"), of_switch("node-1")});
  const Steps stays_disconnected =
      soon("vm(web).is_disconnected") + run("time advance 1m") +
      stays("vm(web).is_disconnected and vm(web).executes_on == node-1");
  return {{adapter_on_network_2(), on_one_node,
           soon("vm(web).is_disconnected") +
               stays("vm(web).owner != node-1 and not vm(web).is_disconnected"),
           reconnects, kSucceeds},
          {adapter_on_network_2(" --settings ClusterMonitored=False"), on_one_node,
           stays_disconnected, reconnects, kSucceeds},
          {adapter_on_network_2(), of_network(), stays_disconnected, reconnects, kSucceeds}};
}

Cases address_cases() {
  const Steps fails = soon("resource(address).state == Failed");
  const Steps fails_over =
      fails + stays("group(role).owner != node-1 and group(role).state == Online");
  const Steps is_online = soon("network(network-2).state == Up and group(role).state == Online");
  return {{role_on("node-1"), of_interface("node-1"), fails_over, is_online, kSucceeds},
          {role_on("node-1"), of_network(), fails + stays("group(role).state != Online"),
           soon("network(network-2).state == Up") + run("time advance 7h") + is_online, kSucceeds}};
}

Case witness_case(const std::string& kind, const std::string& resource, const Steps& setup = "") {
  const std::string weight = "property(cluster/WitnessDynamicWeight).value == ";
  const Loss offline = {run("resource offline " + resource), run("resource online " + resource)};
  return {run("quorum set --witness " + kind) + setup + soon(weight + "1"),
          all_of({of_member(kind + "-witness"), {offline}}), stays(weight + "0 and cluster.quorum"),
          soon(weight + "1"), kSucceeds};
}

Cases witness_cases() {
  return {witness_case("share", "'File Share Witness'"), witness_case("disk", "'Cluster Disk 1'"),
          witness_case("disk", "quorum",
                       run("resource add quorum --group 'Cluster Group' --type 'Physical Disk'") +
                           run("resource online quorum"))};
}

Cases copy_cases() {
  const Steps two_copies = set("cluster S2DEnabled 1") + set("cluster S2DRepairTime 2") +
                           set("volume/Volume1 Resiliency 2");
  const Loss first = by_storage_maintenance("node-3");
  const Loss drain = {run("node pause node-4 --drain"), run("node resume node-4")};
  const Steps repairs = soon("volume(Volume1).health == Repairing") +
                        soon("volume(Volume1).health == Healthy") + runs_without_reboot();
  return {{two_copies, all_of({of_node("node-4"), {by_storage_maintenance("node-4"), drain}}),
           soon("volume(Volume1).health == Degraded and vm(web).executing"), repairs, kSucceeds},
          {two_copies + first.lose, of_node("node-4"),
           stays("volume(Volume1).health == Detached and not vm(web).executing"),
           runs_without_reboot() + first.restore + repairs, kFails}};
}

Cases provider_cases() {
  const Steps provider = second_vm() + role_on("node-3") + set("group/role PossibleOwners node-3");
  const Steps sets = run("object create group_set/back") + run("object create group_set/front") +
                     set("group_set/back Groups role") + set("group_set/back StartupDelay 0") +
                     set("group_set/front Groups app") + set("group_set/front Providers back");
  const Loss offline = {run("group offline role"), run("group online role")};
  const Losses losses = of_node("node-3");
  const Steps waits = soon("group(role).state != Online") + run("group online app") +
                      stays("not vm(app).executing");
  const Steps starts = soon("group(role).state == Online and vm(app).executing");
  return {{provider + set("group/app ProviderNames role"), losses, waits, starts, kSucceeds},
          {provider + sets, losses, waits, starts, kSucceeds},
          // An operator's start also starts an offline provider, and waits for it.
          {provider + sets + set("resource/address OnlineTime 3000"),
           {offline},
           waits,
           starts,
           kSucceeds}};
}

Cases operation_cases() {
  Steps refusals = soon("volume(data).state == Unavailable");
  Steps successes = runs_without_reboot();
  for (const std::string command :
       {"checkpoint create web", R"(disk create 'C:\ClusterStorage\data\new.vhdx' --size 4MiB)",
        "disk resize 'C:\\ClusterStorage\\data\\spare.vhdx' --size 8MiB", "vm save web"}) {
    refusals += refused(command);
    successes += run(command);
  }
  const Steps spare = run(R"(disk create 'C:\ClusterStorage\data\spare.vhdx' --size 4MiB)");
  const Steps keeps_node = second_vm() + set("group/app PossibleOwners node-1");
  const Steps is_refused = soon("migration(web).state != DataTransfer") +
                           refused("migrate web --to node-2") + runs_without_reboot();
  const Steps fails_in_setup =
      soon("migration(web).state != DataTransfer") + run("migrate web --to node-2") +
      soon("task(last).result == UnexpectedError and vm(web).owner == node-1") +
      runs_without_reboot();
  const Steps migrates = soon("node(node-2).state == Up") + run("migrate web --to node-2") +
                         soon("vm(web).executes_on == node-2");
  return {
      {data_disk() + spare, of_volume("data"), refusals + refused("migrate web --to node-3"),
       successes, kFails},
      {keeps_node, of_node("node-1"),
       soon("node(node-1).state == Down") + refused("checkpoint create app"),
       stays("node(node-1).state == Up") + run("checkpoint create app"), kFails},
      {"", of_node("node-2"), soon("node(node-2).state == Down") + is_refused, migrates, kFails},
      {adapter_on_network_2(),
       all_of({of_switch("node-2"),
               {{run("switch remove LAN --node node-2"), run("switch add LAN")}}}),
       fails_in_setup, migrates, kFails}};
}

Cases cases_of(NeedId rule) {
  switch (rule) {
    case NeedId::kHost:
      return host_cases();
    case NeedId::kVolume:
      return volume_cases();
    case NeedId::kLocalFile:
      return local_file_cases();
    case NeedId::kAdapter:
      return adapter_cases();
    case NeedId::kAddress:
      return address_cases();
    case NeedId::kWitness:
      return witness_cases();
    case NeedId::kCopies:
      return copy_cases();
    case NeedId::kProvider:
      return provider_cases();
    case NeedId::kOperation:
      return operation_cases();
  }
  return {};
}

// ---- The test -----------------------------------------------------------------------------------

std::string scenario_text(const Case& one, const Loss& loss, bool migrates, int seed) {
  std::string text = "failsim: 2\nseed: " + std::to_string(seed) + R"(
nodes: 4
networks: 2
guest-quantum: 100ms
settings: {DrainOnShutdown: 0}
vms:
  web: {memory: 8MiB, modelled: true, dirty-rate: 0B/s, owner: node-1}
steps:
)" + one.setup;
  if (migrates) {
    text += run("migrate web --to node-2 --bandwidth 1MiB/s") +
            soon("migration(web).state == DataTransfer");
  }
  text += loss.lose;
  if (migrates && one.migration == kFails) text += soon("migration(web).result == Failure");
  text += one.effect + loss.restore + one.recovery;
  if (migrates && one.migration == kSucceeds)
    text += soon("migration(web).result == Success and vm(web).executes_on == node-2");
  return text;
}

void expect_pass(const std::string& text) {
  const Reading reading = read_yaml(text);
  const std::vector<Problem> problems =
      reading.scenario ? lint(*reading.scenario) : reading.problems;
  ASSERT_TRUE(problems.empty()) << to_line("scenario", problems.front()) << "\n" << text;
  const Outcome outcome = run_virtual(*reading.scenario);
  EXPECT_TRUE(outcome.violations.empty()) << outcome.violations.front().text << "\n" << text;
}

class NeedTable : public testing::TestWithParam<NeedId> {};

TEST_P(NeedTable, EveryLossHasTheEffectOfTheRowAndIsRecoveredFrom) {
  int runs = 0;
  for (const Case& one : cases_of(GetParam())) {
    for (const Loss& loss : one.losses) {
      // The seed varies, so that the lost node is sometimes the leader.
      for (const bool migrates : {false, true})
        expect_pass(scenario_text(one, loss, migrates, ++runs));
    }
  }
  EXPECT_GT(runs, 0) << "The row has no case.";
}

std::vector<NeedId> all_rows() {
  std::vector<NeedId> rows;
  for (const NeedRule& rule : need_rules()) rows.push_back(rule.id);
  return rows;
}

std::string row_name(const testing::TestParamInfo<NeedId>& row) {
  std::string name(rule_of(row.param).label);
  std::ranges::replace(name, ' ', '_');
  return name;
}

INSTANTIATE_TEST_SUITE_P(Rows, NeedTable, testing::ValuesIn(all_rows()), row_name);

}  // namespace
}  // namespace failsim::scenario::need_table
