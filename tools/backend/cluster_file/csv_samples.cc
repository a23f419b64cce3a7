#include "tools/backend/cluster_file/csv_samples.h"

#include <algorithm>
#include <string_view>

#include "cluster/property/value_words.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/cluster_file/csv_values.h"
#include "tools/backend/cluster_file/keys.h"

namespace failsim::whatif {
namespace {

constexpr std::string_view kStateWords[] = {"state",   "status", "power",   "poweredon",
                                            "running", "online", "zustand", "état",
                                            "etat",    "statut", "estado",  "stato"};

// A number is not taken for a state, because its meaning depends on the tool that wrote it.
bool is_state_value(const std::string& value, bool of_vms) {
  return value.size() > 1 && (of_vms ? vm_state_called(value) : node_state_called(value)).ok();
}

}  // namespace

bool ColumnSample::is_state(bool of_vms) const {
  constexpr std::string_view kPrefixes[] = {"",    "is", "power",         "current",
                                            "run", "vm", "virtualmachine"};
  const auto has_prefix = [this](std::string_view prefix) {
    return word.starts_with(prefix) &&
           std::ranges::count(kStateWords, word.substr(prefix.size())) != 0;
  };
  const bool is_named = std::ranges::any_of(kPrefixes, has_prefix) ||
                        (!of_vms && (has_prefix("node") || has_prefix("host")));
  return is_named && std::ranges::any_of(values, [of_vms](const std::string& value) {
           return is_state_value(value, of_vms);
         });
}

bool ColumnSample::is_named_like_state() const {
  return std::ranges::any_of(
      kStateWords, [this](std::string_view part) { return word.find(part) != std::string::npos; });
}

bool ColumnSample::has_values_like_states(bool of_vms, bool counts_on_and_off) const {
  const auto states = std::ranges::count_if(values, [&](const std::string& value) {
    const bool is_on_or_off = bare_word(value) == "on" || bare_word(value) == "off";
    return is_on_or_off ? counts_on_and_off : !parse_truth(value) && is_state_value(value, of_vms);
  });
  return states != 0 && 3 * states >= std::ssize(values);
}

bool ColumnSample::has_drive_paths() const {
  return std::ranges::any_of(values, [](const std::string& value) {
    return std::ranges::any_of(paths_in_cell(value), is_drive_path);
  });
}

bool ColumnSample::has_mebibytes(std::uint64_t least_bytes) const {
  const auto is_bytes = [](const std::string& value) {
    return size_in_cell(value, "", false).ok();
  };
  return !std::ranges::all_of(values, is_bytes) &&
         std::ranges::all_of(values, [least_bytes](const std::string& value) {
           const Result<CellSize> size = size_in_cell(value, "mb", false);
           return size && size.value().bytes >= least_bytes;
         });
}

std::vector<ColumnSample> sample_columns(CsvRecords records) {
  constexpr std::size_t kMostValues = 32;
  std::vector<ColumnSample> samples;
  samples.reserve(records.header().cells.size());
  for (const std::string& title : records.header().cells) samples.push_back({bare_word(title), {}});
  for (std::size_t rows = 0; rows < kMostObjects; ++rows) {
    const std::optional<CsvRecord> row = records.next();
    if (!row) break;
    for (std::size_t i = 0; i < std::min(samples.size(), row->cells.size()); ++i) {
      std::set<std::string>& values = samples[i].values;
      if (!row->cells[i].empty() && values.size() < kMostValues) values.insert(row->cells[i]);
    }
  }
  return samples;
}

}  // namespace failsim::whatif
