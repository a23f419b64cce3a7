// Recognizes the CSV output of Get-VM, Get-VMHardDiskDrive, Get-ClusterNode, Get-VMHost and
// RVTools, and gives access to each row's cells by their meaning.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/backend/cluster_file/csv_choice.h"
#include "tools/backend/cluster_file/csv_records.h"
#include "tools/backend/cluster_file/csv_samples.h"
#include "tools/base/problem.h"

namespace failsim::whatif {

class CsvTable {
 public:
  // Returns nothing if the text has no header with known columns.
  static std::optional<CsvTable> open(std::string_view text,
                                      const std::vector<ColumnChoice>& choices);

  // An inventory reads its tables in this order.
  enum class Kind : std::uint8_t { kNodes, kVms, kDrives };
  Kind kind() const;
  // Returns true if this table has the column that the user has chosen for the field.
  bool follows_choice(const CsvField& field) const { return chosen_.contains(&field); }

  // Decides which column gives each field. Call it once, before any function below. `nodes` has the
  // names in the tables of nodes.
  void choose_columns(std::vector<std::string> nodes);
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
  CsvTable(CsvRecords records, const std::vector<ColumnChoice>& choices);
  void find_kind(const std::vector<ColumnChoice>& choices);
  void find_columns();
  void infer_columns();
  void follow(const ColumnChoice& choice);
  void infer_unit();
  void read_candidate_cells();
  void choose_column(Column column, const ColumnEvidence& evidence);
  void refuse_ambiguous(const CsvField& field, const std::vector<const ColumnCandidate*>& all);
  void refuse_namesake(std::size_t index);
  std::string quoted_title(std::size_t index) const;
  std::string option_for(const CsvField& field, std::size_t index) const;
  void warn(std::string text, std::string next);
  void warn_of_ignored(const ColumnSample& sample, const std::string& title);
  bool is_candidate(Column column, std::size_t index) const;
  bool is_used(std::size_t index) const;
  void check_columns();

  CsvRecords records_;
  bool lists_vms_ = false;
  std::vector<ColumnSample> samples_;
  std::map<Column, std::vector<ColumnCandidate>> candidates_;
  std::set<const CsvField*> chosen_;
  std::map<Column, ColumnCandidate> columns_;
  std::vector<std::pair<std::string, std::size_t>> properties_;
  std::vector<std::size_t> drive_columns_;
  std::vector<scenario::Problem> warnings_;
  std::size_t needed_cells_ = 0;
  std::optional<scenario::Problem> problem_;
};

}  // namespace failsim::whatif
