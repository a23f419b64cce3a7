#include "node/api/target.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "cluster/property/utf16.h"

namespace failsim::node {
namespace {

std::optional<std::string> percent_decode(std::string_view text, bool plus_is_space) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      result += plus_is_space && text[i] == '+' ? ' ' : text[i];
      continue;
    }
    if (i + 2 >= text.size()) return std::nullopt;
    unsigned char byte = 0;
    const char* const digits = text.data() + i + 1;
    if (std::from_chars(digits, digits + 2, byte, 16).ptr != digits + 2) return std::nullopt;
    result += static_cast<char>(byte);
    i += 2;
  }
  // What is not UTF-8 must not reach a message or a row: its text fields could not be read back.
  if (!utf16_length(result)) return std::nullopt;
  return result;
}

// The part before the separator; `text` keeps what is after it, and is empty at the end.
std::string_view take_until(std::string_view& text, char separator) {
  const std::size_t end = std::min(text.find(separator), text.size());
  const std::string_view part = text.substr(0, end);
  text.remove_prefix(std::min(end + 1, text.size()));
  return part;
}

bool parse_query(std::string_view text, std::map<std::string, std::string>& query) {
  while (!text.empty()) {
    std::string_view value = take_until(text, '&');
    const auto name = percent_decode(take_until(value, '='), true);
    const auto content = percent_decode(value, true);
    if (!name || !content || name->empty()) return false;
    if (!query.emplace(*name, *content).second) return false;
  }
  return true;
}

}  // namespace

std::optional<Target> parse_target(std::string_view target) {
  if (target.empty() || target.front() != '/') return std::nullopt;
  std::string_view path = take_until(target, '?');
  path.remove_prefix(1);
  Target result;
  while (!path.empty()) {
    auto part = percent_decode(take_until(path, '/'), false);
    if (!part || part->empty()) return std::nullopt;
    result.path.push_back(std::move(*part));
  }
  if (!parse_query(target, result.query)) return std::nullopt;
  return result;
}

}  // namespace failsim::node
