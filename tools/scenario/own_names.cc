#include "tools/scenario/own_names.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "cluster/base/unicode.h"
#include "cluster/state/node_names.h"

namespace failsim::scenario {
namespace {

constexpr std::string_view kPropertiesWithNames[] = {
    "FailingNodes",    "NodeName",      "OwnerNode", "PossibleOwners",
    "PreferredOwners", "PreferredSite", "Site",      "UnreachableFrom"};

// Rewrites "node/NAME" and "node/NAME/PROPERTY".
void use_in_path(std::string& path, const ClusterNames& names) {
  constexpr std::string_view kKind = "node/";
  if (!path.starts_with(kKind)) return;
  const std::string name = path.substr(kKind.size(), path.find('/', kKind.size()) - kKind.size());
  path.replace(kKind.size(), name.size(), names.canonical(name));
}

}  // namespace

AllNodes all_nodes(const Scenario& scenario) {
  AllNodes all{nth_node(scenario.topology.nodes), scenario.topology.names};
  for (const Effect* effect : effects_of(scenario)) {
    const auto* done = std::get_if<Do>(effect);
    if (done == nullptr || done->action.verb != "node add") continue;
    const std::string name =
        done->action.words.empty() ? node_name(all.last + 1) : done->action.words[0];
    if (const NodeId numbered = request::node_named(name); numbered != kNoNode) {
      if (numbered > all.last && numbered <= kLastNode) all.last = numbered;
    } else if (all.names.find_node(name) != kNoNode) {
      continue;  // It takes the ID of the evicted node of that name.
    } else if (done->answer != Do::Answer::kRefused && all.last < kLastNode &&
               !node_name_refused(name, all.last + 1, all.names)) {
      all.names.name_node(++all.last, name);
    }
  }
  return all;
}

bool is_replaced(const Scenario& scenario, NodeId node) {
  return std::ranges::any_of(actions_of(scenario), [&](const Action* action) {
    return action->verb == "node add" && !action->words.empty() &&
           scenario.topology.names.find_node(action->words[0]) == node;
  });
}

void use_own_names(Action& action, const ClusterNames& names) {
  const request::Form* form = find_action(action.verb);
  if (form == nullptr) return;
  for (std::size_t i = 0; i < form->words.size() && i < action.words.size(); ++i) {
    if (form->words[i].said.takes() != pb::TAKES_NODE) continue;
    action.words[i] = names.canonical(action.words[i]);
  }
  for (const request::Argument& option : form->options) {
    if (option.said.takes() != pb::TAKES_NODE || !action.has(option.name())) continue;
    action.options[option.name()] = names.canonical(action.option(option.name()));
  }
}

void use_own_names(Operand& operand, const ClusterNames& names) {
  std::string& object = operand.object;
  if (operand.subject == "node") object = names.canonical(object);
  if (operand.subject == "property") use_in_path(object, names);
  if (operand.subject == "network" && names.find_network(object) != 0) {
    object = names.network(names.find_network(object));
  }
  // The object of an event follows a comma. Without "node/" it may also be a VM of that name.
  const std::size_t begin = object.find_first_not_of(", ", object.find(','));
  if (operand.subject != "event" || begin == std::string::npos) return;
  std::string about = object.substr(begin);
  use_in_path(about, names);
  if (names.find_node(about) != kNoNode) about = names.canonical(about);
  object.replace(begin, std::string::npos, about);
}

void use_own_names_in_values(Comparison& comparison, const ClusterNames& names) {
  const std::string last = comparison.object.substr(comparison.object.rfind('/') + 1);
  const auto is_last = [&last](std::string_view property) {
    return folded(property) == folded(last);
  };
  const bool has_names = comparison.subject == "property"
                             ? std::ranges::any_of(kPropertiesWithNames, is_last)
                             : comparison.field == "site";
  if (!has_names) return;
  for (std::string& value : comparison.values) {
    std::string rewritten;
    for (std::size_t begin = 0; begin <= value.size();) {
      const std::size_t end = std::min(value.find(';', begin), value.size());
      rewritten += names.canonical(value.substr(begin, end - begin)) + value.substr(end, 1);
      begin = end + 1;
    }
    value = rewritten;
  }
}

void use_own_names_in_setup(Scenario& scenario, const ClusterNames& names) {
  scenario.topology.leader = names.canonical(scenario.topology.leader);
  for (Vm& vm : scenario.vms) vm.owner = names.canonical(vm.owner);
  for (std::string& node : scenario.left_broken) node = names.canonical(node);
}

}  // namespace failsim::scenario
