#include "tools/analysis/whatif/alteration.h"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/hardware/hardware.h"
#include "cluster/planner/explainer.h"
#include "cluster/property/value_words.h"
#include "cluster/request/typed.h"
#include "cluster/request/words.h"
#include "cluster/state/disks.h"
#include "cluster/state/node_ids.h"
#include "cluster/state/object_name.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/vm_hardware.h"
#include "cluster/state/volumes.h"
#include "cluster/vm/vm_config.h"
#include "tools/analysis/whatif/cases.h"
#include "tools/backend/cluster_file/keys.h"

namespace failsim::whatif {
namespace {

using Refused = std::optional<Error>;
using Settings = std::vector<std::pair<std::string, std::string>>;

Error malformed(std::string why) {
  return {Code::kInvalidParameter, std::move(why),
          "Write it like \"group/web Priority 3000\", \"add node/HV05 memory 512GiB\", \"add "
          "vm/sql memory 64GiB\" or \"remove node/HV02\", with quotes around a word that has "
          "spaces."};
}

std::optional<std::string> take_setting(Settings& settings, const std::string& key) {
  const auto found =
      std::ranges::find(settings, key, [](const auto& one) { return folded(one.first); });
  if (found == settings.end()) return std::nullopt;
  std::string value = std::move(found->second);
  settings.erase(found);
  return value;
}

// A size with a '+' is added to the present one.
Result<std::uint64_t> new_size(const std::string& typed, std::uint64_t present,
                               Result<std::uint64_t> (*parse)(const std::string&)) {
  if (!typed.starts_with('+')) return parse(typed);
  const Result<std::uint64_t> more = parse(typed.substr(1));
  if (!more) return more.error();
  return present + more.value();
}

class Alteration {
 public:
  Alteration(DryRun& cluster, Names& names) : cluster_(cluster), names_(names) {}

  Refused add(const ObjectName& object, Settings& settings);
  Refused remove(const ObjectName& object);
  Refused set(ObjectName object, const std::string& key, const std::string& text);

 private:
  const ClusterState& state() const { return cluster_.state(); }
  Refused ask(const pb::Request& request);

  Refused add_node(const std::string& name, Settings& settings);
  Refused add_vm(const std::string& name, Settings& settings);
  Refused fit_version(const std::string& vm);
  Refused add_network(const std::string& name);
  Refused remove_node(NodeId id);
  Refused set_node_memory(NodeId id, const std::string& text);
  Refused set_node_state(NodeId id, const std::string& text);
  Refused set_vm_memory(pb::Vm vm, const std::string& text);
  Refused set_compatibility(const pb::Vm& vm, const std::string& text);
  Refused move_local_files(const pb::Vm& vm, const std::string& text);
  Refused set_clustered(const std::string& vm, const std::string& text);
  Refused move(const std::string& group, const std::string& text);
  Refused set_property(const ObjectName& object, const std::string& key, const std::string& text);

  DryRun& cluster_;
  Names& names_;
};

Refused Alteration::ask(const pb::Request& request) {
  if (const Refused refused = cluster_.ask(request)) {
    return Error{refused->code, with_own_names(refused->message, names_), ""};
  }
  cluster_.settle();
  return std::nullopt;
}

Refused Alteration::add(const ObjectName& object, Settings& settings) {
  if (object.kind == ObjectKind::kNode) return add_node(object.name, settings);
  if (object.kind == ObjectKind::kVm) return add_vm(object.name, settings);
  if (object.kind == ObjectKind::kNetwork) return add_network(object.name);
  return malformed("Only a node, a VM or a network can be added.");
}

// The new node is equipped like the largest one.
Refused Alteration::add_node(const std::string& name, Settings& settings) {
  const bool is_valid =
      !name.empty() && name != "0" && !has_invisible(name) && name.find(';') == std::string::npos;
  if (!is_valid || names_.node_called(name)) {
    return Error{Code::kNodeExists, "The name is taken, or is not valid.", "Choose another name."};
  }
  const pb::Node model =
      *std::max_element(state().nodes().begin(), state().nodes().end(),
                        [](const auto& one, const auto& other) {
                          return one.second->memory_bytes() < other.second->memory_bytes();
                        })
           ->second;
  const auto typed = take_setting(settings, "memory");
  const Result<std::uint64_t> memory = typed ? parse_node_memory(*typed) : model.memory_bytes();
  if (!memory) return memory.error();
  const auto site_typed = take_setting(settings, "site");
  if (!site_typed && names_.sites.size() > 1) {
    return Error{Code::kInvalidParameter, "The node needs a site.",
                 "Add the words: site " + quoted_word(names_.sites.front())};
  }
  const Result<SiteId> site = names_.site_called(site_typed.value_or(names_.sites.front()));
  if (!site) return site.error();
  const NodeId id = id_for_new_node(state());
  pb::Request request;
  request.mutable_add_node()->set_name(id == kNoNode ? name : node_name(id));
  request.mutable_add_node()->set_memory_bytes(memory.value());
  request.mutable_add_node()->set_site(state().names().site(site.value()));
  if (Refused refused = ask(request)) return refused;
  names_.nodes[id] = name;
  cluster_.join(id);
  for (const char* property : {"VirtualSwitches", "StoragePaths", "ProcessorProfile",
                               "ConfigurationVersionMinimum", "ConfigurationVersionMaximum"}) {
    const Value value = state().property(ObjectKind::kNode, model.name(), property);
    const PropertySpec& spec = *find(ObjectKind::kNode, property);
    if (Refused refused = ask(property_request(spec, node_name(id), value))) return refused;
  }
  return std::nullopt;
}

Refused Alteration::add_vm(const std::string& name, Settings& settings) {
  const auto typed = take_setting(settings, "memory");
  if (!typed) return malformed("The VM needs its memory.");
  const Result<std::uint64_t> memory = parse_vm_memory(*typed);
  if (!memory) return memory.error();
  const auto owner_typed = take_setting(settings, "owner");
  const Result<NodeId> owner =
      owner_typed ? names_.node_called(*owner_typed) : node_with_most_memory(state());
  if (!owner) return owner.error();
  const request::Form& form = *request::find_form("vm create");
  Result<pb::Request> made = request::request_of(
      form, {form.verb(), {name}, {{"--memory", exact_size(memory.value())}}}, {});
  if (!made) return made.error();
  pb::Request request = made.take();
  request.mutable_create_vm()->set_owner(owner.value());
  request.mutable_create_vm()->set_start(true);
  if (Refused refused = ask(request)) return refused;
  return fit_version(state().vm_name(name));
}

// As on Windows, a new VM gets a configuration version that every node supports, if there is one.
Refused Alteration::fit_version(const std::string& vm) {
  const std::uint64_t usual =
      state().property(ObjectKind::kVm, vm, "ConfigurationVersion").number();
  std::uint64_t lowest = 0;
  std::uint64_t highest = UINT64_MAX;
  for (const auto& [id, node] : state().nodes()) {
    const std::string& name = node->name();
    lowest = std::max(
        lowest, state().property(ObjectKind::kNode, name, "ConfigurationVersionMinimum").number());
    highest = std::min(
        highest, state().property(ObjectKind::kNode, name, "ConfigurationVersionMaximum").number());
  }
  if (lowest > highest || (lowest <= usual && usual <= highest)) return std::nullopt;
  return set_property({ObjectKind::kVm, vm}, "ConfigurationVersion",
                      std::to_string(std::clamp(usual, lowest, highest)));
}

// No request does this, because a cluster of failsim keeps the networks that it was created with.
Refused Alteration::add_network(const std::string& name) {
  if (name.empty() || names_.network_called(name) || has_invisible(name)) {
    return Error{Code::kAlreadyExists, "The name is taken, or is not valid.",
                 "Choose another name."};
  }
  if (names_.networks.size() == kLastNetwork) {
    return Error{Code::kNoSystemResources,
                 "A cluster has " + std::to_string(kLastNetwork) + " networks at most.", ""};
  }
  names_.networks.push_back(name);
  const Value count = Value::dword(static_cast<std::uint32_t>(names_.networks.size()));
  cluster_.edit([&](ClusterState& rows) {
    rows.put_property(ObjectKind::kCluster, "", "NetworkCount", count);
  });
  return std::nullopt;
}

Refused Alteration::remove(const ObjectName& object) {
  if (object.kind == ObjectKind::kNode) {
    const Result<NodeId> node = names_.node_called(object.name);
    return node ? remove_node(node.value()) : node.error();
  }
  if (object.kind != ObjectKind::kVm) return malformed("Only a node or a VM can be removed.");
  const std::string name = state().vm_name(object.name);
  if (state().vm(name) == nullptr) return Error{Code::kNotFound, no_such_vm(name).message, ""};
  pb::Request request;
  request.mutable_offline_group()->set_group(name);
  // Only a clustered VM has a group that can be taken offline.
  if (Refused refused = set_clustered(name, "true")) return refused;
  if (Refused refused = ask(request)) return refused;
  request.mutable_delete_vm()->set_vm(name);
  return ask(request);
}

Refused Alteration::remove_node(NodeId id) {
  if (state().node(id)->state() == pb::NODE_UP) {
    if (Refused refused = ask(drain_request(id))) return refused;
  }
  const std::vector<const pb::Vm*> left = state().groups_on(id);
  if (!left.empty()) {
    const planner::Plan plan = planner::Explainer(state(), {state().policy_time(), cluster_.now()})
                                   .plan_for(*left.front());
    const std::string why = plan.waits.empty() ? "" : ": " + plan.waits.front().reason;
    return Error{Code::kNotEmpty,
                 "The cluster cannot do without " + names_.nodes.at(id) + ", because " +
                     left.front()->name() + " cannot leave it" + with_own_names(why, names_) + ".",
                 "--drain " + shell_word(names_.nodes.at(id)) + " lists every such group."};
  }
  pb::Request request;
  request.mutable_evict_node()->set_node(id);
  if (Refused refused = ask(request)) return refused;
  if (!state().node(id)->evicted()) {
    return Error{Code::kInvalidState, "The other nodes cannot do without its vote.", ""};
  }
  names_.nodes.erase(id);
  return std::nullopt;
}

Refused Alteration::set(ObjectName object, const std::string& key, const std::string& text) {
  const std::string word = folded(key);
  if (object.kind == ObjectKind::kNode) {
    const Result<NodeId> node = names_.node_called(object.name);
    if (!node) return node.error();
    if (word == "memory") return set_node_memory(node.value(), text);
    if (word == "state") return set_node_state(node.value(), text);
    object.name = state().node(node.value())->name();
  } else if (object.kind == ObjectKind::kNetwork) {
    const Result<NetworkId> network = names_.network_called(object.name);
    if (!network) return network.error();
    object.name = state().names().network(network.value());
  } else if (object.kind == ObjectKind::kCluster && word == "witness") {
    const Result<pb::Request> request = witness_request(text);
    return request ? ask(request.value()) : request.error();
  } else if (object.kind == ObjectKind::kVm || object.kind == ObjectKind::kGroup) {
    object.name = state().vm_name(object.name);
    if (word == "owner") return move(object.name, text);
    if (word == "clustered") return set_clustered(object.name, text);
    if (word == "memory" || word == "local-files" || word == "processor-compatibility") {
      const pb::Vm* vm = state().vm(object.name);
      if (vm == nullptr) return Error{Code::kNotFound, no_such_vm(object.name).message, ""};
      if (word == "memory") return set_vm_memory(*vm, text);
      return word == "local-files" ? move_local_files(*vm, text) : set_compatibility(*vm, text);
    }
  }
  return set_property(object, key, text);
}

Refused Alteration::set_node_memory(NodeId id, const std::string& text) {
  const pb::Node& node = *state().node(id);
  const Result<std::uint64_t> bytes = new_size(text, node.memory_bytes(), parse_node_memory);
  if (!bytes) return bytes.error();
  const std::uint64_t in_use = state().memory_in_use(id) + reserved_on(state(), node);
  if (in_use > bytes.value()) {
    return Error{Code::kNoSystemResources, "The node has " + show_size(in_use) + " in use.",
                 "Give the node at least that much memory."};
  }
  pb::Node resized = node;
  resized.set_memory_bytes(bytes.value());
  cluster_.edit([&](ClusterState& rows) { rows.put(std::move(resized)); });
  return std::nullopt;
}

Refused Alteration::set_node_state(NodeId id, const std::string& text) {
  const Result<std::string_view> wanted = node_state_called(text);
  if (!wanted) return wanted.error();
  if (wanted.value() == "down") {
    return Error{Code::kInvalidParameter, "A change cannot make a node Down.",
                 "Use --lose, or write state: down in the cluster file."};
  }
  if (state().node(id)->state() != pb::NODE_UP) cluster_.join(id);
  cluster_.settle();
  if (state().node(id)->paused() == (wanted.value() == "paused")) return std::nullopt;
  pb::Request request;
  if (wanted.value() == "paused") request.mutable_pause_node()->set_node(id);
  if (wanted.value() == "up") request.mutable_resume_node()->set_node(id);
  return ask(request);
}

// A real VM would have to be restarted for this.
Refused Alteration::set_vm_memory(pb::Vm vm, const std::string& text) {
  const Result<std::uint64_t> bytes = new_size(text, assigned_memory(vm), parse_vm_memory);
  if (!bytes) return bytes.error();
  const std::uint64_t free = state().memory_free(*state().node(vm.owner()));
  if (holds_memory(vm) && bytes.value() > assigned_memory(vm) + free) {
    return Error{Code::kNoSystemResources,
                 names_.nodes.at(vm.owner()) + " has only " + show_size(free) + " free.",
                 "Give the node more memory or the VM another owner in an earlier --change."};
  }
  pb::VmConfig& config = *vm.mutable_config();
  config.set_memory_bytes(bytes.value());
  config.set_working_set_bytes(std::min(config.working_set_bytes(), bytes.value()));
  if (const Refused refused = vm_config_refused(config)) {
    return Error{refused->code, refused->message, ""};
  }
  vm.clear_grown_bytes();
  cluster_.edit([&](ClusterState& rows) { rows.put(std::move(vm)); });
  return std::nullopt;
}

// The cluster accepts this request only for a VM that is off.
Refused Alteration::set_compatibility(const pb::Vm& vm, const std::string& text) {
  const Result<bool> is_on = truth_called(text);
  if (!is_on) return is_on.error();
  pb::Hardware hardware = hardware_row(state(), vm.name());
  hardware.set_vm(vm.name());
  hardware.mutable_settings()->mutable_options()->set_migration_compatibility(
      is_on.value() ? pb::SETTING_ON : pb::SETTING_OFF);
  cluster_.edit([&](ClusterState& rows) { rows.put(std::move(hardware)); });
  return std::nullopt;
}

Refused Alteration::move_local_files(const pb::Vm& vm, const std::string& text) {
  const std::string volume = volume_called(state(), text);
  if (!state().has(ObjectKind::kVolume, volume))
    return Error{Code::kNotFound, "There is no volume \"" + shortened(text) + "\".", ""};
  if (!local_file(state(), vm)) return Error{Code::kNotFound, "The VM has no local file.", ""};
  const std::vector<VmFile> files = files_of(state(), vm);
  const std::string folder = as_folder(volume_folder(volume)) + vm.name() + "\\";
  // The drive letter becomes a folder, so that no two files get the same path.
  const auto moved = [&](const std::string& path) {
    const auto file = std::ranges::find(files, path, &VmFile::path);
    return file != files.end() && file->is_local ? folder + path.front() + path.substr(2) : path;
  };
  pb::Hardware hardware = hardware_row(state(), vm.name());
  hardware.mutable_settings()->set_path(moved(hardware.settings().path()));
  for (pb::Drive& drive : *hardware.mutable_settings()->mutable_drives())
    drive.set_path(moved(drive.path()));
  cluster_.edit([&](ClusterState& rows) {
    for (const VmFile& file : files) {
      if (!rows.disks().contains(folded(file.path))) continue;
      pb::Disk disk = *rows.disks().at(folded(file.path));
      disk.set_path(moved(file.path));
      disk.set_parent(moved(disk.parent()));
      rows.put(std::move(disk));
    }
    rows.put(std::move(hardware));
  });
  return std::nullopt;
}

Refused Alteration::set_clustered(const std::string& vm, const std::string& text) {
  const Result<bool> is_clustered = truth_called(text);
  if (!is_clustered) return is_clustered.error();
  pb::Request request;
  request.mutable_set_vm()->set_vm(vm);
  request.mutable_set_vm()->set_clustered(is_clustered.value() ? pb::SETTING_ON : pb::SETTING_OFF);
  return ask(request);
}

Refused Alteration::move(const std::string& group, const std::string& text) {
  const Result<NodeId> target = names_.node_called(text);
  if (!target) return target.error();
  const pb::Vm* row = state().group(group);
  if (row != nullptr && row->owner() == target.value()) return std::nullopt;
  pb::Request request;
  request.mutable_move_group()->set_group(group);
  request.mutable_move_group()->set_target(target.value());
  if (Refused refused = ask(request)) return refused;
  const NodeId owner = state().group(group)->owner();
  if (owner == target.value()) return std::nullopt;
  return Error{Code::kInvalidState, "Its rules take it to " + names_.nodes.at(owner) + " instead.",
               "Change its PreferredOwners or SameNodeRules first."};
}

// As in the file, a VM and its group are one thing. A list with a '+' is added to the present one.
Refused Alteration::set_property(const ObjectName& object, const std::string& key,
                                 const std::string& text) {
  std::vector kinds = {object.kind};
  std::vector<std::string> other;
  if (object.kind == ObjectKind::kVm || object.kind == ObjectKind::kGroup) {
    kinds = {ObjectKind::kGroup, ObjectKind::kVm};
    other = {"memory", "owner", "clustered", "local-files", "processor-compatibility"};
  } else if (object.kind == ObjectKind::kNode) {
    other = {"memory", "state"};
  } else if (object.kind == ObjectKind::kCluster) {
    other = {"witness"};
  }
  const Result<const PropertySpec*> found = property_called(key, kinds, other);
  if (!found) return found.error();
  const PropertySpec& spec = *found.value();
  const bool extends = spec.format == Format::kMultiSz && text.starts_with('+');
  std::vector<std::string> texts;
  if (extends && state().has(spec.kind, object.name)) {
    texts = texts_of(spec, state().property(spec.kind, object.name, spec.name), state().names(),
                     names_);
    if (texts.empty() && spec.name == "PossibleOwners") return std::nullopt;  // Every node is one.
  }
  texts.push_back(with_list_separators(spec, text.substr(extends ? 1 : 0)));
  const Result<Value> value = value_of(spec, texts, names_);
  if (!value) return value.error();
  return ask(property_request(spec, object.name, value.value()));
}

}  // namespace

std::optional<Error> alter(DryRun& cluster, Names& names, const std::string& typed) {
  Result<std::vector<std::string>> split = split_words(typed);
  if (!split) return split.error();
  std::vector<std::string> words = split.take();
  // A VM may be called "add", so a verb needs the kind of its object.
  const std::string first = words.size() < 2 ? "" : folded(words[0]);
  const bool may_be_verb = first == "add" || first == "remove";
  if (may_be_verb && words.size() > 2 && object_kind_named(folded(words[1]))) {
    words[1] = folded(words[1]) + "/" + words[2];
    words.erase(words.begin() + 2);
  }
  const std::string verb = may_be_verb && words[1].find('/') != std::string::npos ? first : "";
  if (!verb.empty()) words.erase(words.begin());
  const bool is_complete =
      words.size() % 2 == 1 && (words.size() == 1 ? !verb.empty() : verb != "remove");
  const std::optional<ObjectName> object = is_complete ? parse_object(words[0]) : std::nullopt;
  if (!object) return malformed("This is not OBJECT NAME VALUE.");
  Settings settings;
  for (std::size_t i = 1; i < words.size(); i += 2) settings.emplace_back(words[i], words[i + 1]);
  Alteration alteration(cluster, names);
  if (verb == "remove") return alteration.remove(*object);
  Refused refused = verb == "add" ? alteration.add(*object, settings) : std::nullopt;
  for (const auto& [key, text] : settings) {
    if (!refused) refused = alteration.set(*object, key, text);
  }
  return refused;
}

}  // namespace failsim::whatif
