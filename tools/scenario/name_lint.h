// The part of the linter (lint.h) that resolves names. It knows which objects a scenario declares,
// imports, creates or renames, and reports a problem for any other name.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cluster/state/object_name.h"
#include "tools/scenario/cluster_import.h"
#include "tools/scenario/lint.h"
#include "tools/scenario/setup.h"

namespace failsim::scenario {

class NameLinter {
 protected:
  // A cluster that cannot be imported is the first and only problem.
  explicit NameLinter(const Scenario& scenario);

  void check_object(const Operand& comparison, const Position& position);
  bool can_exist(const ObjectName& object) const;
  void check_can_exist(const ObjectName& object, const Position& position);
  void check_event_object(const std::string& selector, const Position& position);
  bool check_node(const std::string& name, const Position& position);
  void check_named_in_fault(const std::string& name, const Position& position);
  void check_network(const std::string& name, const Position& position);
  Layout layout() const;
  bool check_vm_name(const std::string& name, const Position& position);
  void add(const Position& position, std::string text, std::string next) {
    problems_.push_back({position, std::move(text), std::move(next)});
  }

  const Scenario& scenario_;
  const AllNodes nodes_ = all_nodes(scenario_);
  const ClusterNames& names_ = nodes_.names;
  const NodeId last_node_ = nodes_.last;
  std::optional<ClusterState> imported_;
  std::set<std::string> vms_;  // These VMs exist, or some action creates them.
  std::set<std::string> command_labels_;
  std::set<std::string> labels_;  // These are the labels of the faults.
  std::vector<Problem> problems_;
};

}  // namespace failsim::scenario
