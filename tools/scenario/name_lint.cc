#include "tools/scenario/name_lint.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/property/resource_types.h"
#include "cluster/request/words.h"
#include "cluster/state/core_groups.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/volumes.h"
#include "tools/scenario/event_tally.h"
#include "tools/scenario/field.h"

namespace failsim::scenario {
namespace {

// Returns true if the scenario renames an object to this name. A VM and its group have one name.
bool is_new_name(const Scenario& scenario, const ObjectName& object) {
  const bool is_of_group = object.kind == ObjectKind::kVm || object.kind == ObjectKind::kGroup;
  return std::ranges::any_of(actions_of(scenario), [&](const Action* action) {
    const std::string& verb = action->verb;
    const bool renames_group = verb == "vm rename" || verb == "group rename";
    if (!verb.ends_with(" rename") || !action->has("--to")) return false;
    if (renames_group && object.kind == ObjectKind::kResource)
      return object.name == vm_resource(action->option("--to"));
    return action->option("--to") == object.name &&
           (is_of_group ? renames_group : verb.starts_with(name(object.kind)));
  });
}

}  // namespace

NameLinter::NameLinter(const Scenario& scenario) : scenario_(scenario) {
  if (scenario.imported.cluster) {
    Result<ClusterState> state = imported_state(scenario);
    if (!state) {
      add({}, state.error().message, state.error().next);
      return;
    }
    imported_ = state.take();
    for (const auto& [name, vm] : imported_->vms()) vms_.insert(name);
  }
  for (const Vm& vm : scenario.vms) vms_.insert(vm.name);
  for (const Effect* effect : effects_of(scenario)) {
    const auto* done = std::get_if<Do>(effect);
    if (done != nullptr && !done->label.empty()) command_labels_.insert(done->label);
    if (done != nullptr && done->action.verb == "vm create")
      vms_.insert(done->action.words.begin(), done->action.words.end());
    const auto* inject = std::get_if<Inject>(effect);
    if (inject != nullptr && !inject->label.empty()) labels_.insert(inject->label);
  }
}

bool NameLinter::check_node(const std::string& name, const Position& position) {
  const NodeId node = names_.find_node(name);
  if (is_node_number(node) && node <= last_node_) return true;
  if (!names_.own_nodes().empty()) {
    std::vector<std::string> all;
    for (NodeId id = 1; id <= last_node_; ++id) all.push_back(names_.node(id));
    const std::vector<std::string_view> known(all.begin(), all.end());
    add(position, "There is no node \"" + shortened(name) + "\".",
        did_you_mean(name, known, "The nodes are " + list_of(known) + "."));
    return false;
  }
  const std::string without = last_node_ > kVolumeNumber ? ", without 65, 66 and 1000"
                              : last_node_ > kLastNode   ? ", without 65 and 66"
                                                         : "";
  add(position, "There is no node \"" + shortened(name) + "\".",
      "The nodes are node-1 to node-" + std::to_string(last_node_) + without + ".");
  return false;
}

Layout NameLinter::layout() const {
  if (imported_) return imported_->layout();
  const auto count = [&settings = scenario_.topology.settings](const char* name) {
    return static_cast<std::uint32_t>(settings.contains(name) ? std::stoul(settings.at(name)) : 1);
  };
  return {count("SiteCount"), count("NetworkCount")};
}

void NameLinter::check_named_in_fault(const std::string& name, const Position& position) {
  const SiteId site = names_.find_site(name);
  if (site == kNoSite) {
    if (!fault::is_witness_name(name)) check_node(name, position);
  } else if (layout().sites == 1 || site > std::min(layout().sites, last_node_)) {
    add(position, "There is no " + name + " with nodes.", "Raise SiteCount in the settings.");
  }
}

void NameLinter::check_network(const std::string& name, const Position& position) {
  const NetworkId id = names_.find_network(name);
  if ((id != 0 && id <= layout().networks) || is_new_name(scenario_, {ObjectKind::kNetwork, name}))
    return;
  add(position, "There is no network \"" + shortened(name) + "\".",
      "They are called " + names_.network(1) +
          " and so on, up to the NetworkCount in the settings.");
}

bool NameLinter::check_vm_name(const std::string& name, const Position& position) {
  if (vms_.contains(name) || is_new_name(scenario_, {ObjectKind::kVm, name})) return true;
  const std::vector<std::string_view> known(vms_.begin(), vms_.end());
  // A suggestion would look exactly like the name that was refused.
  const auto is_same = [&name](std::string_view vm) { return folded(vm) == folded(name); };
  if (characters_in(name) != name.size() && std::ranges::any_of(known, is_same)) {
    add(position,
        "The VM \"" + shortened(name) +
            "\" is declared in another Unicode form (NFC or NFD) or letter case.",
        "Copy the name from its declaration.");
    return false;
  }
  add(position, "There is no VM \"" + shortened(name) + "\".",
      did_you_mean(name, known,
                   known.empty() ? "Add it to vms." : "The VMs are " + list_of(known) + "."));
  return false;
}

bool NameLinter::can_exist(const ObjectName& object) const {
  const auto is_created_by = [&](std::string_view verb) {
    return std::ranges::any_of(actions_of(scenario_), [&](const Action* action) {
      return action->verb == verb && std::ranges::count(action->words, object.name) != 0;
    });
  };
  if (is_new_name(scenario_, object)) return true;
  if (imported_ && imported_->has(object.kind, object.name)) return true;
  if (is_core_object(std::string(name(object.kind)) + "/" + object.name)) return true;
  const NodeId node = names_.find_node(object.name);
  switch (object.kind) {
    case ObjectKind::kVm:
      return vms_.contains(object.name);
    case ObjectKind::kGroup:
      return vms_.contains(object.name) || is_created_by("group create");
    case ObjectKind::kResource:
      if (object.name == kFileShareWitness || object.name == kCloudWitness ||
          object.name == kWitnessDisk)
        return true;
      return is_created_by("resource add") || std::ranges::any_of(vms_, [&](const auto& vm) {
               return object.name.starts_with(vm_resource("")) && object.name.ends_with(" " + vm);
             });
    case ObjectKind::kNode:
      return is_node_number(node) && node <= last_node_;
    case ObjectKind::kVolume:
      return object.name == kFirstVolume || is_created_by("volume add");
    case ObjectKind::kNetwork:
      return names_.find_network(object.name) != 0 &&
             names_.find_network(object.name) <= layout().networks;
    case ObjectKind::kCluster:
      return true;
    case ObjectKind::kSwitch:
      return is_created_by("switch add");
    default:
      return is_created_by("object create");
  }
}

void NameLinter::check_can_exist(const ObjectName& object, const Position& position) {
  if (can_exist(object)) return;
  add(position,
      "There is no " + std::string(name(object.kind)) + " \"" + shortened(object.name) + "\".",
      "Correct the name, or create the object in this scenario.");
}

void NameLinter::check_event_object(const std::string& selector, const Position& position) {
  const std::string object = parse_event_selector(selector).value().object;
  const auto can_be = [&](ObjectKind kind) {
    return kind != ObjectKind::kCluster && can_exist({kind, object});
  };
  const std::optional<ObjectName> named = parse_object(object);
  if (object.empty() || std::ranges::any_of(kObjectKinds, can_be) || (named && can_exist(*named))) {
    return;
  }
  add(position, "No event can be about \"" + shortened(object) + "\".",
      "Name a VM, group, resource, node or volume of this scenario.");
}

void NameLinter::check_object(const Operand& comparison, const Position& position) {
  const std::string& subject = comparison.subject;
  const std::string& object = comparison.object;
  if (subject == "vm" || subject == "migration") check_vm_name(object, position);
  if (subject == "node") check_node(object, position);
  if (subject == "network") check_network(object, position);
  if (subject == "fault" && !labels_.contains(object)) {
    const std::vector<std::string_view> known(labels_.begin(), labels_.end());
    add(position, "No fault has the label \"" + shortened(object) + "\".",
        did_you_mean(object, known, "Give a fault this label."));
  }
  if (subject == "task" && object != "last" && !command_labels_.contains(object) &&
      !parse_count(object, 1, ~std::uint64_t{0})) {
    add(position,
        "A task is a number, \"last\" or the label of a command, not \"" + shortened(object) +
            "\".",
        "Write task(last), or give a `do` step this label.");
  }
  if (subject == "group" || subject == "resource" || subject == "volume") {
    check_can_exist({*object_kind_named(subject), object}, position);
  }
  if (subject == "property") check_can_exist(parse_property_path(object).value().object, position);
  if (subject == "event") check_event_object(object, position);
}

}  // namespace failsim::scenario
