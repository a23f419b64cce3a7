// Splits a CSV file into its header and records, as PowerShell and Excel write them in any locale.
//
// The separator may be a comma, a semicolon, a tab or '|'. Lines above the header are skipped, such
// as a title, "sep=;" or the "#TYPE" line of Windows PowerShell.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/base/problem.h"

namespace failsim::whatif {

inline constexpr std::size_t kMostColumns = 1000;

struct CsvRecord {
  std::uint32_t line = 0;          // the line on which the record starts
  std::vector<std::string> cells;  // without blanks at their ends
};

class CsvRecords {
 public:
  using IsColumn = std::function<bool(const std::string&)>;

  // Returns nothing unless one of the first lines has two cells that `is_column` accepts, or
  // consists of one. `text` comes from decode_text().
  static std::optional<CsvRecords> open(std::string_view text, const IsColumn& is_column);

  const CsvRecord& header() const { return header_; }
  char separator() const { return separator_; }
  // Skips empty records and repetitions of the header. Returns nothing at the end of the file, and
  // after a problem.
  std::optional<CsvRecord> next();
  const std::optional<scenario::Problem>& problem() const { return problem_; }

 private:
  CsvRecords(std::string text, char separator, std::uint32_t line)
      : text_(std::move(text)), separator_(separator), line_(line) {}

  CsvRecord take_record();
  std::string take_cell();
  std::string unwrapped();

  std::string text_;
  char separator_;
  std::uint32_t line_;
  std::size_t at_ = 0;
  CsvRecord header_;
  std::optional<scenario::Problem> problem_;
};

}  // namespace failsim::whatif
