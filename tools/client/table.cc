#include "tools/client/table.h"

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <iterator>
#include <numeric>

#include <sys/ioctl.h>
#include <unistd.h>

#include "cluster/base/unicode.h"

namespace failsim::cli {
namespace {

constexpr std::size_t kGap = 2;            // between two columns
constexpr std::size_t kLeastReadable = 8;  // of a cell that is cut

using Widths = std::vector<std::size_t>;

std::size_t length_of(const Widths& widths) {
  const std::size_t gaps = widths.empty() ? 0 : kGap * (widths.size() - 1);
  return std::accumulate(widths.begin(), widths.end(), gaps);
}

// Takes columns from the widest cells, then whole ones from the end.
void fit(Widths& widths, std::size_t most) {
  const std::size_t all = widths.size();
  while (true) {
    const std::size_t room = widths.size() == all ? most : most - kGap - columns_of(kEllipsis);
    const std::size_t length = length_of(widths);
    if (length <= room) return;
    const auto widest = std::max_element(widths.begin(), widths.end());
    if (*widest > kLeastReadable) {
      --*widest;
    } else if (widths.size() > 1) {
      widths.pop_back();
    } else {
      return;
    }
  }
}

// ---- Colours ------------------------------------------------------------------------------------

constexpr std::string_view kNoColour = "\x1b[0m";
constexpr std::string_view kGreen = "\x1b[32m";
constexpr std::string_view kRed = "\x1b[31m";
constexpr std::string_view kYellow = "\x1b[33m";

constexpr std::string_view kGood[] = {"Up", "Running", "Success", "Completed"};
constexpr std::string_view kAtRest[] = {"-", "", "TurnedOff", "Saved", "Canceled", "No Migration"};
constexpr std::string_view kBad[] = {"Down", "Fail", "Exception", "Error", "frozen", "Killed"};

bool tells_state(std::string_view heading) {
  return heading.find("STATE") != std::string_view::npos || heading == "MIGRATION" ||
         heading == "RESULT";
}

// Of what is neither good nor bad nor at rest: something is under way.
std::string_view colour_of(std::string_view state) {
  const auto is = [state](std::string_view word) { return state == word; };
  const auto has = [state](std::string_view word) {
    return state.find(word) != std::string_view::npos;
  };
  if (std::any_of(std::begin(kGood), std::end(kGood), is)) return kGreen;
  if (std::any_of(std::begin(kAtRest), std::end(kAtRest), is)) return "";
  return std::any_of(std::begin(kBad), std::end(kBad), has) ? kRed : kYellow;
}

// ---- Long lines ---------------------------------------------------------------------------------

constexpr std::size_t kLeastBeside = 24;  // columns for text that goes on beside others

// Where the text after the last gap begins.
std::size_t hanging_indent(std::string_view line, std::size_t most) {
  const std::size_t first = line.find_first_not_of(' ');
  const std::size_t gap = line.rfind("  ", most);
  const bool is_inside = gap != std::string_view::npos && gap > first;
  const std::size_t begin = is_inside ? line.find_first_not_of(' ', gap) : most;
  return begin + kLeastBeside <= most ? begin : first + 4;
}

std::string fold_line(std::string_view line, std::size_t most) {
  if (most == 0 || columns_of(line) <= most || line.find(' ') == std::string_view::npos) {
    return std::string(line);
  }
  const std::size_t indent = hanging_indent(line, most);
  std::string result;
  std::size_t used = 0;
  std::size_t at = 0;
  while (at < line.size()) {
    // A word with the blanks before it.
    const std::size_t word = std::min(line.find_first_not_of(' ', at), line.size());
    const std::size_t end = std::min(line.find(' ', word), line.size());
    const std::string_view text = line.substr(word, end - word);
    const std::size_t width = columns_of(text);
    if (used + (word - at) + width > most && used > indent) {
      result += "\n" + std::string(indent, ' ');
      used = indent;
    } else {
      result.append(word - at, ' ');
      used += word - at;
    }
    result += text;
    used += width;
    at = end;
  }
  return result;
}

}  // namespace

std::string format_table(const Row& headings, const std::vector<Row>& given, const Screen& screen) {
  std::vector<Row> rows = given;
  for (Row& row : rows) {
    for (std::string& cell : row) cell = as_one_line(cell);
  }
  Widths widths;
  for (const std::string& heading : headings) widths.push_back(columns_of(heading));
  for (const Row& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i)
      widths[i] = std::max(widths[i], columns_of(row[i]));
  }
  const bool is_limited = screen.columns > kGap + columns_of(kEllipsis);
  if (is_limited) fit(widths, screen.columns);
  std::string text;
  const auto add = [&](const Row& cells, bool has_colour) {
    for (std::size_t i = 0; i < widths.size() && i < cells.size(); ++i) {
      const std::string cell = cut_to_columns(cells[i], widths[i]);
      const bool is_state = has_colour && tells_state(headings[i]);
      const std::string_view colour = is_state ? colour_of(cells[i]) : std::string_view();
      const std::string shown = i + 1 < cells.size() ? padded(cell, widths[i] + kGap) : cell;
      text += colour.empty() ? shown : std::string(colour) + shown + std::string(kNoColour);
    }
    if (widths.size() < headings.size()) text += kEllipsis;
    text += "\n";
  };
  add(headings, false);
  for (const Row& row : rows) add(row, screen.has_colour);
  return text;
}

std::string padded(std::string text, std::size_t columns) {
  const std::size_t used = columns_of(text);
  if (used < columns) text.append(columns - used, ' ');
  return text;
}

std::string folded(std::string_view text, std::size_t most_columns) {
  std::string result;
  while (!text.empty()) {
    const std::size_t end = text.find('\n');
    const std::string_view line = text.substr(0, end);
    text = end == std::string_view::npos ? "" : text.substr(end + 1);
    result += fold_line(line, most_columns) + (end == std::string_view::npos ? "" : "\n");
  }
  return result;
}

Screen screen_of(int descriptor) {
  winsize size = {};
  if (::isatty(descriptor) != 1) return {};
  const auto is_set = [](const char* name) {
    const char* value = std::getenv(name);
    return value != nullptr && *value != '\0';
  };
  const char* terminal = std::getenv("TERM");
  const bool is_dumb = terminal != nullptr && std::strcmp(terminal, "dumb") == 0;
  const bool has_size = ::ioctl(descriptor, TIOCGWINSZ, &size) == 0;
  return {has_size ? size.ws_col : std::size_t{0}, !is_dumb && !is_set("NO_COLOR")};
}

}  // namespace failsim::cli
