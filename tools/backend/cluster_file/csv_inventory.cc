#include "tools/backend/cluster_file/csv_inventory.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "cluster/base/ids.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/state/object_name.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/cluster_file/csv_values.h"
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
  has_node_table_ = has_node_table_ || !table.lists_vms();
  std::size_t rows = 0;
  while (const std::optional<CsvRecord> record = table.next()) {
    const Row row{table, *record, {path, record->line}};
    ++rows;
    if (std::max(rows, vms_.size() + 1) > kMostObjects || nodes_.size() > kLastNode) {
      return refuse(row.origin,
                    "An inventory has at most " + std::to_string(kLastNode) + " nodes and " +
                        std::to_string(kMostObjects) + " VMs.",
                    "Export one cluster at a time.");
    }
    if (row[Column::kName].empty() || (table.lists_vms() && row[Column::kHost].empty())) {
      const Column empty = row[Column::kName].empty() ? Column::kName : Column::kHost;
      refuse(row.origin, table.title(empty) + " is empty.",
             "Fill it in, or remove the row if it is a total or a note.");
    } else if (table.lists_vms()) {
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
  set(node, "state", row[Column::kState], row);
  const Result<std::string_view> state = node_state_called(row[Column::kState]);
  if (state && state.value() == "down") {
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
  if (row.table.has(Column::kState)) vm.fields["state"] = row[Column::kState];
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
  vms_.push_back(std::move(vm));
}

void CsvInventory::add_memory(const Row& row, Object& vm) {
  const std::size_t known_problems = problems_.size();
  const std::uint64_t startup = size_in(row, Column::kMemory);
  const std::uint64_t assigned = size_in(row, Column::kAssigned);
  if (problems_.size() > known_problems) return;
  if (!row.table.has(Column::kState) && row.table.has(Column::kAssigned) && assigned == 0) {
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
  if (assigned != 0) vm.fields["MemoryAssigned"] = exact_size(assigned);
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
  constexpr std::string_view kRoot = ":\\clusterstorage\\";
  const std::string path = row[Column::kPath];
  if (path.size() > kRoot.size() + 1 && folded(path.substr(1, kRoot.size())) == kRoot) {
    const std::string rest = path.substr(1 + kRoot.size());
    const Object volume{allowed_name(rest.substr(0, rest.find('\\'))), row.origin, {}};
    if (volumes_.empty()) cluster_.fields["first-volume"] = volume.name;
    vm.fields["volume"] = volumes_.try_emplace(folded(volume.name), volume).first->second.name;
  } else if (path.size() > 1 && path[1] == ':' && !vm.fields.contains("clustered")) {
    warn("local", row.origin,
         vm.name +
             " is the first VM that is not on a Cluster Shared Volume or a share. A VM on a "
             "local drive cannot fail over as shown.");
  }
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
  const bool lacks_profile = cluster_.fields.try_emplace("profile", assumed_profile_).second;
  warnings_.push_back(
      "A CSV inventory lacks the witness, networks, placement rules and the memory that Windows "
      "itself uses, so they are left out. Export-FailsimCluster.ps1 exports them.");
  if (lacks_profile) {
    warnings_.push_back("The defaults of Windows Server " + assumed_profile_ + " are assumed.");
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
