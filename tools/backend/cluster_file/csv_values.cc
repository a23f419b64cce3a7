#include "tools/backend/cluster_file/csv_values.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/property/value_words.h"
#include "tools/backend/cluster_file/keys.h"

namespace failsim::whatif {
namespace {

constexpr std::pair<std::string_view, std::string_view> kLocalTruths[] = {
    {"wahr", "falsch"}, {"vrai", "faux"},    {"verdadero", "falso"}, {"verdadeiro", "falso"},
    {"vero", "falso"},  {"waar", "onwaar"},  {"sant", "falskt"},     {"sand", "falsk"},
    {"sann", "usann"},  {"tosi", "epätosi"}, {"prawda", "fałsz"},    {"pravda", "nepravda"},
    {"igaz", "hamis"},  {"истина", "ложь"}};

// Excel saves 137438953472 as "1.37439E+11". Memory comes in multiples of 2 MiB and is usually a
// round number, so the roundest size that Excel would show in this way is taken.
std::optional<Result<CellSize>> size_with_exponent(const std::string& cell) {
  const std::size_t mark = cell.find_first_of("Ee");
  if (mark == std::string::npos || mark == 0) return std::nullopt;
  std::string digits = cell.substr(0, mark);
  if (digits.size() > 1 && digits[1] != '.' && digits[1] != ',') return std::nullopt;
  digits.erase(1, 1);
  const std::size_t exponent_at = mark + (cell[mark + 1] == '+' ? 2 : 1);
  const Result<std::uint64_t> exponent = parse_count(cell.substr(exponent_at), 6, 14);
  const Result<std::uint64_t> mantissa = parse_count(digits, 1, kMaximumSize);
  if (!exponent || !mantissa || digits.size() > exponent.value() + 1) return std::nullopt;
  if (digits.size() < 3) {
    return Error{Code::kInvalidData, "Excel has rounded this size to " + cell + ".",
                 "Use the file as PowerShell wrote it, or format the column as a number."};
  }
  std::uint64_t step = 1;
  for (std::size_t i = digits.size(); i <= exponent.value(); ++i) step *= 10;
  const std::uint64_t shown = mantissa.value() * step;
  std::uint64_t bytes = shown;
  for (std::uint64_t unit = kMebibyte; unit < shown; unit *= 2) {
    const std::uint64_t round = (shown + unit / 2) / unit * unit;
    if (std::max(round, shown) - std::min(round, shown) <= step / 2) bytes = round;
  }
  return CellSize{bytes, step > 2 * kMebibyte};
}

Result<CellSize> exact_size_in_cell(std::string cell, const std::string& unit,
                                    bool has_decimal_comma) {
  if (cell.empty() || (cell[0] == '0' && cell.find_first_not_of("0.,E+") == std::string::npos)) {
    return CellSize{};
  }
  if (auto size = unit.empty() ? size_with_exponent(cell) : std::nullopt) return *size;
  if (cell.back() >= '0' && cell.back() <= '9' && !unit.empty()) cell += " " + unit;
  const std::size_t mark = cell.find_first_of(".,");
  const bool is_one_mark = mark != std::string::npos && mark == cell.find_last_of(".,");
  if (has_decimal_comma && is_one_mark && cell.find_first_of("GgTt") != std::string::npos) {
    if (cell[mark] == '.' && has_three_digits_after_point(cell)) {
      return Error{
          Code::kInvalidData,
          "\"" + shortened(cell) + "\" is ambiguous: the point may separate thousands or decimals.",
          "Leave the point out, or write a decimal comma."};
    }
    cell[mark] = '.';
  }
  const Result<std::uint64_t> bytes = parse_memory(cell);
  if (bytes) return CellSize{bytes.value()};
  Error error = bytes.error();
  if (unit.empty()) error.next += " The column's name may have the unit, as in MemoryStartupGB.";
  return error;
}

}  // namespace

Result<CellSize> size_in_cell(const std::string& cell, const std::string& unit,
                              bool has_decimal_comma) {
  Result<CellSize> size = exact_size_in_cell(cell, unit, has_decimal_comma);
  if (!size) return size;
  const auto [bytes, is_estimate] = size.take();
  return CellSize{(bytes + kMebibyte / 2) / kMebibyte * kMebibyte, is_estimate};
}

Result<bool> truth_in_cell(const std::string& cell) {
  if (const std::optional<bool> truth = parse_truth(cell)) return *truth;
  const std::string word = folded(cell);
  for (const auto& [yes, no] : kLocalTruths) {
    if (word == folded(yes) || word == folded(no)) return word == folded(yes);
  }
  return Error{Code::kInvalidData, "\"" + shortened(cell) + "\" is neither True nor False.",
               "Write one of them."};
}

std::vector<std::string> paths_in_cell(const std::string& cell) {
  constexpr std::string_view kSeparators = ",;| \t\r\n{}\"'";
  std::string text = cell;
  std::ranges::replace(text, '/', '\\');
  std::vector<std::string> paths;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool may_begin = at == 0 || kSeparators.find(text[at - 1]) != std::string_view::npos;
    const bool is_root = text.compare(at, 2, "\\\\") == 0 || text.compare(at + 1, 2, ":\\") == 0;
    if (may_begin && is_root) paths.emplace_back();
    if (!paths.empty()) paths.back() += text[at];
  }
  for (std::string& path : paths) path.erase(path.find_last_not_of(kSeparators) + 1);
  return paths;
}

bool is_image_path(const std::string& path) {
  return folded(path).ends_with(".iso");
}

bool is_drive_path(const std::string& path) {
  constexpr std::string_view kExtensions[] = {"vhdx", "vhd", "avhdx", "avhd", "vhds", "iso"};
  return std::ranges::count(kExtensions, folded(path.substr(path.rfind('.') + 1))) != 0;
}

}  // namespace failsim::whatif
