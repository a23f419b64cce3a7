// Translates CSV inventories into the YAML of a cluster file, so that one reader checks both.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/backend/cluster_file/cluster_input.h"
#include "tools/backend/cluster_file/csv_table.h"
#include "tools/base/problem.h"

namespace failsim::whatif {

class CsvInventory {
 public:
  // Unless the caller `has_node_memory`, a node for which no table has a size is a problem.
  CsvInventory(bool has_node_memory, const InventoryOptions& options)
      : has_node_memory_(has_node_memory), options_(options) {}

  // Add the tables in the order of their kinds. Several tables may describe the same node.
  void add(const std::string& path, CsvTable& table);
  // Call it once, after the last table.
  std::string to_yaml();
  // Formats a problem in that YAML with the file and the line of the row that caused it.
  std::string line_of(const scenario::Problem& problem) const;

  const std::vector<std::string>& problems() const { return problems_; }
  const std::vector<std::string>& warnings() const { return warnings_; }

 private:
  struct Origin {
    std::string path;
    std::uint32_t line = 0;
  };
  struct Object {
    std::string name;
    Origin origin;
    std::map<std::string, std::string> fields;  // the keys and values of its YAML mapping
    std::map<std::string, std::vector<std::string>> lists = {};
  };
  struct Row {
    const CsvTable& table;
    const CsvRecord& record;
    Origin origin;

    std::string operator[](Column column) const { return table.cell(record, column); }
  };

  void add_node(const Row& row);
  void add_vm(const Row& row);
  void add_memory(const Row& row, Object& vm);
  void add_storage(const Row& row, Object& vm);
  void add_drive_row(const Row& row);
  void add_drives(const Row& row, Object& vm);
  std::string volume_called(const std::string& name, const Origin& origin);
  // Returns false, with a warning, if the path cannot be used.
  bool check_path(const std::string& path, const Row& row, const Object& vm);
  std::string state_in(const Row& row);
  std::optional<std::string> name_for_vm(const Row& row);
  Object& node_called(const std::string& name, const Origin& origin);
  void set(Object& node, const std::string& key, const std::string& value, const Row& row);
  std::uint64_t size_in(const Row& row, Column column);
  std::string truth_in(const Row& row, Column column);
  void state_assumptions();
  void refuse(const Origin& origin, const std::string& text, const std::string& next);
  // Only the first warning of each topic is kept.
  void warn(const std::string& topic, const Origin& origin, const std::string& text);

  bool has_node_memory_;
  InventoryOptions options_;
  bool has_drives_ = false;
  Object cluster_;
  Object cluster_of_vms_;  // has the name in the rows of VMs, which must all be of one cluster
  bool has_node_table_ = false;
  std::vector<Object> nodes_;
  std::map<std::string, std::string> absences_;  // each node's worst state in any table, unless Up
  std::vector<Object> vms_;
  std::map<std::string, Origin> vm_origins_;  // by the VM's ID, or else by its folded name
  std::multimap<std::string, std::size_t> vm_positions_;  // by folded ID, and by folded name
  std::set<std::string> vm_names_;                        // folded
  std::map<std::string, std::uint32_t> namesakes_;
  std::map<std::string, Object> volumes_;  // by folded name
  std::vector<Origin> yaml_origins_;       // one for each line
  std::set<std::string> topics_;
  std::vector<std::string> problems_;
  std::vector<std::string> warnings_;
};

}  // namespace failsim::whatif
