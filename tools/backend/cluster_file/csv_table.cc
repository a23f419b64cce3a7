#include "tools/backend/cluster_file/csv_table.h"

#include <algorithm>
#include <set>

#include "cluster/base/units.h"
#include "cluster/property/property_table.h"
#include "cluster/property/value_words.h"
#include "tools/backend/cluster_file/csv_values.h"
#include "tools/base/csv.h"

namespace failsim::whatif {
namespace {

enum class Listing : std::uint8_t { kVms, kNodes, kBoth };

struct ColumnName {
  std::string_view word;  // as bare_word() returns it
  Column column;
  Listing in;
};

// The more specific name of a column comes first.
constexpr ColumnName kColumnNames[] = {
    {"vmname", Column::kName, Listing::kVms},
    {"vm", Column::kName, Listing::kVms},
    {"nodename", Column::kName, Listing::kNodes},
    {"name", Column::kName, Listing::kBoth},
    {"vmid", Column::kId, Listing::kVms},
    {"id", Column::kId, Listing::kVms},
    {"computername", Column::kHost, Listing::kBoth},
    {"ownernode", Column::kHost, Listing::kVms},
    {"owner", Column::kHost, Listing::kVms},
    {"vmhost", Column::kHost, Listing::kBoth},
    {"host", Column::kHost, Listing::kBoth},
    {"hostname", Column::kHost, Listing::kBoth},
    {"node", Column::kHost, Listing::kBoth},
    {"pscomputername", Column::kHost, Listing::kBoth},
    {"state", Column::kState, Listing::kBoth},
    {"powerstate", Column::kState, Listing::kVms},
    {"memorystartup", Column::kMemory, Listing::kVms},
    {"startupmemory", Column::kMemory, Listing::kVms},
    {"memorycapacity", Column::kMemory, Listing::kNodes},
    {"totalphysicalmemory", Column::kMemory, Listing::kNodes},
    {"memory", Column::kMemory, Listing::kBoth},
    {"ram", Column::kMemory, Listing::kBoth},
    {"memoryassigned", Column::kAssigned, Listing::kVms},
    {"assignedmemory", Column::kAssigned, Listing::kVms},
    {"isclustered", Column::kClustered, Listing::kVms},
    {"clustered", Column::kClustered, Listing::kVms},
    {"configurationlocation", Column::kPath, Listing::kVms},
    {"path", Column::kPath, Listing::kVms},
    {"nodeweight", Column::kWeight, Listing::kNodes},
    {"virtualmachinemigrationenabled", Column::kMigrates, Listing::kNodes},
    {"site", Column::kSite, Listing::kNodes},
    {"cluster", Column::kCluster, Listing::kBoth},
    {"buildnumber", Column::kBuild, Listing::kNodes},
};

// RVTools gives the memory of a host in this column, in MiB.
constexpr std::string_view kRvToolsHostMemory = "#memory";

struct KnownColumn {
  const ColumnName* name = nullptr;
  std::string unit;
};

// The name of a memory column may end with a unit, as in "MemoryAssigned(M)" or "RAM GB".
KnownColumn known_column(const std::string& title) {
  constexpr std::string_view kUnits[] = {"kb", "kib", "m", "mb", "mib", "g", "gb", "gib", "tb"};
  const std::string word = bare_word(title);
  for (const ColumnName& name : kColumnNames) {
    if (!word.starts_with(name.word)) continue;
    const std::string rest = word.substr(name.word.size());
    const bool is_size = name.column == Column::kMemory || name.column == Column::kAssigned;
    if (rest.empty() || (is_size && rest == "bytes")) return {&name, ""};
    if (is_size && std::ranges::count(kUnits, rest) != 0) return {&name, rest};
  }
  return {};
}

}  // namespace

std::optional<CsvTable> CsvTable::open(std::string_view text) {
  std::optional<CsvRecords> records = CsvRecords::open(text, [](const std::string& title) {
    return known_column(title).name != nullptr || bare_word(title) == kRvToolsHostMemory;
  });
  if (!records) return std::nullopt;
  return CsvTable(std::move(*records));
}

CsvTable::CsvTable(CsvRecords records) : records_(std::move(records)) {
  std::set<Listing> listings;
  std::set<Column> all;
  for (const std::string& title : records_.header().cells) {
    const ColumnName* name = known_column(title).name;
    if (name == nullptr) continue;
    all.insert(name->column);
    // Nodes have an Id, too, and a list of VMs may name their cluster and site.
    const bool is_shared = name->column == Column::kId || name->column == Column::kCluster ||
                           name->column == Column::kSite;
    if (!is_shared) listings.insert(name->in);
  }
  lists_vms_ = listings.contains(Listing::kVms) ||
               (!listings.contains(Listing::kNodes) && all.contains(Column::kName) &&
                all.contains(Column::kHost));
  find_columns();
  if (problem_) return;
  const std::vector<ColumnSample> samples = sample_columns(records_);
  infer_columns(samples);
  infer_unit(samples);
  if (kind() == Kind::kDrives) return;
  check_columns();
  for (std::size_t index = 0; index < samples.size(); ++index) {
    if (!is_used(index)) warn_of_ignored(samples[index], records_.header().cells[index]);
  }
}

CsvTable::Kind CsvTable::kind() const {
  if (!lists_vms_) return Kind::kNodes;
  const bool has_memory = has(Column::kMemory) || has(Column::kAssigned);
  return has_memory || drive_columns_.empty() || !has(Column::kName) ? Kind::kVms : Kind::kDrives;
}

void CsvTable::find_columns() {
  const CsvRecord& header = records_.header();
  for (std::size_t index = 0; index < header.cells.size(); ++index) {
    const auto [name, unit] = known_column(header.cells[index]);
    const PropertySpec* spec = find(ObjectKind::kGroup, header.cells[index]);
    if (name == nullptr && lists_vms_ && spec != nullptr && spec->access == Access::kReadWrite &&
        spec->name != "Description") {
      properties_.emplace_back(spec->name, index);
      needed_cells_ = index + 1;
    }
    if (name == nullptr || name->in == (lists_vms_ ? Listing::kNodes : Listing::kVms)) continue;
    const Column column =
        !lists_vms_ && name->column == Column::kHost ? Column::kName : name->column;
    const Place place{index, static_cast<std::size_t>(name - std::begin(kColumnNames)), unit};
    const auto [known, is_new] = columns_.try_emplace(column, place);
    if (!is_new && place.rank == known->second.rank && unit == known->second.unit) {
      problem_ = {{header.line, 1},
                  "The CSV file has two columns called " + shortened(header.cells[index]) + ".",
                  "Remove one of them."};
    }
    if (place.rank < known->second.rank) known->second = place;
    needed_cells_ = index + 1;
  }
}

void CsvTable::infer_columns(const std::vector<ColumnSample>& samples) {
  const bool lists_dvd_drives =
      std::ranges::count(samples, "dvdmediatype", &ColumnSample::word) != 0;
  constexpr std::string_view kDriveWords[] = {"disk",  "drive", "vhd",     "iso", "dvd",
                                              "image", "path",  "storage", "file"};
  for (std::size_t index = 0; index < samples.size(); ++index) {
    const ColumnSample& sample = samples[index];
    const auto is_in_name = [&](std::string_view part) {
      return sample.word.find(part) != std::string::npos;
    };
    const auto infer = [&](Column column, const char* unit) {
      columns_.try_emplace(column, Place{index, 0, unit, true});
    };
    if (sample.is_state(lists_vms_)) infer(Column::kState, "");
    if (lists_vms_) {
      // The paths of Get-VMDvdDrive are all empty unless an image is mounted.
      const bool has_drives =
          sample.has_drive_paths() || (lists_dvd_drives && sample.word == "path");
      if (has_drives && std::ranges::any_of(kDriveWords, is_in_name))
        drive_columns_.push_back(index);
    } else if (sample.word == kRvToolsHostMemory) {
      infer(Column::kMemory, "mb");
    } else if (sample.word.ends_with("maintenancemode")) {
      infer(Column::kMaintenance, "");
    }
  }
}

// RVTools gives the memory of a VM in MiB without saying so. In a sheet that only resembles its
// tab vInfo, small numbers may be GiB, so they are refused as having no unit.
void CsvTable::infer_unit(const std::vector<ColumnSample>& samples) {
  const auto has_word = [&](std::string_view word) {
    return std::ranges::count(samples, word, &ColumnSample::word) != 0;
  };
  if (!has_word("vm") || !has_word("powerstate") || !has(Column::kMemory)) return;
  Place& place = columns_.at(Column::kMemory);
  const std::uint64_t least_bytes = (has_word("template") ? 128 : 1024) * kMebibyte;
  const ColumnSample& sample = samples[place.index];
  if (sample.word != "memory" || !sample.has_mebibytes(has_word("visdkserver") ? 0 : least_bytes))
    return;
  place.unit = "mb";
  warnings_.push_back(
      {{records_.header().line, 1}, "The column Memory is read as MiB, as RVTools writes it.", ""});
}

void CsvTable::warn_of_ignored(const ColumnSample& sample, const std::string& title) {
  const bool lacks_state = !has(Column::kState);
  const bool is_named = sample.is_named_like_state();
  if (!(is_named && lacks_state) && !sample.is_state(lists_vms_) &&
      !sample.has_values_like_states(lists_vms_, is_named || lacks_state))
    return;
  const std::string instead =
      !lacks_state  ? "The states come from the column " + this->title(Column::kState) + "."
      : !lists_vms_ ? "A node counts as Up unless another file has its state."
      : has(Column::kAssigned) ? "Every VM with assigned memory counts as running."
                               : "Every VM counts as running.";
  const std::string words = lists_vms_ ? "Running, Off, Saved or Paused." : "Up, Paused or Down.";
  warnings_.push_back(
      {{records_.header().line, 1},
       "The column \"" + shortened(title) + "\" looks like a state, but is ignored. " + instead,
       lacks_state ? "To use the column, call it State and write " + words : ""});
}

bool CsvTable::is_used(std::size_t index) const {
  return std::ranges::count(drive_columns_, index) != 0 ||
         std::ranges::any_of(columns_,
                             [index](const auto& one) { return one.second.index == index; }) ||
         std::ranges::any_of(properties_, [index](const auto& one) { return one.second == index; });
}

std::vector<std::string> CsvTable::ignored_titles() const {
  const std::vector<std::string>& all = records_.header().cells;
  std::vector<std::string> titles;
  for (std::size_t index = 0; index < all.size(); ++index) {
    if (!all[index].empty() && !is_used(index)) titles.push_back(all[index]);
  }
  return titles;
}

void CsvTable::check_columns() {
  const bool lacks_memory = lists_vms_ && !has(Column::kMemory) && !has(Column::kAssigned);
  const std::string missing = !has(Column::kName)                 ? "Name"
                              : lacks_memory                      ? "MemoryStartup"
                              : lists_vms_ && !has(Column::kHost) ? "ComputerName"
                                                                  : "";
  if (missing.empty()) return;
  problem_ = {
      {records_.header().line, 1},
      "The CSV file has no column " + missing + ".",
      "Export every column of Get-VM or Get-ClusterNode, or use Export-FailsimCluster.ps1."};
}

const std::string& CsvTable::title(Column column) const {
  return records_.header().cells[columns_.at(column).index];
}

std::optional<CsvRecord> CsvTable::next() {
  if (problem_) return std::nullopt;
  std::optional<CsvRecord> row = records_.next();
  if (!row) return row;
  // Excel pads the header with empty cells if a row is longer.
  const auto width = [](const std::vector<std::string>& cells) {
    const auto last = std::find_if_not(cells.rbegin(), cells.rend(),
                                       [](const std::string& cell) { return cell.empty(); });
    return static_cast<std::size_t>(cells.rend() - last);
  };
  const std::size_t columns = width(records_.header().cells);
  const bool is_short = row->cells.size() < needed_cells_;
  if (!is_short && width(row->cells) <= columns) {
    row->cells.resize(records_.header().cells.size());
    for (std::string& cell : row->cells) cell = std::string(cli::without_formula_guard(cell));
    return row;
  }
  problem_ = {{row->line, 1},
              "The number of cells in this row is " + std::to_string(row->cells.size()) +
                  ", but the header has " + std::to_string(columns) + " columns.",
              is_short ? "Complete the row, or remove it if it is a note."
                       : "Put quotes around a value that contains the separator."};
  return std::nullopt;
}

std::string CsvTable::cell(const CsvRecord& row, Column column) const {
  return has(column) ? row.cells[columns_.at(column).index] : "";
}

std::vector<std::string> CsvTable::drive_cells(const CsvRecord& row) const {
  std::vector<std::string> cells;
  for (const std::size_t index : drive_columns_) {
    if (!row.cells[index].empty()) cells.push_back(row.cells[index]);
  }
  return cells;
}

}  // namespace failsim::whatif
