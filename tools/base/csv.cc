#include "tools/base/csv.h"

#include <algorithm>
#include <string_view>

#include "cluster/base/unicode.h"

namespace failsim::cli {
namespace {

// East Asian spreadsheets also accept the full-width signs.
constexpr std::string_view kFormulaSigns[] = {"=", "+", "-", "@", "＝", "＋", "－", "＠"};

std::string without_formulas(std::string_view text) {
  std::string safe;
  bool begins_cell = true;
  for (; !text.empty(); text.remove_prefix(1)) {
    const auto is_next = [text](std::string_view sign) { return text.starts_with(sign); };
    if (begins_cell && std::ranges::any_of(kFormulaSigns, is_next)) safe += '\'';
    const char c = text.front();
    safe += c;
    begins_cell = c == ';' || c == '\n' || (begins_cell && (c == ' ' || c == '"'));
  }
  return safe;
}

std::string csv_field(const json::value& value) {
  if (value.is_null() || (value.is_array() && value.get_array().empty())) return "";
  if (value.is_number()) return plain(value);
  std::string text = without_formulas(as_lines(plain(value)));
  if (text.find_first_of(",;\"\n") == std::string::npos) return text;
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
  return record;
}

}  // namespace failsim::cli
