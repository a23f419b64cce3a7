// Decides which column of a CSV inventory gives a field, if several columns have a fitting name.
//
// Columns that agree in every row need no decision. Otherwise their values and names decide, and
// the result says why each other column lost. The position of a column is never a reason. Without
// evidence there is no result, and the user has to choose with the option --column.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"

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

// A field of VMs or of nodes that several columns may fit.
struct CsvField {
  std::string_view word;  // as in --column
  Column column;
  bool of_vms;
  std::string_view meaning;  // for messages
};

// Returns null for a field that has only one possible column name.
const CsvField* csv_field(Column column, bool of_vms);

// One value of the option --column.
struct ColumnChoice {
  const CsvField* field = nullptr;
  std::string title;
};

// Each text has the form FIELD=COLUMN.
Result<std::vector<ColumnChoice>> parse_column_choices(const std::vector<std::string>& texts);

struct ColumnCandidate {
  std::size_t index = 0;  // in the header
  std::string unit;
  bool is_vague = false;                // The name is also used for other things, as Owner is.
  bool is_inferred = false;             // The name alone does not identify the column.
  std::vector<std::string> cells = {};  // one for each row
};

struct ColumnEvidence {
  bool has_decimal_comma = false;
  std::vector<std::string> nodes;     // the names in the tables of nodes
  std::vector<std::string> vm_names;  // one for each row, once the column of names is known
};

struct RejectedColumn {
  std::size_t index = 0;
  std::string_view reason;  // a relative clause about the column
};

struct ColumnDecision {
  // These columns agree, and the first is used. If `is_ambiguous`, the user must choose one.
  std::vector<const ColumnCandidate*> remaining;
  bool is_ambiguous = false;
  std::vector<RejectedColumn> rejected;
};

// There is at least one candidate. The result points into `candidates`.
ColumnDecision decide_column(const CsvField& field, const std::vector<ColumnCandidate>& candidates,
                             const ColumnEvidence& evidence);

}  // namespace failsim::whatif
