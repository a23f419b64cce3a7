// Crosses every trigger with every placement rule.
//
// Each cell plans the same cluster twice: once as it is, and once with a setting by which the rule
// speaks against the first outcome. The outcome must change if the rule holds for the trigger, and
// must stay the same if the trigger is exempt. A rule without a case fails the test.
#include "cluster/planner/rule_table.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "cluster/hardware/hardware.h"
#include "cluster/planner/order.h"
#include "cluster/state/links.h"
#include "tests/cluster/planner/planned_cluster.h"

namespace failsim {
namespace {

const std::string kSubject = "m";

// What has become of the subject after one plan.
struct Fate {
  NodeId node = kNoNode;  // where it is or is going
  bool has_memory = false;
  bool is_queued = false;
  bool is_first = false;  // no other group was planned before it
  bool has_preempted = false;
  auto operator<=>(const Fate&) const = default;
};

// The subject runs on node-1, and each other node N runs a small VM "zN".
class Cell : public PlannedCluster {
 public:
  Cell(pb::Trigger why, bool restarts_vm) : trigger(why), restarts(restarts_vm) {
    set("cluster", "NetworkCount", "2");
    for (NodeId node = 1; node <= kNodes; ++node)
      set("node/" + node_name(node), "VirtualSwitches", "lan");
    if (trigger == pb::TRIGGER_NETWORK) fail_interface(1);
    for (NodeId node = 2; node <= kNodes; ++node) create(neighbour(node), node, 64);
    add_subject(kSubject);
  }

  static std::string neighbour(NodeId node) { return "z" + std::to_string(node); }
  // Another node in the same site.
  static NodeId sibling(NodeId node) { return node + 2 <= kNodes ? node + 2 : node - 2; }
  void set_group(const std::string& property, const std::string& value) {
    set("group/" + kSubject, property, value);
  }
  void fill(NodeId node, std::uint64_t mebibytes) {
    const std::string vm = node == 1 ? kSubject : neighbour(node);
    edit(vm, [&](pb::Vm& row) {
      row.set_grown_bytes(mebibytes * kMebibyte - row.config().memory_bytes());
    });
  }
  void fail_interface(NodeId node) {
    pb::Cluster cluster = state.cluster();
    while (cluster.networks_size() < 2) cluster.add_networks();
    cluster.mutable_networks(0)->set_failed(cluster.networks(0).failed() | bit_of(node));
    state.put(cluster);
  }
  void add_attempt(NodeId node, std::uint32_t count) {
    edit(kSubject, [&](pb::Vm& row) {
      pb::Vm::Attempt& attempt = *row.add_attempts();
      attempt.set_node(node);
      attempt.set_incarnation(state.node(node)->incarnation());
      attempt.set_count(count);
      attempt.set_at_ns(now - 10 * kSecond);
    });
  }

  // Creates a VM on node-1 in the condition that the trigger acts on.
  void add_subject(const std::string& vm) {
    const bool is_off =
        trigger == pb::TRIGGER_START || (trigger == pb::TRIGGER_FAILURE && restarts);
    create(vm, 1, 256, !is_off);
    set("vm/" + vm, "VirtualSwitch", "lan");
    edit(vm, [&](pb::Vm& row) {
      if (trigger == pb::TRIGGER_NETWORK) row.set_disconnected_ns(now - kProtectionDelay);
      row.set_waits_since_ns(now);
      if (trigger == pb::TRIGGER_START) row.set_requested(pb::REQUESTED_ONLINE);
      row.set_gives_up(trigger == pb::TRIGGER_FAILURE);
      row.set_left_failed(trigger == pb::TRIGGER_FAILURE && restarts);
      row.set_fails_back(trigger == pb::TRIGGER_FAILBACK);
    });
    if (trigger == pb::TRIGGER_FAILBACK) {
      set("group/" + vm, "PreferredSite", "site-2");
      set("group/" + vm, "AutoFailbackType", "1");
    }
    if (trigger == pb::TRIGGER_SAME_NODE) {
      for (const std::string& group : {vm, neighbour(3)})
        set("group/" + group, "SameNodeRules", "shop");
      move_last(neighbour(3));
    }
  }
  void move_last(const std::string& vm) {
    edit(vm, [this](pb::Vm& row) { row.mutable_epoch()->set_counter(1000 + ++moves_); });
  }

  // The events that come before the settings of a case, and those that come after them.
  void begin() {
    if (trigger != pb::TRIGGER_COLD_START) return;
    for (NodeId node = 2; node <= kNodes; ++node) {
      join(node, 2, 1);
      edit(neighbour(node), [](pb::Vm& row) { row.set_owner_incarnation(2); });
    }
    now += 6 * kSecond;
  }
  Fate fate();

  const pb::Trigger trigger;
  const bool restarts;  // A failure is one of the guest, not of another resource.
  bool keeps_node_1 = false;

 private:
  void pull_trigger();
  std::uint64_t moves_ = 0;
};

void Cell::pull_trigger() {
  if (trigger == pb::TRIGGER_START && !keeps_node_1) pause(1, false);
  if (trigger == pb::TRIGGER_FAILOVER || trigger == pb::TRIGGER_COLD_START) {
    kill(1);
    if (keeps_node_1) join(1, 2);
  }
  if (trigger == pb::TRIGGER_FAILURE && restarts && keeps_node_1) {
    edit(kSubject, [](pb::Vm& row) { row.clear_gives_up(); });
  }
  if (trigger == pb::TRIGGER_DRAIN) {
    pb::Node node = *state.node(1);
    node.set_paused(true);
    node.mutable_drain()->set_status(static_cast<std::uint32_t>(DrainStatus::kInProgress));
    state.put(node);
  }
  if (trigger == pb::TRIGGER_MOVE) migrate(kSubject);
  if (trigger == pb::TRIGGER_BALANCER) {
    create("ballast", 1, (900 * kMebibyte - state.memory_in_use(1)) / kMebibyte);
    set("group/ballast", "PossibleOwners", "node-1");
    now += kHour;
    for (pb::Vm row : {*state.vm(kSubject)}) {
      for (auto& attempt : *row.mutable_attempts()) attempt.set_at_ns(now - 10 * kSecond);
      state.put(row);
    }
  }
}

Fate Cell::fate() {
  if (trigger == pb::TRIGGER_CREATE) {
    create("new", kNoNode, 256);
    return {state.vm("new") == nullptr ? kNoNode : owner("new")};
  }
  pull_trigger();
  const planner::Plan planned = plan();
  Fate found;
  const auto is_subject = [](const planner::Action& action) {
    return action.group->name() <= kSubject;
  };
  const auto first = std::ranges::find_if(planned.actions, is_subject);
  found.is_first = first != planned.actions.end() && first->group->name() == kSubject;
  found.has_preempted = std::ranges::count(planned.actions, planner::Action::Kind::kPreempt,
                                           &planner::Action::kind) != 0;
  carry_out();
  const pb::Vm& vm = *state.vm(kSubject);
  const pb::Task* migration = state.open_migration(vm);
  found.node = migration != nullptr ? migration->job().target() : vm.owner();
  found.is_queued = migration != nullptr && vm.job() == 0;
  found.has_memory = holds_memory(vm);
  return found;
}

struct RuleCase {
  // Makes the rule speak against `usual`, the node that the subject goes to without the setting.
  std::function<void(Cell&, NodeId usual)> setting;
  std::function<void(Cell&)> preparation = [](Cell&) {};  // for both plans
  bool is_about_starts = false;
};

RuleCase host_case(const std::string& vm_property, const std::string& needed,
                   const std::string& node_property, const std::string& offered,
                   const std::string& lacking) {
  return {[=](Cell& cell, NodeId usual) {
            cell.set("node/" + node_name(usual), node_property, lacking);
          },
          [=](Cell& cell) {
            cell.set("vm/" + kSubject, vm_property, needed);
            for (NodeId node = 1; node <= Cell::kNodes; ++node) {
              cell.set("node/" + node_name(node), node_property, offered);
            }
          }};
}

void keep_apart(Cell& cell, NodeId usual) {
  cell.set_group("AntiAffinityClassNames", "sql");
  if (usual != 1) cell.set("group/" + Cell::neighbour(usual), "AntiAffinityClassNames", "sql");
}

std::map<std::string_view, RuleCase> filter_cases() {
  const auto disable_migration = [](Cell& cell, NodeId node) {
    cell.set("node/" + node_name(node), "EnableVirtualSystemMigration", "0");
  };
  // With a single possible target, no score can change the outcome.
  const auto allow_one_target = [](Cell& cell) {
    cell.set_group("PossibleOwners",
                   cell.trigger == pb::TRIGGER_FAILBACK ? "node-1;node-2" : "node-1;node-3");
  };
  return {{"node is Up", {[](Cell& cell, NodeId usual) { cell.kill(usual); }}},
          {"node is not paused", {[](Cell& cell, NodeId usual) { cell.pause(usual, false); }}},
          {"lock", {[](Cell& cell, NodeId) { cell.set_group("LockedFromMoving", "1"); }}},
          {"clustered", {[](Cell& cell, NodeId) {
             cell.edit(kSubject, [](pb::Vm& row) { row.set_is_unclustered(true); });
           }}},
          {"possible owners", {[](Cell& cell, NodeId usual) {
             cell.set_group("PossibleOwners", "node-1;" + node_name(Cell::sibling(usual)));
           }}},
          {"enforced anti-affinity",
           {[](Cell& cell, NodeId usual) {
              keep_apart(cell, usual);
              cell.set("cluster", "ClusterEnforcedAntiAffinity", "1");
            },
            allow_one_target}},
          {"source allows migration", {[=](Cell& cell, NodeId) { disable_migration(cell, 1); }}},
          {"target allows migration", {disable_migration}},
          {"memory", {[](Cell& cell, NodeId usual) { cell.fill(usual, 1000); }}},
          {"processor", host_case("ProcessorProfile", "2", "ProcessorProfile", "2", "1")},
          {"virtual switch", host_case("VirtualSwitch", "lan", "VirtualSwitches", "lan", "wan")},
          {"configuration version",
           host_case("ConfigurationVersion", "9", "ConfigurationVersionMaximum", "9", "8")},
          {"storage", host_case("VmStoreRootPath", "/a/vm", "StoragePaths", "/a", "/b")},
          {"local files", {[](Cell& cell, NodeId) {
             pb::Hardware hardware;
             hardware.set_vm(kSubject);
             *hardware.mutable_settings() = default_settings();
             hardware.mutable_settings()->set_path("D:\\VMs");
             cell.state.put(hardware);
           }}},
          {"volumes", {[](Cell& cell, NodeId) {
             cell.edit(kSubject, [](pb::Vm& row) { row.set_volume("data"); });
             pb::SharedVolume volume = volume_named(cell.state, "data");
             volume.set_state(pb::VOLUME_UNAVAILABLE);
             cell.state.put(volume);
           }}},
          {"storage answers", {[](Cell& cell, NodeId usual) {
             pb::Node node = *cell.state.node(usual);
             node.set_storage_silent_ns(1);
             cell.state.put(node);
           }}},
          {"retry limit",
           {[](Cell& cell, NodeId usual) { cell.add_attempt(usual, 3); }, allow_one_target}}};
}

std::map<std::string_view, RuleCase> score_cases() {
  return {{"current owner",
           {[](Cell& cell, NodeId) { cell.keeps_node_1 = true; },
            [](Cell& cell) {
              // Node-1 is the worst node by the number of its groups.
              for (const char* name : {"x1", "x2", "x3", "x4"}) {
                cell.create(name, 1, 1, false);
                cell.set(std::string("group/") + name, "PossibleOwners", "node-1");
                const bool has_restarted =
                    cell.trigger == pb::TRIGGER_FAILOVER || cell.trigger == pb::TRIGGER_COLD_START;
                if (has_restarted)
                  cell.edit(name, [](pb::Vm& row) { row.set_owner_incarnation(2); });
              }
            },
            true}},
          {"client network", {[](Cell& cell, NodeId usual) { cell.fail_interface(usual); }}},
          {"untried node", {[](Cell& cell, NodeId usual) { cell.add_attempt(usual, 1); }}},
          {"return after a drain", {[](Cell& cell, NodeId usual) {
             cell.edit(kSubject, [usual](pb::Vm& row) {
               row.add_homes()->set_node(Cell::sibling(usual));
               row.mutable_homes(0)->set_is_due(true);
             });
           }}},
          {"same node", {[](Cell& cell, NodeId usual) {
             const NodeId other = Cell::sibling(usual);
             cell.set_group("SameNodeRules", "mill");
             cell.set("group/" + Cell::neighbour(other), "SameNodeRules", "mill");
             cell.set("group/" + Cell::neighbour(other), "PossibleOwners", node_name(other));
             cell.move_last(Cell::neighbour(other));
           }}},
          {"anti-affinity", {keep_apart}},
          {"site affinity", {[](Cell& cell, NodeId usual) {
             const NodeId in_same_site = usual == 1 ? 3 : usual;
             cell.set("affinity_rule/apart", "Name", "apart");
             cell.set("affinity_rule/apart", "RuleType", "3");
             cell.set("affinity_rule/apart", "Groups",
                      kSubject + ";" + Cell::neighbour(in_same_site));
           }}},
          {"preferred owners", {[](Cell& cell, NodeId usual) {
             cell.set_group("PreferredOwners", node_name(Cell::sibling(usual)));
           }}},
          {"site", {[](Cell& cell, NodeId usual) {
             const std::string other = usual % 2 == 0 ? "site-1" : "site-2";
             cell.set_group("PreferredSite", other);
             cell.set("cluster", "PreferredSite", other);
           }}},
          {"memory load", {[](Cell& cell, NodeId usual) { cell.fill(usual, 700); }}},
          {"fewest groups", {[](Cell& cell, NodeId usual) { cell.create("x", usual, 1, false); }}}};
}

std::map<std::string_view, RuleCase> order_cases() {
  const auto none = [](Cell&) {};
  return {
      {"priority",
       {[](Cell& cell, NodeId) {
          cell.set_group("Priority", cell.trigger == pb::TRIGGER_BALANCER ? "1000" : "3000");
        },
        [](Cell& cell) { cell.add_subject("a"); }}},
      {"no automatic start",
       {[](Cell& cell, NodeId) { cell.set_group("Priority", "0"); }, none, true}},
      {"providers",
       {[](Cell& cell, NodeId) { cell.set_group("ProviderNames", "provider"); },
        [](Cell& cell) { cell.create("provider", 5, 1, false); }, true}},
      {"failover limit", {[](Cell& cell, NodeId) { cell.set_group("FailoverThreshold", "0"); }}},
      {"preemption",
       {[](Cell& cell, NodeId) { cell.set_group("Priority", "3000"); },
        [](Cell& cell) {
          for (NodeId node = 2; node <= Cell::kNodes; ++node) cell.fill(node, 800);
        },
        true}},
      {"parallel moves",
       {[](Cell& cell, NodeId) { cell.set("cluster", "MaximumParallelMigrations", "1"); },
        [](Cell& cell) {
          cell.set("cluster", "MaximumParallelMigrations", "2");
          cell.create("a", 1, 1);
          cell.migrate("a", 5);
        }}}};
}

class RuleTable : public testing::TestWithParam<planner::TriggerInfo> {};

TEST_P(RuleTable, EveryRuleHoldsUnlessTheTriggerIsExempt) {
  const pb::Trigger trigger = GetParam().trigger;
  std::map<std::string_view, RuleCase> cases = filter_cases();
  cases.merge(score_cases());
  cases.merge(order_cases());
  for (const planner::RuleTable& table : planner::rule_tables()) {
    for (const planner::Rule* rule : table.rules) {
      ASSERT_TRUE(cases.contains(rule->name)) << "no case for the rule " << rule->name;
      const RuleCase& tried = cases.at(rule->name);
      Cell plain(trigger, tried.is_about_starts);
      tried.preparation(plain);
      plain.begin();
      Cell changed = plain;
      const Fate usual = plain.fate();
      tried.setting(changed, usual.node);
      const Fate other = changed.fate();
      EXPECT_EQ(other != usual, rule->holds_for(trigger))
          << rule->name << ": " << node_name(usual.node) << " without the setting, "
          << node_name(other.node) << " with it";
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Triggers, RuleTable, testing::ValuesIn(planner::kTriggers),
                         [](const auto& one) { return pb::Trigger_Name(one.param.trigger); });

}  // namespace
}  // namespace failsim
