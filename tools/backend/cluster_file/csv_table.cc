#include "tools/backend/cluster_file/csv_table.h"

#include <algorithm>
#include <set>

#include "cluster/base/units.h"
#include "cluster/property/property_table.h"
#include "cluster/property/value_words.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/cluster_file/csv_values.h"
#include "tools/base/csv.h"

namespace failsim::whatif {
namespace {

enum class Listing : std::uint8_t { kVms, kNodes, kBoth };

struct ColumnName {
  std::string_view word;  // as bare_word() returns it
  Column column;
  Listing in;
  bool is_vague = false;
};

constexpr bool kVague = true;

// Among columns that agree, the one whose name comes first here is used.
constexpr ColumnName kColumnNames[] = {
    {"vmname", Column::kName, Listing::kVms},
    {"vm", Column::kName, Listing::kVms},
    {"nodename", Column::kName, Listing::kNodes},
    {"name", Column::kName, Listing::kBoth, kVague},
    {"vmid", Column::kId, Listing::kVms},
    {"id", Column::kId, Listing::kVms, kVague},
    {"computername", Column::kHost, Listing::kBoth},
    {"ownernode", Column::kHost, Listing::kVms},
    {"owner", Column::kHost, Listing::kVms, kVague},
    {"vmhost", Column::kHost, Listing::kBoth},
    {"host", Column::kHost, Listing::kBoth},
    {"hostname", Column::kHost, Listing::kBoth},
    {"node", Column::kHost, Listing::kBoth},
    {"pscomputername", Column::kHost, Listing::kBoth, kVague},
    {"state", Column::kState, Listing::kBoth},
    {"powerstate", Column::kState, Listing::kVms},
    {"memorystartup", Column::kMemory, Listing::kVms},
    {"startupmemory", Column::kMemory, Listing::kVms},
    {"memorycapacity", Column::kMemory, Listing::kNodes},
    {"totalphysicalmemory", Column::kMemory, Listing::kNodes},
    {"memory", Column::kMemory, Listing::kBoth, kVague},
    {"ram", Column::kMemory, Listing::kBoth, kVague},
    {"memoryassigned", Column::kAssigned, Listing::kVms},
    {"assignedmemory", Column::kAssigned, Listing::kVms},
    {"isclustered", Column::kClustered, Listing::kVms},
    {"clustered", Column::kClustered, Listing::kVms},
    {"configurationlocation", Column::kPath, Listing::kVms},
    {"path", Column::kPath, Listing::kVms, kVague},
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

constexpr std::string_view kSizeUnits[] = {"kb", "kib", "m", "mb", "mib", "g", "gb", "gib", "tb"};

// The name of a memory column may end with a unit, as in "MemoryAssigned(M)" or "RAM GB".
KnownColumn known_column(const std::string& title) {
  const std::string word = bare_word(title);
  for (const ColumnName& name : kColumnNames) {
    if (!word.starts_with(name.word)) continue;
    const std::string rest = word.substr(name.word.size());
    const bool is_size = name.column == Column::kMemory || name.column == Column::kAssigned;
    if (rest.empty() || (is_size && rest == "bytes")) return {&name, ""};
    if (is_size && std::ranges::count(kSizeUnits, rest) != 0) return {&name, rest};
  }
  return {};
}

// In an unknown name, a single letter is not taken for a unit: vRAM ends with one.
std::string unit_of_chosen(const std::string& title) {
  if (KnownColumn known = known_column(title); known.name != nullptr) return std::move(known.unit);
  for (const std::string_view unit : kSizeUnits) {
    if (unit.size() > 1 && bare_word(title).ends_with(unit)) return std::string(unit);
  }
  return "";
}

const ColumnChoice* choice_of(const std::string& title, const std::vector<ColumnChoice>& choices) {
  for (const ColumnChoice& choice : choices) {
    if (bare_word(choice.title) == bare_word(title)) return &choice;
  }
  return nullptr;
}

}  // namespace

std::optional<CsvTable> CsvTable::open(std::string_view text,
                                       const std::vector<ColumnChoice>& choices) {
  std::optional<CsvRecords> records = CsvRecords::open(text, [&choices](const std::string& title) {
    return known_column(title).name != nullptr || bare_word(title) == kRvToolsHostMemory ||
           choice_of(title, choices) != nullptr;
  });
  if (!records) return std::nullopt;
  return CsvTable(std::move(*records), choices);
}

CsvTable::CsvTable(CsvRecords records, const std::vector<ColumnChoice>& choices)
    : records_(std::move(records)), samples_(sample_columns(records_)) {
  find_kind(choices);
  find_columns();
  infer_columns();
  for (const ColumnChoice& choice : choices) follow(choice);
  std::erase_if(candidates_, [](const auto& one) { return one.second.empty(); });
  infer_unit();
}

void CsvTable::find_kind(const std::vector<ColumnChoice>& choices) {
  std::set<Listing> listings;
  std::set<Column> all;
  for (const std::string& title : records_.header().cells) {
    const ColumnName* name = known_column(title).name;
    const ColumnChoice* choice = choice_of(title, choices);
    if (choice != nullptr && choice->field->of_vms) {
      all.insert(choice->field->column);
    } else if (name != nullptr) {
      all.insert(name->column);
    }
    if (name == nullptr) continue;
    // Nodes may have an Id and an Owner, too, and a list of VMs may name their cluster and site.
    const bool is_shared = name->column == Column::kId || name->column == Column::kCluster ||
                           name->column == Column::kSite || name->word == "owner";
    if (!is_shared) listings.insert(name->in);
  }
  lists_vms_ = listings.contains(Listing::kVms) ||
               (!listings.contains(Listing::kNodes) && all.contains(Column::kName) &&
                all.contains(Column::kHost));
}

CsvTable::Kind CsvTable::kind() const {
  if (!lists_vms_) return Kind::kNodes;
  const bool has_memory =
      candidates_.contains(Column::kMemory) || candidates_.contains(Column::kAssigned);
  return has_memory || drive_columns_.empty() || !candidates_.contains(Column::kName)
             ? Kind::kVms
             : Kind::kDrives;
}

void CsvTable::find_columns() {
  const CsvRecord& header = records_.header();
  std::multimap<const ColumnName*, ColumnCandidate> in_order_of_names;
  for (std::size_t index = 0; index < header.cells.size(); ++index) {
    const auto [name, unit] = known_column(header.cells[index]);
    const PropertySpec* spec = find(ObjectKind::kGroup, header.cells[index]);
    if (name == nullptr && lists_vms_ && spec != nullptr && spec->access == Access::kReadWrite &&
        spec->name != "Description") {
      const auto is_same = [spec](const auto& one) { return one.first == spec->name; };
      if (std::ranges::any_of(properties_, is_same)) refuse_namesake(index);
      properties_.emplace_back(spec->name, index);
      needed_cells_ = index + 1;
    }
    if (name == nullptr || name->in == (lists_vms_ ? Listing::kNodes : Listing::kVms)) continue;
    in_order_of_names.emplace(name, ColumnCandidate{index, unit, name->is_vague});
    needed_cells_ = index + 1;
  }
  for (const auto& [name, candidate] : in_order_of_names) {
    const bool names_node = !lists_vms_ && name->column == Column::kHost;
    candidates_[names_node ? Column::kName : name->column].push_back(candidate);
  }
}

void CsvTable::infer_columns() {
  const bool lists_dvd_drives =
      std::ranges::count(samples_, "dvdmediatype", &ColumnSample::word) != 0;
  constexpr std::string_view kDriveWords[] = {"disk",  "drive", "vhd",     "iso", "dvd",
                                              "image", "path",  "storage", "file"};
  for (std::size_t index = 0; index < samples_.size(); ++index) {
    const ColumnSample& sample = samples_[index];
    const auto is_in_name = [&](std::string_view part) {
      return sample.word.find(part) != std::string::npos;
    };
    const auto infer = [&](Column column, const char* unit) {
      if (!is_candidate(column, index)) candidates_[column].push_back({index, unit, kVague, true});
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

// A chosen column replaces the candidates of its field, and gives no other field.
void CsvTable::follow(const ColumnChoice& choice) {
  if (choice.field->of_vms != lists_vms_) return;
  std::vector<ColumnCandidate> named;
  for (std::size_t index = 0; index < samples_.size(); ++index) {
    if (samples_[index].word != bare_word(choice.title)) continue;
    const bool is_of_rvtools = samples_[index].word == kRvToolsHostMemory;
    named.push_back({index, is_of_rvtools ? "mb" : unit_of_chosen(choice.title)});
    needed_cells_ = std::max(needed_cells_, index + 1);
    for (auto& [column, others] : candidates_) {
      if (chosen_.contains(csv_field(column, lists_vms_))) continue;
      std::erase_if(others, [index](const auto& one) { return one.index == index; });
    }
  }
  if (named.empty()) return;
  candidates_[choice.field->column] = std::move(named);
  chosen_.insert(choice.field);
}

// RVTools gives the memory of a VM in MiB without saying so. In a sheet that only resembles its
// tab vInfo, small numbers may be GiB, so they are refused as having no unit.
void CsvTable::infer_unit() {
  const auto has_word = [&](std::string_view word) {
    return std::ranges::count(samples_, word, &ColumnSample::word) != 0;
  };
  if (!has_word("vm") || !has_word("powerstate") || !candidates_.contains(Column::kMemory)) return;
  const std::uint64_t least_bytes = (has_word("template") ? 128 : 1024) * kMebibyte;
  for (ColumnCandidate& candidate : candidates_.at(Column::kMemory)) {
    const ColumnSample& sample = samples_[candidate.index];
    if (sample.word == "memory" && sample.has_mebibytes(has_word("visdkserver") ? 0 : least_bytes))
      candidate.unit = "mb";
  }
}

void CsvTable::choose_columns(std::vector<std::string> nodes) {
  if (problem_) return;
  read_candidate_cells();
  ColumnEvidence evidence{has_decimal_comma(), std::move(nodes), {}};
  for (const auto& [column, candidates] : candidates_) {
    choose_column(column, evidence);
    if (problem_) return;
    if (column == Column::kName) evidence.vm_names = columns_.at(column).cells;
  }
  if (kind() == Kind::kDrives) return;
  if (has(Column::kMemory) && bare_word(title(Column::kMemory)) == "memory" &&
      !unit(Column::kMemory).empty())
    warn("The column Memory is read as MiB, as RVTools writes it.", "");
  check_columns();
  for (std::size_t index = 0; index < samples_.size(); ++index) {
    if (!is_used(index) && !is_candidate(Column::kState, index))
      warn_of_ignored(samples_[index], records_.header().cells[index]);
  }
}

// It stops at a row that next() will refuse.
void CsvTable::read_candidate_cells() {
  CsvRecords records = records_;
  for (std::size_t rows = 0; rows < kMostObjects; ++rows) {
    std::optional<CsvRecord> row = records.next();
    if (!row || row->cells.size() < needed_cells_) return;
    row->cells.resize(samples_.size());
    for (auto& [column, candidates] : candidates_) {
      for (ColumnCandidate& one : candidates)
        one.cells.emplace_back(cli::without_formula_guard(row->cells[one.index]));
    }
  }
}

void CsvTable::choose_column(Column column, const ColumnEvidence& evidence) {
  const std::vector<ColumnCandidate>& candidates = candidates_.at(column);
  const CsvField* const field = csv_field(column, lists_vms_);
  // A list of drives gives only the VM's name and ID, beside those of the drive.
  const bool lists_drives = kind() == Kind::kDrives;
  if (field == nullptr || (lists_drives && column != Column::kName && column != Column::kId)) {
    if (field == nullptr && candidates.size() > 1) refuse_namesake(candidates[1].index);
    columns_[column] = candidates.front();
    return;
  }
  const ColumnDecision decision = decide_column(*field, candidates, evidence);
  if (decision.is_ambiguous) return refuse_ambiguous(*field, decision.remaining);
  const ColumnCandidate& used = columns_[column] = *decision.remaining.front();
  if (lists_drives) return;
  const std::string choice =
      "The column " + quoted_title(used.index) + " is read as " + std::string(field->meaning);
  for (const auto& [index, reason] : decision.rejected) {
    warn(choice + ", instead of " + quoted_title(index) + ", " + std::string(reason) + ".",
         "If that is wrong, add " + option_for(*field, index) + ".");
  }
  if (column == Column::kHost && decision.rejected.empty() && evidence.nodes.empty() &&
      std::ranges::all_of(candidates, &ColumnCandidate::is_vague)) {
    warn(choice + ".", "If another column has the host, add --column host=COLUMN.");
  }
}

void CsvTable::refuse_ambiguous(const CsvField& field,
                                const std::vector<const ColumnCandidate*>& all) {
  std::set<std::string> words;
  std::string titles;
  const ColumnCandidate* const example = std::ranges::min(all, {}, &ColumnCandidate::is_vague);
  for (const ColumnCandidate* one : all) {
    if (!words.insert(samples_[one->index].word).second) return refuse_namesake(one->index);
    titles += (one == all.front() ? "" : one == all.back() ? " and " : ", ");
    titles += quoted_title(one->index);
  }
  problem_ = {
      {records_.header().line, 1},
      "The columns " + titles + " differ, and each could be " + std::string(field.meaning) + ".",
      "Choose one with an option like " + option_for(field, example->index) +
          ", or keep only one in the file."};
}

void CsvTable::refuse_namesake(std::size_t index) {
  const CsvRecord& header = records_.header();
  problem_ = {{header.line, 1},
              "The CSV file has two columns called " + shortened(header.cells[index]) + ".",
              "Remove one of them."};
}

std::string CsvTable::quoted_title(std::size_t index) const {
  return "\"" + shortened(records_.header().cells[index]) + "\"";
}

std::string CsvTable::option_for(const CsvField& field, std::size_t index) const {
  return "--column " + shell_word(std::string(field.word) + "=" + records_.header().cells[index]);
}

void CsvTable::warn(std::string text, std::string next) {
  warnings_.push_back({{records_.header().line, 1}, std::move(text), std::move(next)});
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
  warn("The column \"" + shortened(title) + "\" looks like a state, but is ignored. " + instead,
       lacks_state ? "To use the column, call it State and write " + words : "");
}

bool CsvTable::is_candidate(Column column, std::size_t index) const {
  const auto found = candidates_.find(column);
  return found != candidates_.end() &&
         std::ranges::count(found->second, index, &ColumnCandidate::index) != 0;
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
      "Export every column of Get-VM or Get-ClusterNode, or use Export-FailsimCluster.ps1. If the "
      "column has another name, give that with --column."};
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
