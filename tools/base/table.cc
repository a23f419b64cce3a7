#include "tools/base/table.h"

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <iterator>
#include <numeric>
#include <set>

#include <sys/ioctl.h>
#include <unistd.h>

#include "cluster/base/unicode.h"

namespace failsim::cli {
namespace {

constexpr std::size_t kGap = 2;             // between two columns
constexpr std::size_t kLeastReadable = 12;  // No cell is cut to less.
constexpr std::size_t kLongName = 20;       // Columns are left out before a cell is cut to less.

using Widths = std::vector<std::size_t>;

std::size_t length_of(const Widths& widths) {
  const std::size_t gaps = widths.empty() ? 0 : kGap * (widths.size() - 1);
  return std::accumulate(widths.begin(), widths.end(), gaps);
}

// Keeps the beginning and the end, because similar names usually differ at the end.
std::string cut_in_the_middle(std::string_view text, std::size_t columns) {
  if (columns_of(text) <= columns) return std::string(text);
  const std::size_t end_columns = columns / 2;
  std::size_t end = text.size();
  for (std::size_t at = end; at-- > 0;) {
    const bool continues_character = (static_cast<unsigned char>(text[at]) & 0xC0U) == 0x80U;
    if (continues_character) continue;
    if (columns_of(text.substr(at)) > end_columns) break;
    end = at;
  }
  return cut_to_columns(text, columns - end_columns) + std::string(text.substr(end));
}

// The different texts in one column of a table.
class ColumnTexts {
 public:
  using Cut = std::string (*)(std::string_view, std::size_t);

  ColumnTexts(const std::vector<Row>& rows, std::size_t column) {
    for (const Row& row : rows) {
      if (column < row.size()) texts_.insert(row[column]);
    }
  }

  bool has_sentences() const { return has_spaces(6); }

  // Several words are cut at the end, unless they are names that would then look the same.
  Cut cut_for(std::size_t width) const {
    const bool keeps_beginning =
        has_sentences() || (has_spaces(3) && stay_different(cut_to_columns, width));
    return keeps_beginning ? cut_to_columns : cut_in_the_middle;
  }

  // Returns the smallest width from `least` to `full` at which the texts can be told apart.
  std::size_t narrowest(std::size_t least, std::size_t full) const {
    if (has_sentences()) return std::min(least, full);
    while (least < full) {
      const std::size_t middle = (least + full) / 2;
      if (stay_different(cut_for(middle), middle)) {
        full = middle;
      } else {
        least = middle + 1;
      }
    }
    return full;
  }

 private:
  bool has_spaces(std::ptrdiff_t count) const {
    return std::ranges::any_of(
        texts_, [count](std::string_view text) { return std::ranges::count(text, ' ') >= count; });
  }

  bool stay_different(Cut cut, std::size_t width) const {
    std::set<std::string> shown;
    return std::ranges::all_of(
        texts_, [&](std::string_view text) { return shown.insert(cut(text, width)).second; });
  }

  std::set<std::string_view> texts_;
};

// Narrows the widest columns, but none below its floor. Returns true if the line fits then.
bool narrow_to(Widths& widths, const Widths& floors, std::size_t room) {
  for (std::size_t length = length_of(widths); length > room; --length) {
    std::size_t* widest = nullptr;
    for (std::size_t i = 0; i < widths.size(); ++i) {
      if (widths[i] > floors[i] && (widest == nullptr || widths[i] >= *widest)) widest = &widths[i];
    }
    if (widest == nullptr) return false;
    --*widest;
  }
  return true;
}

// Returns the widths of as many columns as fit. The first of them is spared if possible, and the
// last gives up the most.
Widths fitted(const Widths& full, const std::vector<Row>& rows, std::size_t most) {
  Widths floors;
  for (std::size_t i = 0; i < full.size(); ++i) {
    floors.push_back(ColumnTexts(rows, i).narrowest(kLongName, full[i]));
  }
  Widths sparing_first = floors;
  sparing_first.front() = full.front();
  for (Widths kept = full;; kept.pop_back()) {
    const std::size_t room =
        kept.size() == full.size() ? most : most - kGap - columns_of(kEllipsis);
    Widths widths = kept;
    if (narrow_to(widths, sparing_first, room) || narrow_to(widths, floors, room)) return widths;
    floors[kept.size() - 1] = kLeastReadable;
    if (narrow_to(widths, floors, room) || kept.size() == 1) return widths;
  }
}

// ---- Colours ------------------------------------------------------------------------------------

constexpr std::string_view kNoColour = "\x1b[0m";
constexpr std::string_view kGreen = "\x1b[32m";
constexpr std::string_view kRed = "\x1b[31m";
constexpr std::string_view kYellow = "\x1b[33m";

constexpr std::string_view kGood[] = {"Up", "Running", "Online", "Active", "Success", "Completed"};
constexpr std::string_view kAtRest[] = {"-",       "",         "TurnedOff",   "Saved",
                                        "Offline", "Canceled", "No Migration"};
constexpr std::string_view kBad[] = {"Down",   "Fail", "Exception",      "Error",    "frozen",
                                     "Killed", "hung", "not responding", "Isolated", "Quarantined"};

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

// The lines after the first begin with `indent` spaces.
std::string wrapped_cell(std::string_view text, std::size_t width, std::size_t indent) {
  std::string lines;
  while (columns_of(text) > width) {
    const std::size_t space = text.rfind(' ', width);
    if (space == std::string_view::npos) break;
    lines += std::string(text.substr(0, space)) + "\n" + std::string(indent, ' ');
    text.remove_prefix(space + 1);
  }
  return lines + cut_to_columns(text, width);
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
  std::vector<ColumnTexts::Cut> cuts(widths.size(), cut_to_columns);
  bool wraps_last = false;
  if (is_limited && length_of(widths) > screen.columns) {
    widths = fitted(widths, rows, screen.columns);
    for (std::size_t i = 0; i < widths.size(); ++i)
      cuts[i] = ColumnTexts(rows, i).cut_for(widths[i]);
    wraps_last = widths.size() == headings.size() && widths.back() >= kLeastBeside &&
                 ColumnTexts(rows, widths.size() - 1).has_sentences();
  }
  std::string text;
  const auto add = [&](const Row& cells, bool has_colour) {
    for (std::size_t i = 0; i < widths.size() && i < cells.size(); ++i) {
      const std::string cell =
          wraps_last && i + 1 == widths.size()
              ? wrapped_cell(cells[i], widths[i], length_of(widths) - widths[i])
              : cuts[i](cells[i], widths[i]);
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
