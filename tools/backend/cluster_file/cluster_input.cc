#include "tools/backend/cluster_file/cluster_input.h"

#include <algorithm>
#include <functional>
#include <string_view>
#include <utility>

#include "tools/backend/cluster_file/csv_inventory.h"
#include "tools/backend/cluster_file/csv_table.h"

namespace failsim::whatif {
namespace {

// Explains why a file that is not a cluster file has no known header either.
std::optional<scenario::Problem> unknown_table(std::string_view text) {
  if (text.find("ClassId2e4f51ef21dd47e99d3c952918aff9cd") != std::string_view::npos) {
    return {{{},
             "This CSV file contains the formatting of a table instead of its data.",
             "Leave Format-Table or Format-List out before Export-Csv."}};
  }
  const std::string_view first = text.substr(0, text.find('\n'));
  const bool has_cells = first.find_first_of(",;\t") != std::string_view::npos &&
                         first.find_first_of("#:") == std::string_view::npos;
  if (!has_cells && !first.starts_with("#TYPE")) return std::nullopt;
  return {{{1, 1},
           "This looks like a CSV file, but no header names known columns.",
           "VMs need Name, ComputerName and MemoryStartup; nodes need Name and State."}};
}

void take_reading(ClusterReading reading, ClusterInput& input,
                  const std::function<std::string(const scenario::Problem&)>& line_of) {
  for (const scenario::Problem& one : reading.problems) input.problems.push_back(line_of(one));
  if (!reading.cluster) return;
  for (const scenario::Problem& one : reading.cluster->warnings) {
    input.warnings.push_back(line_of(one));
  }
  input.cluster = std::move(reading.cluster);
}

}  // namespace

ClusterInput read_cluster_input(const std::vector<InputFile>& files,
                                std::uint64_t node_memory_bytes, const InventoryOptions& options) {
  ClusterInput input;
  const Result<std::vector<ColumnChoice>> choices = parse_column_choices(options.columns);
  if (!choices) {
    input.problems.push_back(choices.error().message + " " + choices.error().next);
    return input;
  }
  std::vector<std::pair<std::string, CsvTable>> tables;
  for (const InputFile& file : files) {
    const auto line_of = [&file](const scenario::Problem& one) {
      return scenario::to_line(file.path, one);
    };
    if (file.bytes.size() > kLongestInventory) {
      input.problems.push_back(
          line_of({{},
                   "A CSV file can have " + show_size(kLongestInventory) +
                       " at most, and a cluster file " + show_size(kLongestClusterFile) + ".",
                   ""}));
      continue;
    }
    const scenario::DecodedText decoded = scenario::decode_text(file.bytes, options.encoding);
    const bool is_yaml = decoded.text.find("failsim-cluster:") != std::string::npos;
    std::optional<CsvTable> table =
        is_yaml ? std::nullopt : CsvTable::open(decoded.text, choices.value());
    const auto problem = is_yaml || decoded.problem ? decoded.problem : unknown_table(decoded.text);
    if (table) {
      tables.emplace_back(file.path, std::move(*table));
    } else if (problem) {
      input.problems.push_back(line_of(*problem));
    } else if (files.size() > 1) {
      input.problems.push_back(line_of({{},
                                        "This is not a CSV file of VMs or nodes.",
                                        "A cluster file cannot be combined with other files."}));
    } else {
      take_reading(read_cluster_file(decoded.text, node_memory_bytes, options.profile), input,
                   line_of);
    }
  }
  for (const auto& [field, title] : choices.value()) {
    const auto follows = [chosen = field](const auto& one) {
      return one.second.follows_choice(*chosen);
    };
    if (!input.problems.empty() || std::ranges::any_of(tables, follows)) continue;
    input.cluster.reset();
    input.problems.push_back(std::string("--column: No CSV file of ") +
                             (field->of_vms ? "VMs" : "nodes") + " has a column \"" +
                             shortened(title) + "\". Write its name as it is in the header.");
  }
  if (tables.empty() || !input.problems.empty()) return input;
  input.is_inventory = true;
  CsvInventory inventory(node_memory_bytes != 0, options);
  std::ranges::stable_sort(tables, {}, [](const auto& one) { return one.second.kind(); });
  for (auto& [path, table] : tables) {
    inventory.add(path, table);
    std::vector<std::string> titles = table.ignored_titles();
    if (!titles.empty()) input.ignored_columns.push_back({path, std::move(titles)});
  }
  const std::string yaml = inventory.to_yaml();
  input.problems = inventory.problems();
  if (!input.problems.empty()) return input;
  input.warnings.insert(input.warnings.end(), inventory.warnings().begin(),
                        inventory.warnings().end());
  take_reading(read_cluster_file(yaml, node_memory_bytes, options.profile), input,
               [&inventory](const scenario::Problem& one) { return inventory.line_of(one); });
  return input;
}

}  // namespace failsim::whatif
