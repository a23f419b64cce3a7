#include "node/incident/phrases.h"

#include <algorithm>

namespace failsim::incident {
namespace {

std::string in_two_units(std::int64_t count, const char* large, const char* small) {
  return std::to_string(count / 60) + large +
         (count % 60 == 0 ? "" : " " + std::to_string(count % 60) + small);
}

}  // namespace

std::string span_text(Duration span) {
  const auto rounded = [span](Duration unit) { return (span + unit / 2) / unit; };
  if (span <= 0) return "0 s";
  // Milliseconds are rounded down, as in the JSON, so that all commands print the same downtime.
  if (span < kSecond) return std::to_string(std::max<Duration>(1, span / kMillisecond)) + " ms";
  if (const std::int64_t tenths = rounded(kSecond / 10); tenths < 600) {
    return std::to_string(tenths / 10) +
           (tenths % 10 == 0 ? "" : "." + std::to_string(tenths % 10)) + " s";
  }
  return rounded(kSecond) < 3600 ? in_two_units(rounded(kSecond), " min", " s")
                                 : in_two_units(rounded(60 * kSecond), " h", " min");
}

std::string counted(std::size_t count, std::string_view noun) {
  return std::to_string(count) + " " + std::string(noun) + (count == 1 ? "" : "s");
}

std::string named_or_counted(const std::vector<std::string>& names, std::string_view noun) {
  return names.size() > kNamesShown ? counted(names.size(), noun) : first_few(names);
}

std::string first_few(const std::vector<std::string>& names) {
  const std::size_t shown = std::min(names.size(), kNamesShown);
  std::string text;
  for (std::size_t i = 0; i < shown; ++i) {
    if (i > 0) text += i + 1 == names.size() ? " and " : ", ";
    text += names[i];
  }
  if (shown < names.size()) text += " and " + std::to_string(names.size() - shown) + " more";
  return text;
}

std::string said_of(std::size_t count, const std::string& sentence) {
  return count > 1 && sentence.starts_with("It") ? "For each one, i" + sentence.substr(1)
                                                 : sentence;
}

}  // namespace failsim::incident
