// to_cluster_file: a line for each node, VM and resource, and nothing that holds anyway.
#include <algorithm>
#include <map>

#include <boost/algorithm/string/replace.hpp>

#include "cluster/apply/core_groups.h"
#include "cluster/base/unicode.h"
#include "cluster/hardware/stored_json.h"
#include "cluster/request/typed.h"
#include "cluster/state/configuration.h"
#include "cluster/state/dependencies.h"
#include "cluster/state/disks.h"
#include "cluster/state/resource_view.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/volumes.h"
#include "cluster/state/witness.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/cluster_file/hardware_yaml.h"
#include "tools/backend/cluster_file/keys.h"
#include "tools/backend/cluster_file/yaml_text.h"

namespace failsim::whatif {
namespace {

using Fields = std::vector<std::string>;  // each "key: value"

std::string indented(const Fields& lines) {
  std::string text;
  for (const std::string& line : lines)
    text += "\n  " + boost::replace_all_copy(line, "\n", "\n  ");
  return text;
}

class FileWriter {
 public:
  FileWriter(const ClusterState& state, const Names& names) : state_(state), names_(names) {}
  std::string write() const;

 private:
  std::string node(const pb::Node& row) const;
  Fields networks() const;
  Fields switches() const;
  Fields configuration() const;
  Fields volumes() const;
  Fields disks() const;
  Fields core_groups() const;
  std::string group(const pb::Vm& row) const;
  Fields resources(const pb::Vm& row) const;
  void add_properties(ObjectKind kind, const std::string& object, Fields& fields) const;
  bool is_its_own(const PropertySpec& spec, const std::string& object, const Value& value) const;

  const ClusterState& state_;
  const Names& names_;
};

std::string FileWriter::write() const {
  const NodeId witness = state_.cluster().witness();
  const char* const kind = witness != kShareWitness              ? "disk"
                           : state_.cluster().is_cloud_witness() ? "cloud"
                                                                 : "share";
  std::string text = "failsim-cluster: 1\nname: " + scalar(state_.cluster().name()) +
                     "\nprofile: " + scalar(std::string(state_.profile().name)) +
                     "\nwitness: " + (witness == kNoNode ? "none" : kind) + "\n";
  if (names_.sites != std::vector{site_name(1)}) text += "sites: " + sequence(names_.sites) + "\n";
  text += "networks: " + sequence(names_.networks) + "\n";
  if (first_volume(state_) != kFirstVolume) {
    text += "first-volume: " + scalar(first_volume(state_)) + "\n";
  }
  const auto section = [&text](const char* key, const Fields& lines) {
    if (!lines.empty()) text += std::string("\n") + key + ":" + indented(lines) + "\n";
  };
  const auto lines_of = [this](const auto& rows, auto line_of) {
    Fields lines;
    for (const auto& [key, row] : rows) lines.push_back((this->*line_of)(*row));
    return lines;
  };
  Fields settings;
  add_properties(ObjectKind::kCluster, "", settings);
  // A reader would assume a reserve.
  if (state_.profile().is_windows() &&
      !state_.is_set(ObjectKind::kCluster, "", "RootMemoryReserved"))
    settings.push_back("RootMemoryReserved: " + std::to_string(UINT32_MAX));
  section("settings", settings);
  section("nodes", lines_of(state_.nodes(), &FileWriter::node));
  section("network-settings", networks());
  section("volumes", volumes());
  section("disks", disks());
  section("vms", lines_of(state_.vms(), &FileWriter::group));
  section("groups", lines_of(state_.groups_without_vm(), &FileWriter::group));
  section("core-groups", core_groups());
  section("switch-settings", switches());
  section("configuration", configuration());
  return text;
}

std::string FileWriter::node(const pb::Node& row) const {
  Fields fields = {"memory: " + exact_size(row.memory_bytes())};
  if (names_.sites.size() > 1) {
    fields.push_back("site: " + scalar(names_.sites[state_.layout().site_of(row.id()) - 1]));
  }
  if (row.paused()) fields.emplace_back("state: paused");
  add_properties(ObjectKind::kNode, row.name(), fields);
  // An import does not drain a paused node, but its copies must not count.
  const auto lacks_node = [&](const auto& volume) {
    return nodes_without_copy(state_, *volume.second).contains(row.id());
  };
  if (disk_service(state_, row) == DiskService::kDrained &&
      std::all_of(state_.volumes().begin(), state_.volumes().end(), lacks_node) &&
      !state_.volumes().empty()) {
    std::erase(fields, "StorageMaintenanceMode: 0");
    fields.emplace_back("StorageMaintenanceMode: 1");
  }
  return on_one_line(names_.nodes.at(row.id()), fields);
}

Fields FileWriter::networks() const {
  Fields lines;
  for (NetworkId id = 1; id <= names_.networks.size(); ++id) {
    Fields fields;
    add_properties(ObjectKind::kNetwork, state_.names().network(id), fields);
    if (!fields.empty()) lines.push_back(on_one_line(names_.networks[id - 1], fields));
  }
  return lines;
}

Fields FileWriter::switches() const {
  Fields lines;
  for (const auto& [id, node] : state_.nodes()) {
    const Value names = state_.property(ObjectKind::kNode, node->name(), "VirtualSwitches");
    for (const std::string& name : names.texts()) {
      Fields fields;
      add_properties(ObjectKind::kSwitch, node->name() + "/" + name, fields);
      if (!fields.empty()) lines.push_back(on_one_line(names_.nodes.at(id) + "/" + name, fields));
    }
  }
  return lines;
}

Fields FileWriter::configuration() const {
  Fields lines;
  for (const ObjectKind kind : kConfigurationKinds) {
    for (const std::string& object : configuration_names(state_, kind)) {
      Fields fields;
      add_properties(kind, object, fields);
      lines.push_back(on_one_line(std::string(name(kind)) + "/" + object, fields));
    }
  }
  return lines;
}

// A parent comes before its differencing disks.
Fields FileWriter::disks() const {
  std::map<std::string, const pb::Disk*> left;
  for (const auto& [key, disk] : state_.disks()) left[key] = disk.get();
  Fields lines;
  while (!left.empty()) {
    std::vector<const pb::Disk*> chain;
    for (auto next = left.begin(); next != left.end();) {
      chain.push_back(next->second);
      left.erase(next);
      next = left.find(folded(chain.back()->parent()));
    }
    for (auto one = chain.rbegin(); one != chain.rend(); ++one) {
      const pb::Disk& disk = **one;
      Fields fields;
      if (!disk.parent().empty()) fields.push_back("parent: " + scalar(disk.parent()));
      const auto parent = disk.parent().empty() ? std::nullopt : find_disk(state_, disk.parent());
      if (!parent || parent->disk.size_bytes() != disk.size_bytes())
        fields.push_back("size: " + exact_size(disk.size_bytes()));
      if (disk.type() == pb::DISK_FIXED) fields.emplace_back("type: fixed");
      if (!disk.settings().empty()) fields.push_back("settings: " + scalar(disk.settings()));
      lines.push_back(on_one_line(disk.path(), fields));
    }
  }
  return lines;
}

// A core group is left out unless a client has configured it.
Fields FileWriter::core_groups() const {
  Fields lines;
  for (const auto& [name, row] : state_.core_groups()) {
    Fields changes = resources(*row);
    add_properties(ObjectKind::kGroup, name, changes);
    if (!changes.empty()) lines.push_back(group(*row));
  }
  return lines;
}

Fields FileWriter::volumes() const {
  Fields lines;
  for (const std::string& name : volume_names(state_)) {
    Fields fields;
    if (volume_named(state_, name).is_offline()) fields.emplace_back("state: offline");
    add_properties(ObjectKind::kVolume, name, fields);
    if (name != first_volume(state_) || !fields.empty()) lines.push_back(on_one_line(name, fields));
  }
  return lines;
}

void add_vm(const ClusterState& state, const pb::Vm& vm, Fields& fields) {
  const request::Form& form = *request::find_form("vm create");
  pb::Request request;
  *request.mutable_create_vm()->mutable_config() = vm.config();
  const request::Typed typed = request::typed_of(form, request, nullptr);
  fields.push_back("memory: " + exact_size(vm.config().memory_bytes()));
  if (vm.grown_bytes() != 0 && holds_memory(vm))
    fields.push_back("grown-to: " + exact_size(assigned_memory(vm)));
  for (const auto& [option, value] : typed.options) {
    if (option == "--memory" || option == "--modelled") continue;
    fields.push_back(option.substr(2) + ": " + value);
  }
  if (volume_of(vm) != first_volume(state)) fields.push_back("volume: " + scalar(volume_of(vm)));
  if (!vm.guest_name().empty()) fields.push_back("file-name: " + scalar(vm.guest_name()));
  if (vm.is_unclustered()) fields.emplace_back("clustered: false");
  if (!vm.config().modelled()) fields.emplace_back("modelled: false");
  if (state_of(vm) == VmState::kPaused) fields.emplace_back("state: paused");
  if (holds_memory(vm)) return;
  fields.emplace_back(vm.has_saved_state() ? "state: saved" : "state: off");
}

std::string FileWriter::group(const pb::Vm& row) const {
  Fields fields = {"owner: " + scalar(names_.nodes.at(row.owner()))};
  if (!row.only_group()) add_vm(state_, row, fields);
  add_properties(ObjectKind::kGroup, row.name(), fields);
  add_properties(ObjectKind::kVm, row.name(), fields);
  const Fields lines = resources(row);
  if (lines.empty()) return on_one_line(row.name(), fields);
  fields.push_back("resources:" + indented(lines));
  return scalar(row.name()) + ":" + indented(fields);
}

Fields FileWriter::resources(const pb::Vm& row) const {
  Fields lines;
  for (const ResourceView& view : resources_in(state_, row)) {
    const pb::Resource* own = state_.resource(view.name);  // those of a VM have no row
    Fields fields;
    const bool is_added = own != nullptr && !own->is_core();
    if (is_added && !own->type().empty()) fields.push_back("type: " + scalar(own->type()));
    const bool is_stopped = own != nullptr
                                ? !own->wanted()
                                : is_witness_resource(state_, view.name) &&
                                      witness_disk(state_) == nullptr && is_witness_stopped(state_);
    if (is_stopped) fields.emplace_back("state: offline");
    const bool has_expression =
        is_added
            ? !own->alternatives().empty()
            : own != nullptr && dependencies_of(*own) != initial_dependencies(state_, view.name);
    if (has_expression) {
      fields.push_back("dependencies: " + scalar(expression_of(dependencies_of(*own))));
    } else if (is_added && !view.depends_on.empty()) {
      fields.push_back("depends-on: " + sequence(view.depends_on));
    }
    add_properties(ObjectKind::kResource, view.name, fields);
    if (is_added || !fields.empty()) lines.push_back(on_one_line(view.name, fields));
  }
  return lines;
}

void FileWriter::add_properties(ObjectKind kind, const std::string& object, Fields& fields) const {
  for (const PropertySpec& spec : properties_of(kind)) {
    if (spec.access == Access::kReadOnly) continue;
    if (!is_hardware(spec) && !state_.is_set(kind, object, spec.name)) continue;
    const Value value = state_.property(kind, object, spec.name);
    if (is_hardware(spec)) {
      if (!value.text().empty())
        fields.push_back(std::string(spec.name) + ": " + hardware_yaml(value.text()));
      continue;
    }
    if (spec.name == kDisksJson || is_layout(spec) || is_its_own(spec, object, value)) continue;
    const std::vector<std::string> texts = texts_of(spec, value, state_.names(), names_);
    const bool is_count = is_number(spec.format) && texts.front() == to_text(value);
    const std::string shown = spec.format == Format::kMultiSz ? sequence(texts)
                              : is_count                      ? texts.front()
                                                              : scalar(texts.front());
    fields.push_back(std::string(spec.name) + ": " + shown);
  }
}

// Whether the cluster has written it, and not a client; or the file says it by a state.
bool FileWriter::is_its_own(const PropertySpec& spec, const std::string& object,
                            const Value& value) const {
  if (spec.kind == ObjectKind::kResource) return spec.name == "PersistentState";
  if (spec.kind == ObjectKind::kCluster) return spec.name == "Profile";
  // After an eviction, the pool may be too small for it.
  if (spec.name == "Resiliency") return resiliency_refused(state_, value.number()).has_value();
  if (spec.kind != ObjectKind::kVm) return false;
  const pb::Vm& vm = *state_.vm(object);
  if (spec.name == "VmId") return value.text() == vm.vm_id();
  if (spec.name == "StartMemory") return value.number() == vm.config().memory_bytes() / kMebibyte;
  return spec.name == "MigrationState";
}

}  // namespace

std::string to_cluster_file(const ClusterState& state, const Names& names) {
  return FileWriter(state, names).write();
}

}  // namespace failsim::whatif
