#include "tools/backend/cluster_file/csv_inventory.h"

#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>

#include "cluster/base/ids.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/hardware/hardware.h"
#include "cluster/state/object_name.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/cluster_file/csv_values.h"
#include "tools/backend/cluster_file/hardware_reader.h"
#include "tools/backend/cluster_file/keys.h"
#include "tools/backend/cluster_file/names.h"
#include "tools/backend/cluster_file/yaml_text.h"

namespace failsim::whatif {
namespace {

std::string profile_of_build(const std::string& build) {
  constexpr std::pair<std::uint64_t, std::string_view> kFirstBuilds[] = {
      {26100, "2025"}, {20348, "2022"}, {17763, "2019"}, {14393, "2016"}, {0, "2012R2"}};
  const Result<std::uint64_t> number = parse_count(build, 1, UINT32_MAX);
  for (const auto& [first, profile] : kFirstBuilds) {
    if (number && number.value() >= first) return std::string(profile);
  }
  return "";
}

// Hyper-V allows longer names than a cluster of failsim does, and more characters.
std::string allowed_name(const std::string& name) {
  constexpr std::size_t kLongest = 90;  // leaves space for a number
  if (!vm_name_refused(name)) return name;
  std::string allowed;
  for (std::string_view rest = cut_to_bytes(name, kLongest); !rest.empty();) {
    std::size_t size = 1;
    while (size < rest.size() && !characters_in(rest.substr(0, size))) ++size;
    const std::string character(rest.substr(0, size));
    allowed += vm_name_refused("a" + character + "a") ? "_" : character;
    rest.remove_prefix(size);
  }
  return vm_name_refused(allowed) ? "_" + allowed + "_" : allowed;
}

}  // namespace

void CsvInventory::add(const std::string& path, CsvTable& table) {
  if (cluster_.origin.path.empty()) cluster_.origin.path = path;
  using enum CsvTable::Kind;
  has_node_table_ = has_node_table_ || table.kind() == kNodes;
  std::vector<std::string> listed_nodes;
  if (has_node_table_)
    std::ranges::transform(nodes_, std::back_inserter(listed_nodes), &Object::name);
  table.choose_columns(std::move(listed_nodes));
  if (has_node_memory_ && table.is_inferred(Column::kMemory)) table.ignore(Column::kMemory);
  for (const auto& warning : table.warnings())
    warnings_.push_back(scenario::to_line(path, warning));
  std::size_t rows = 0;
  while (const std::optional<CsvRecord> record = table.next()) {
    const Row row{table, *record, {path, record->line}};
    ++rows;
    if (table.kind() == kDrives) {
      add_drive_row(row);
      continue;
    }
    if (std::max(rows, vms_.size() + 1) > kMostObjects || nodes_.size() > kLastNode) {
      return refuse(row.origin,
                    "An inventory has at most " + std::to_string(kLastNode) + " nodes and " +
                        std::to_string(kMostObjects) + " VMs.",
                    "Export one cluster at a time.");
    }
    if (row[Column::kName].empty() || (table.kind() == kVms && row[Column::kHost].empty())) {
      const Column empty = row[Column::kName].empty() ? Column::kName : Column::kHost;
      refuse(row.origin, table.title(empty) + " is empty.",
             "Fill it in, or remove the row if it is a total or a note.");
    } else if (table.kind() == kVms) {
      add_vm(row);
    } else {
      add_node(row);
    }
  }
  if (table.problem()) return problems_.push_back(scenario::to_line(path, *table.problem()));
  if (rows == 0) refuse({path, 0}, "The CSV file has a header but no rows.", "Export it again.");
}

void CsvInventory::add_node(const Row& row) {
  Object& node = node_called(row[Column::kName], row.origin);
  const std::uint64_t bytes = size_in(row, Column::kMemory);
  set(node, "memory", bytes == 0 ? "" : exact_size(bytes), row);
  const std::string said = state_in(row);
  const Result<std::string_view> state = node_state_called(said);
  const bool is_down = state && state.value() == "down";
  const Result<bool> is_paused = truth_in_cell(row[Column::kMaintenance]);
  if (!row.table.is_inferred(Column::kState)) set(node, "state", said, row);
  if (is_down || (state && state.value() == "paused") || (is_paused && is_paused.value())) {
    if (absences_[node.name] != "down") absences_[node.name] = is_down ? "down" : "paused";
  }
  if (is_down) {
    warn("down " + node.name, row.origin,
         shortened(node.name) +
             " is not Up, so every case begins with it Down. An import only pauses it.");
  }
  set(node, "site", row[Column::kSite], row);
  set(node, "NodeWeight", row[Column::kWeight], row);
  set(node, "EnableVirtualSystemMigration", truth_in(row, Column::kMigrates), row);
  set(cluster_, "name", row[Column::kCluster], row);
  const std::string profile = profile_of_build(row[Column::kBuild]);
  if (!profile.empty()) cluster_.fields.try_emplace("profile", profile);
}

void CsvInventory::add_vm(const Row& row) {
  const std::optional<std::string> name = name_for_vm(row);
  if (!name) return;
  set(cluster_of_vms_, "name", row[Column::kCluster], row);
  Object vm{*name, row.origin, {}};
  // With a table of nodes, the reader of the YAML refuses a host that the table does not have.
  const std::string host = row[Column::kHost];
  vm.fields["owner"] = has_node_table_ ? host : node_called(host, row.origin).name;
  const std::string state = state_in(row);
  const bool is_unknown = state.empty() && row.table.is_inferred(Column::kState);
  if (row.table.has(Column::kState) && !is_unknown) vm.fields["state"] = state;
  if (row.table.has(Column::kClustered) && row[Column::kClustered].empty()) {
    refuse(row.origin, row.table.title(Column::kClustered) + " is empty.", "Write True or False.");
  }
  if (truth_in(row, Column::kClustered) == "false") vm.fields["clustered"] = "false";
  if (!row.table.has(Column::kClustered)) {
    warn("clustered", {row.origin.path, 0},
         "There is no column IsClustered, so every VM is assumed to fail over.");
  }
  add_memory(row, vm);
  add_storage(row, vm);
  for (const auto& [property, index] : row.table.properties()) {
    const std::string& cell = row.record.cells[index];
    if (cell.starts_with("System.")) {
      warn(property, row.origin,
           "The column " + property + " is ignored: Export-Csv wrote a type name, not the list.");
    } else if (!cell.empty() && !vm.fields.contains("clustered")) {
      vm.fields[property] = cell;
    }
  }
  vm_positions_.emplace(folded(row[Column::kName]), vms_.size());
  if (!row[Column::kId].empty()) vm_positions_.emplace(folded(row[Column::kId]), vms_.size());
  vms_.push_back(std::move(vm));
}

std::string CsvInventory::state_in(const Row& row) {
  std::string cell = row[Column::kState];
  const bool is_vm = row.table.kind() == CsvTable::Kind::kVms;
  if (!row.table.is_inferred(Column::kState) ||
      (is_vm ? vm_state_called(cell) : node_state_called(cell)))
    return cell;
  warn("state " + cell, row.origin,
       row.table.title(Column::kState) + ": \"" + shortened(cell) + "\" is not a known state, so " +
           (is_vm ? "each such VM counts as running if it has memory."
                  : "each such node counts as Up."));
  return "";
}

void CsvInventory::add_memory(const Row& row, Object& vm) {
  const std::size_t known_problems = problems_.size();
  const std::uint64_t startup = size_in(row, Column::kMemory);
  const std::uint64_t assigned = size_in(row, Column::kAssigned);
  if (problems_.size() > known_problems) return;
  const bool is_inferred = row.table.is_inferred(Column::kState);
  const bool lacks_state = !vm.fields.contains("state") || (is_inferred && startup == 0);
  if (lacks_state && row.table.has(Column::kAssigned) && assigned == 0) {
    const Result<std::string_view> said = vm_state_called(row[Column::kState]);
    if (said && said.value() == "running") {
      warn("assigned " + vm.name, row.origin,
           vm.name + " runs but has no memory, so it counts as off.");
    }
    vm.fields["state"] = "off";
  }
  const Result<std::string_view> state =
      vm_state_called(vm.fields.contains("state") ? vm.fields["state"] : "running");
  const bool is_stopped = state && (state.value() == "off" || state.value() == "saved");
  if (startup == 0 && assigned == 0 && !is_stopped) {
    const Column column = row.table.has(Column::kMemory) ? Column::kMemory : Column::kAssigned;
    return refuse(row.origin, row.table.title(column) + " is empty or 0.", "Give the VM's memory.");
  }
  // A VM that is off takes no memory, so its size matters only if somebody starts it.
  vm.fields["memory"] = exact_size(startup != 0 ? startup : assigned != 0 ? assigned : kMebibyte);
  // A hand-made sheet may call the configured size of a VM its assigned memory.
  if (assigned != 0 && !(is_inferred && is_stopped))
    vm.fields["MemoryAssigned"] = exact_size(assigned);
  if (assigned == 0 && !is_stopped && row.table.has(Column::kAssigned)) {
    warn("assigned " + vm.name, row.origin,
         vm.name + " runs but has no " + row.table.title(Column::kAssigned) +
             ", so it counts with its startup memory.");
  }
  if (!row.table.has(Column::kMemory)) {
    warn("startup", {row.origin.path, 0},
         "There is no column MemoryStartup. A VM with Dynamic Memory may need more to restart than "
         "it has now.");
  }
}

void CsvInventory::add_storage(const Row& row, Object& vm) {
  const std::string cell = row[Column::kPath];
  const std::vector<std::string> paths = paths_in_cell(cell);
  const std::string path = paths.empty() ? "" : paths.front();
  // RVTools writes "[datastore] web/web.vmx".
  const bool has_datastore = cell.starts_with('[') && cell.ends_with(".vmx");
  const std::string volume =
      has_datastore ? cell.substr(1, cell.find(']') - 1) : volume_in_path(path);
  if (!volume.empty()) {
    vm.fields["volume"] = volume_called(volume, row.origin);
  } else if (path.find(':') == 1 && !is_drive_path(path) && !vm.fields.contains("clustered") &&
             check_path(path, row, vm)) {
    vm.fields["folder"] = path;
  }
  add_drives(row, vm);
}

void CsvInventory::add_drive_row(const Row& row) {
  const std::string id = folded(row[Column::kId]);
  const auto [first, end] =
      vm_positions_.equal_range(vm_positions_.contains(id) ? id : folded(row[Column::kName]));
  if (first != end && std::next(first) == end) return add_drives(row, vms_[first->second]);
  refuse(row.origin,
         std::string(first == end ? "No VM is" : "Several VMs are") + " called \"" +
             shortened(row[Column::kName]) + "\".",
         first == end ? "This file has no column MemoryStartup, so it is read as a list of drives. "
                        "Name the CSV file of Get-VM, too."
                      : "Export the column VMId in both files.");
}

void CsvInventory::add_drives(const Row& row, Object& vm) {
  std::vector<std::string> paths;
  for (const std::string& cell : row.table.drive_cells(row.record)) {
    const std::vector<std::string> found = paths_in_cell(cell);
    paths.insert(paths.end(), found.begin(), found.end());
    if (!found.empty()) continue;
    warn("drive " + cell, row.origin,
         "The drive \"" + shortened(cell) + "\" is ignored, because it is not a full path.");
  }
  for (std::string& path : paths) {
    const bool is_image = is_image_path(path);
    has_drives_ = has_drives_ || !is_image;
    if (!check_path(path, row, vm)) continue;
    if (const std::string given = volume_in_path(path); !given.empty()) {
      const std::string volume = volume_called(given, row.origin);
      path.replace(0, volume_folder(given).size(), volume_folder(volume));
      if (!is_image) vm.fields.try_emplace("volume", volume);
    }
    vm.lists[is_image ? "images" : "disks"].push_back(std::move(path));
  }
}

std::string CsvInventory::volume_called(const std::string& name, const Origin& origin) {
  const Object volume{allowed_name(name), origin, {}};
  if (volumes_.empty()) cluster_.fields["first-volume"] = volume.name;
  return volumes_.try_emplace(folded(volume.name), volume).first->second.name;
}

bool CsvInventory::check_path(const std::string& path, const Row& row, const Object& vm) {
  if (const auto error = setting_refused("A path", path)) {
    warn("path " + vm.name, row.origin, "A file of " + vm.name + " is ignored. " + error->message);
    return false;
  }
  if (path.find(':') == 1 && volume_in_path(path).empty() && !vm.fields.contains("clustered")) {
    warn("local", row.origin,
         vm.name +
             " is the first VM with a file that is not on a Cluster Shared Volume or a share. Such "
             "a VM cannot leave its node.");
  }
  return true;
}

// VMs with different IDs may have the same name. Without IDs, a repeated name is a mistake.
std::optional<std::string> CsvInventory::name_for_vm(const Row& row) {
  const std::string given = row[Column::kName];
  const std::string identity = folded(row[Column::kId].empty() ? given : row[Column::kId]);
  const auto [first, is_new] = vm_origins_.try_emplace(identity, row.origin);
  if (!is_new) {
    refuse(row.origin,
           "The VM \"" + shortened(given) + "\" is also in line " +
               std::to_string(first->second.line) + " of " + first->second.path + ".",
           "Remove one of the rows, or export the column VMId if they are different VMs.");
    return std::nullopt;
  }
  std::string name = allowed_name(given);
  const std::string stem(cut_to_bytes(name, 90));
  while (!vm_names_.insert(folded(name)).second) {
    name = stem + " " + std::to_string(++namesakes_[folded(stem)] + 1);
  }
  if (name != given) {
    warn("name " + name, row.origin,
         "The VM \"" + shortened(given) + "\" is called \"" + name +
             "\" here, because its name is taken or is not valid in failsim.");
  }
  return name;
}

CsvInventory::Object& CsvInventory::node_called(const std::string& name, const Origin& origin) {
  for (Object& node : nodes_) {
    if (is_same_host(node.name, name)) return node;
  }
  return nodes_.emplace_back(Object{name, origin, {}});
}

void CsvInventory::set(Object& node, const std::string& key, const std::string& value,
                       const Row& row) {
  if (value.empty()) return;
  const std::string& known = node.fields.try_emplace(key, value).first->second;
  if (folded(known) == folded(value)) return;
  refuse(row.origin,
         "The " + key + " of " + (node.name.empty() ? "the cluster" : shortened(node.name)) +
             " is " + shortened(value) + " here, but " + shortened(known) + " in an earlier row.",
         "Correct one of the rows.");
}

std::uint64_t CsvInventory::size_in(const Row& row, Column column) {
  if (!row.table.has(column)) return 0;
  const Result<CellSize> size =
      size_in_cell(row[column], row.table.unit(column), row.table.has_decimal_comma());
  if (!size) {
    refuse(row.origin, row.table.title(column) + ": " + size.error().message, size.error().next);
    return 0;
  }
  if (size.value().is_estimate) {
    warn("rounded", row.origin,
         "Excel has rounded sizes such as " + row[column] + ", which is read as " +
             show_size(size.value().bytes) + ".");
  }
  return size.value().bytes;
}

std::string CsvInventory::truth_in(const Row& row, Column column) {
  if (row[column].empty()) return "";
  const Result<bool> truth = truth_in_cell(row[column]);
  if (truth) return truth.value() ? "true" : "false";
  refuse(row.origin, row.table.title(column) + ": " + truth.error().message, truth.error().next);
  return "";
}

void CsvInventory::state_assumptions() {
  const std::string profile(options_.profile.is_realistic ? newest_profile().name : "2022");
  const bool lacks_profile = cluster_.fields.try_emplace("profile", profile).second;
  warnings_.push_back(std::string("A CSV inventory lacks the ") +
                      (options_.has_witness ? "" : "witness, ") +
                      "networks and placement rules, so they are left out. "
                      "Export-FailsimCluster.ps1 exports them.");
  if (lacks_profile && options_.profile.given == nullptr) {
    warnings_.push_back("The defaults of Windows Server " + profile + " are assumed.");
  }
  if (!volumes_.empty() && !has_drives_) {
    warnings_.emplace_back(
        "Each VM's disks are assumed to be on the volume of its configuration. Name the CSV file "
        "of Get-VMHardDiskDrive, too.");
  }
  if (!has_node_table_) {
    warnings_.emplace_back(
        "Nodes without VMs are missing, and all nodes are assumed to be Up. Name the CSV file of "
        "Get-ClusterNode, too.");
  }
  if (vms_.empty()) warnings_.emplace_back("There are no VMs. Name the CSV file of Get-VM, too.");
}

std::string CsvInventory::to_yaml() {
  state_assumptions();
  std::vector<std::string> sites;
  for (Object& node : nodes_) {
    if (absences_.contains(node.name)) node.fields["state"] = absences_.at(node.name);
    const auto site = node.fields.find("site");
    if (site != node.fields.end() && std::ranges::count(sites, folded(site->second), folded) == 0) {
      sites.push_back(site->second);
    }
  }
  const auto lacking = std::ranges::find_if(
      nodes_, [](const Object& node) { return !node.fields.contains("memory"); });
  if (lacking != nodes_.end() && !has_node_memory_ && problems_.empty()) {
    refuse(lacking->origin,
           "The CSV inventory does not give the memory of " + shortened(lacking->name) + ".",
           "Add an option like --node-memory 512GiB, or name the CSV file of Get-VMHost, too.");
  }
  if (!has_node_table_) std::ranges::sort(nodes_, is_before, &Object::name);
  std::string yaml;
  const auto add_line = [&](const std::string& line, const Origin& origin) {
    yaml += line + "\n";
    yaml_origins_.push_back(origin);
  };
  const auto add_object = [&](const Object& object) {
    std::vector<std::string> fields;
    fields.reserve(object.fields.size());
    for (const auto& [key, value] : object.fields) fields.push_back(key + ": " + scalar(value));
    for (const auto& [key, list] : object.lists) fields.push_back(key + ": " + sequence(list));
    add_line("  " + on_one_line(object.name, fields), object.origin);
  };
  add_line("failsim-cluster: 1", cluster_.origin);
  for (const auto& [key, value] : cluster_.fields) {
    add_line(key + ": " + scalar(value), cluster_.origin);
  }
  if (!sites.empty()) add_line("sites: " + sequence(sites), cluster_.origin);
  add_line("nodes:", cluster_.origin);
  for (const Object& node : nodes_) add_object(node);
  add_line("volumes:", cluster_.origin);
  for (const auto& [key, volume] : volumes_) add_object(volume);
  add_line("vms:", cluster_.origin);
  for (const Object& vm : vms_) add_object(vm);
  return yaml;
}

std::string CsvInventory::line_of(const scenario::Problem& problem) const {
  const std::uint32_t line = problem.position.line;
  const Origin& origin =
      line == 0 || line > yaml_origins_.size() ? cluster_.origin : yaml_origins_[line - 1];
  return scenario::to_line(origin.path, {{origin.line, 1}, problem.text, problem.next});
}

void CsvInventory::refuse(const Origin& origin, const std::string& text, const std::string& next) {
  problems_.push_back(scenario::to_line(origin.path, {{origin.line, 1}, text, next}));
}

void CsvInventory::warn(const std::string& topic, const Origin& origin, const std::string& text) {
  if (!topics_.insert(topic).second) return;
  warnings_.push_back(scenario::to_line(origin.path, {{origin.line, 1}, text, ""}));
}

}  // namespace failsim::whatif
