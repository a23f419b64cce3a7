#include "tools/analysis/whatif/text_lines.h"

#include <algorithm>
#include <cctype>

#include "cluster/base/unicode.h"
#include "tools/check/wording.h"

namespace failsim::whatif {

std::string text_table(Cells headings, const std::vector<Cells>& rows, const cli::Screen& screen) {
  for (std::string& heading : headings) {
    for (char& c : heading) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  }
  return "\n" + cli::format_table(headings, rows, screen);
}

std::string cut_rows(std::vector<Cells>& rows, std::size_t most, std::string_view what) {
  if (rows.size() <= most) return "";
  const std::size_t more = rows.size() - most;
  rows.resize(most);
  return "... and " + history::counted(more, what) + "\n";
}

std::string tally_lines(const std::vector<Tally>& tallies) {
  std::size_t width = 0;
  for (const Tally& tally : tallies) width = std::max(width, tally.question.size());
  std::string text;
  for (const Tally& tally : tallies) {
    text += "  " + cli::padded(tally.question + ":", width + 3) + tally.answer + "\n";
  }
  return text;
}

std::string warning_lines(const std::vector<std::string>& warnings) {
  constexpr std::size_t kMostWarningLines = 20;
  std::vector<Cells> rows;
  rows.reserve(warnings.size());
  for (const std::string& warning : warnings) rows.push_back({as_one_line(warning)});
  const std::string more = cut_rows(rows, kMostWarningLines, "more warning");
  std::string text = rows.empty() ? "" : "\n";
  for (const Cells& row : rows) text += "Warning: " + row.front() + "\n";
  return text + more;
}

}  // namespace failsim::whatif
