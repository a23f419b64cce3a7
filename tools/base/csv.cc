#include "tools/base/csv.h"

#include <algorithm>
#include <string_view>

#include "cluster/base/unicode.h"

namespace failsim::cli {
namespace {

// East Asian spreadsheets also accept the full-width signs.
constexpr std::string_view kFormulaSigns[] = {"=", "+", "-", "@", "＝", "＋", "－", "＠"};

// Apostrophes are skipped too, so that a reader can tell the guard from the user's own apostrophe.
bool begins_like_formula(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n\"'"), text.size()));
  return std::ranges::any_of(kFormulaSigns,
                             [text](std::string_view sign) { return text.starts_with(sign); });
}

std::string without_terminal_controls(std::string_view text) {
  std::string safe;
  while (true) {
    const std::size_t end = text.find_first_of("\t\r\n");
    safe += as_one_line(text.substr(0, end));
    if (end == std::string_view::npos) return safe;
    safe += text[end];
    text.remove_prefix(end + 1);
  }
}

std::string csv_field(const json::value& value) {
  if (value.is_null() || (value.is_array() && value.get_array().empty())) return "";
  if (value.is_number()) return plain(value);
  std::string text = without_terminal_controls(plain(value));
  if (begins_like_formula(text)) text.insert(0, "'");
  // Import-Csv trims a field that has no quotes.
  const bool is_padded = text.starts_with(' ') || text.ends_with(' ');
  if (!is_padded && text.find_first_of(",;\"\t\r\n") == std::string::npos) return text;
  std::string quoted = "\"";
  for (const char c : text) quoted.append(c == '"' ? 2 : 1, c);
  return quoted + "\"";
}

}  // namespace

std::string csv_record(const std::vector<json::value>& values) {
  std::string record;
  for (const json::value& value : values) {
    record += (&value == values.data() ? "" : ",") + csv_field(value);
  }
  return record.empty() ? "\"\"" : record;  // Readers skip an empty line.
}

std::string_view without_formula_guard(std::string_view cell) {
  return cell.substr(cell.starts_with('\'') && begins_like_formula(cell) ? 1 : 0);
}

}  // namespace failsim::cli
