#include "tools/analysis/sweep/judge/output_pattern.h"

#include <algorithm>
#include <cctype>
#include <iterator>
#include <map>
#include <set>
#include <sstream>

#include <boost/algorithm/string/join.hpp>

#include "cluster/base/unicode.h"
#include "tools/analysis/sweep/program/program.h"

namespace failsim::cli::sweep::checks {
namespace {

using Lines = std::vector<std::string>;

bool is_digit_at(std::string_view text, std::size_t at) {
  return at < text.size() && text[at] >= '0' && text[at] <= '9';
}

bool is_letter_at(std::string_view text, std::size_t at) {
  return at < text.size() && std::isalpha(static_cast<unsigned char>(text[at])) != 0;
}

// In a shape, 'd' is a digit, 'x' is a hexadecimal digit, and '-' is any separator of dates.
bool starts_like(std::string_view text, std::string_view shape) {
  return std::ranges::equal(shape, text.substr(0, shape.size()), [](char wanted, char found) {
    if (wanted == 'd') return found >= '0' && found <= '9';
    if (wanted == 'x') return std::isxdigit(static_cast<unsigned char>(found)) != 0;
    if (wanted == '-') return found == '-' || found == '/' || found == '.' || found == '_';
    return wanted == found;
  });
}

// Returns the length of the digits at the start, and of the separators between them.
std::size_t digits_length(std::string_view text, std::string_view separators) {
  std::size_t end = 0;
  while (is_digit_at(text, end) ||
         (is_digit_at(text, end + 1) && separators.find(text[end]) != std::string_view::npos))
    ++end;
  return end;
}

std::size_t unit_length(std::string_view text) {
  static const std::set<std::string> kUnits = {
      "ns",      "us", "ms",  "milliseconds", "s",      "sec",     "secs", "second",
      "seconds", "m",  "min", "mins",         "minute", "minutes", "h",    "hour",
      "hours",   "d",  "day", "days",         "am",     "pm"};
  const std::size_t start = text.starts_with(' ') ? 1 : 0;
  std::size_t end = start;
  while (is_letter_at(text, end)) ++end;
  const std::string word(text.substr(start, end - start));
  return kUnits.contains(word.size() == 1 ? word : failsim::folded(word)) ? end : 0;
}

// Returns 0 unless the text begins with a time.
std::size_t time_length(std::string_view text, char previous) {
  constexpr std::string_view kGuid = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  constexpr std::string_view kShapes[] = {
      "d:dd",       "dd:dd",      "d.dd:dd",    "20dd-dd",           "20dd0ddd",
      "20dd1ddd",   "d-d-20dd",   "d-dd-20dd",  "dd-d-20dd",         "dd-dd-20dd",
      "17dddddddd", "18dddddddd", "19dddddddd", "6ddddddddddddddddd"};
  if (starts_like(text, kGuid)) return kGuid.size();
  if (!is_digit_at(text, 0)) return 0;
  const bool is_suffix = previous == '-' || previous == '_';
  // No date has eleven digits, but most sizes between 10 and 100 GB do.
  constexpr std::size_t kDigitsOfSize = 11;
  if (!is_suffix && digits_length(text, "") == kDigitsOfSize) {
    const std::size_t unit = unit_length(text.substr(kDigitsOfSize));
    return unit == 0 ? 0 : kDigitsOfSize + unit;
  }
  if ((is_suffix && starts_like(text, "dddddd")) ||
      std::ranges::any_of(kShapes, [text](auto shape) { return starts_like(text, shape); })) {
    const std::size_t end = digits_length(text, "-/._:,T+");
    return end + unit_length(text.substr(end));
  }
  if (is_suffix || std::isalpha(static_cast<unsigned char>(previous)) != 0) return 0;
  constexpr std::size_t kLongestNumber = 32;
  const std::size_t end = digits_length(text.substr(0, kLongestNumber), ".,");
  const std::size_t unit = unit_length(text.substr(end));
  return unit == 0 ? 0 : end + unit;
}

Lines words_of_line(const std::string& line) {
  std::istringstream stream(line);
  return {std::istream_iterator<std::string>(stream), {}};
}

Lines lines_of_output(const std::string& output) {
  std::istringstream stream(output);
  Lines lines;
  for (std::string line; std::getline(stream, line);) {
    if (const Lines words = words_of_line(line); !words.empty())
      lines.push_back(boost::join(words, " "));
  }
  return lines;
}

Lines comparable_lines(const std::string& output) {
  return lines_of_output(without_times(printable(output)));
}

// Removes each line once for each of its occurrences in `removed`, and keeps the order.
Lines lines_without(Lines lines, const Lines& removed) {
  std::map<std::string, std::ptrdiff_t> counts;
  for (const std::string& line : removed) ++counts[line];
  std::erase_if(lines, [&counts](const std::string& line) { return counts[line]-- > 0; });
  return lines;
}

// Compact JSON and performance data have no spaces between their values.
Lines tokens_of_line(std::string line) {
  std::ranges::replace_if(
      line, [](char one) { return one == ',' || one == ';' || one == '|'; }, ' ');
  return words_of_line(line);
}

std::string common_words(const std::string& one, const std::string& other) {
  Lines words = tokens_of_line(one);
  const Lines others = tokens_of_line(other);
  if (words.size() != others.size()) return "*";
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] != others[i]) words[i] = "*";
  }
  return boost::join(words, " ");
}

}  // namespace

std::string without_times(std::string_view text) {
  std::string result;
  while (!text.empty()) {
    std::size_t length = time_length(text, result.empty() ? ' ' : result.back());
    if (length == 0) {
      length = std::max<std::size_t>(1, digits_length(text, ""));
      result += text.substr(0, length);
    } else if (result.ends_with(std::string(kAnyTime) + " ")) {
      result.pop_back();
    } else if (!result.ends_with(kAnyTime)) {
      result += kAnyTime;
    }
    text.remove_prefix(length);
  }
  return result;
}

OutputPattern output_pattern(const std::string& first, const std::string& second) {
  const Lines ones = comparable_lines(first);
  const Lines others = comparable_lines(second);
  Lines only_first = lines_without(ones, others);
  Lines only_second = lines_without(others, ones);
  OutputPattern pattern{lines_without(ones, only_first), {}};
  std::ranges::sort(pattern.lines);
  only_first.resize(std::max(only_first.size(), only_second.size()));
  only_second.resize(only_first.size());
  std::ranges::transform(only_first, only_second, std::back_inserter(pattern.variable_lines),
                         common_words);
  return pattern;
}

bool is_like(const OutputPattern& pattern, const std::string& output) {
  const Lines lines = comparable_lines(output);
  Lines rest = lines_without(lines, pattern.lines);
  if (lines.size() - rest.size() != pattern.lines.size() ||
      rest.size() > pattern.variable_lines.size())
    return false;
  rest.resize(pattern.variable_lines.size());
  return std::ranges::equal(pattern.variable_lines, rest, [](const auto& wanted, const auto& line) {
    return common_words(wanted, line) == wanted;
  });
}

bool only_inserts_lines(const OutputPattern& pattern, const std::string& output) {
  const Lines lines = comparable_lines(output);
  return !lines.empty() && std::ranges::binary_search(pattern.lines, lines.back()) &&
         lines_without(pattern.lines, lines).empty();
}

std::vector<std::string> complaints_in(const ProgramEnd& end) {
  static constexpr std::string_view kWords[] = {"error",  "fail",      "warning", "exception",
                                                "refuse", "abort",     "unable",  "cannot",
                                                " not ",  "timed out", "timeout", "skipping"};
  Lines lines = lines_of_output(printable(end.output));
  std::erase_if(lines, [](const std::string& line) {
    const std::string lower = failsim::folded(line);
    return std::ranges::none_of(
        kWords, [&lower](std::string_view word) { return lower.find(word) != std::string::npos; });
  });
  for (const auto* shown : {&end.warnings, &end.errors})
    std::transform(shown->rbegin(), shown->rend(), std::back_inserter(lines), printable);
  return lines;
}

}  // namespace failsim::cli::sweep::checks
