// Recognizes the CSV output of Get-VM, Get-VMHardDiskDrive, Get-ClusterNode, Get-VMHost and
// RVTools, and gives access to each row's cells by their meaning.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/backend/cluster_file/csv_records.h"
#include "tools/backend/cluster_file/csv_samples.h"
#include "tools/base/problem.h"

namespace failsim::whatif {

enum class Column : std::uint8_t {
  kName,
  kId,
  kHost,
  kState,
  kMemory,  // a VM's startup memory, or a node's capacity
  kAssigned,
  kClustered,
  kPath,
  kWeight,
  kMigrates,
  kSite,
  kCluster,
  kBuild,
  kMaintenance,
};

class CsvTable {
 public:
  // Returns nothing if the text has no header with known columns.
  static std::optional<CsvTable> open(std::string_view text);

  // An inventory reads its tables in this order.
  enum class Kind : std::uint8_t { kNodes, kVms, kDrives };
  Kind kind() const;
  bool has(Column column) const { return columns_.contains(column); }
  bool has_decimal_comma() const { return records_.separator() == ';'; }
  // These two return the column's name in the header, and the unit in that name.
  const std::string& title(Column column) const;
  const std::string& unit(Column column) const { return columns_.at(column).unit; }
  // The columns that are named after a property of groups, such as Priority, with their positions.
  const std::vector<std::pair<std::string, std::size_t>>& properties() const { return properties_; }

  // Returns true if the column was recognized with the help of its values. A cell of such a column
  // that is not understood causes a warning, never a problem.
  bool is_inferred(Column column) const { return has(column) && columns_.at(column).is_inferred; }
  void ignore(Column column) { columns_.erase(column); }
  std::vector<std::string> ignored_titles() const;
  // The warnings are about the header.
  const std::vector<scenario::Problem>& warnings() const { return warnings_; }

  // Returns nothing at the end, and after a problem.
  std::optional<CsvRecord> next();
  // Returns an empty text if the table has no such column.
  std::string cell(const CsvRecord& row, Column column) const;
  // Returns the row's cells that list disks or images.
  std::vector<std::string> drive_cells(const CsvRecord& row) const;
  const std::optional<scenario::Problem>& problem() const {
    return problem_ ? problem_ : records_.problem();
  }

 private:
  struct Place {
    std::size_t index = 0;
    std::size_t rank = 0;  // If two columns have the same meaning, the lower rank wins.
    std::string unit;
    bool is_inferred = false;
  };

  explicit CsvTable(CsvRecords records);
  void find_columns();
  void infer_columns(const std::vector<ColumnSample>& samples);
  void infer_unit(const std::vector<ColumnSample>& samples);
  void warn_of_ignored(const ColumnSample& sample, const std::string& title);
  bool is_used(std::size_t index) const;
  void check_columns();

  CsvRecords records_;
  bool lists_vms_ = false;
  std::map<Column, Place> columns_;
  std::vector<std::pair<std::string, std::size_t>> properties_;
  std::vector<std::size_t> drive_columns_;
  std::vector<scenario::Problem> warnings_;
  std::size_t needed_cells_ = 0;
  std::optional<scenario::Problem> problem_;
};

}  // namespace failsim::whatif
