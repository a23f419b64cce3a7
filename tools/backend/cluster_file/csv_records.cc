#include "tools/backend/cluster_file/csv_records.h"

#include <algorithm>
#include <utility>

#include "cluster/property/value_words.h"

namespace failsim::whatif {
namespace {

constexpr std::uint32_t kLastHeaderLine = 30;

bool is_preamble(const std::string& cell) {
  return cell.starts_with("#TYPE") || cell.starts_with("sep=");
}

}  // namespace

std::optional<CsvRecords> CsvRecords::open(std::string_view text, const IsColumn& is_column) {
  const auto first_cells = [](std::string_view line, char separator) {
    return CsvRecords(std::string(line), separator, 1).take_record().cells;
  };
  std::optional<CsvRecords> found;
  bool is_certain = false;
  for (std::uint32_t number = 1; number <= kLastHeaderLine && !is_certain; ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    for (const char separator : {',', ';', '\t', '|'}) {
      if (line.starts_with('#') || is_certain) break;
      const std::vector<std::string> cells = first_cells(line, separator);
      // Excel puts each line into one cell if its locale has another separator than the file.
      const char of_excel = separator == ',' ? ';' : ',';
      const std::vector<std::string> inner = first_cells(first_cells(line, of_excel)[0], separator);
      if (std::ranges::count_if(cells, is_column) >= 2) {
        found = CsvRecords(std::string(text), separator, number);
        is_certain = true;
      } else if (line.starts_with('"') && std::ranges::count_if(inner, is_column) >= 2) {
        CsvRecords outer(std::string(text), of_excel, number);
        found = CsvRecords(outer.unwrapped(), separator, number);
        found->problem_ = outer.problem_;
        is_certain = true;
      } else if (!found && cells.size() == 1 && is_column(cells[0])) {
        found = CsvRecords(std::string(text), separator, number);
      }
    }
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  if (found) found->header_ = found->take_record();
  return found;
}

std::optional<CsvRecord> CsvRecords::next() {
  while (at_ < text_.size() && !problem_) {
    CsvRecord record = take_record();
    const bool is_empty = std::ranges::all_of(record.cells, &std::string::empty);
    if (problem_ || is_empty || record.cells == header_.cells || is_preamble(record.cells[0])) {
      continue;
    }
    return record;
  }
  return std::nullopt;
}

CsvRecord CsvRecords::take_record() {
  CsvRecord record{line_, {take_cell()}};
  while (at_ < text_.size() && text_[at_] == separator_ && !problem_) {
    ++at_;
    record.cells.push_back(take_cell());
    if (record.cells.size() <= kMostColumns) continue;
    problem_ = {{record.line, 1},
                "This row has more than " + std::to_string(kMostColumns) + " columns.",
                "Remove the columns that are not needed."};
  }
  ++at_;
  ++line_;
  return record;
}

std::string CsvRecords::take_cell() {
  std::string cell;
  while (at_ < text_.size() && text_[at_] == ' ') ++at_;
  const std::uint32_t first_line = line_;
  bool is_quoted = at_ < text_.size() && text_[at_] == '"';
  if (is_quoted) ++at_;
  for (; at_ < text_.size(); ++at_) {
    const char c = text_[at_];
    if (!is_quoted && (c == separator_ || c == '\n')) break;
    if (is_quoted && c == '"' && text_[at_ + 1] != '"') {
      is_quoted = false;
      // A quote that was left open ends at the first quote of a later row, which would be lost.
      if (line_ == first_line || at_ + 1 == text_.size()) continue;
      if (text_[at_ + 1] == separator_ || text_[at_ + 1] == '\n') continue;
      is_quoted = true;
      break;
    }
    if (is_quoted && c == '"') ++at_;
    if (c == '\n') ++line_;
    cell += c;
  }
  if (is_quoted) {
    problem_ = {{first_line, 1},
                "A quote that opens in this line is not closed.",
                "Close it, or export the file again if it was cut off."};
  }
  return std::string(without_blanks(cell));
}

// Returns the lines as they were before Excel read them.
std::string CsvRecords::unwrapped() {
  std::string lines;
  while (at_ < text_.size() && !problem_) {
    CsvRecord record = take_record();
    while (record.cells.size() > 1 && record.cells.back().empty()) record.cells.pop_back();
    for (const std::string& cell : record.cells) lines.append(cell).push_back(separator_);
    lines.back() = '\n';
  }
  return lines;
}

}  // namespace failsim::whatif
