// Judges the columns of a CSV inventory by their values, where their names do not suffice. For
// example, Status is "Running" in a hand-made sheet, but "Operating normally" in Get-VM.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "tools/backend/cluster_file/csv_records.h"

namespace failsim::whatif {

struct ColumnSample {
  std::string word;              // the column's name, as bare_word() returns it
  std::set<std::string> values;  // the first distinct values that are not empty

  // Returns true if both the name and the values say that this is the state of a VM or a node.
  bool is_state(bool of_vms) const;
  bool is_named_like_state() const;
  // Many settings are On or Off, so those two words count only if `counts_on_and_off`.
  bool has_values_like_states(bool of_vms, bool counts_on_and_off) const;
  bool has_drive_paths() const;
  // Returns true if the values are too small to be bytes, and none is below `least_bytes` as MiB.
  bool has_mebibytes(std::uint64_t least_bytes) const;
};

// Returns a sample for each cell of the header.
std::vector<ColumnSample> sample_columns(CsvRecords records);

}  // namespace failsim::whatif
