#include "node/api/target.h"

#include <algorithm>
#include <utility>

#include "cluster/property/utf16.h"

namespace failsim::node {
namespace {

int hex_digit(char c) {
  if (c >= '0' && c <= '9') return c - '0';
  if (c >= 'a' && c <= 'f') return c - 'a' + 10;
  if (c >= 'A' && c <= 'F') return c - 'A' + 10;
  return -1;
}

std::optional<std::string> percent_decode(std::string_view text, bool plus_is_space) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      result += plus_is_space && text[i] == '+' ? ' ' : text[i];
      continue;
    }
    if (i + 2 >= text.size()) return std::nullopt;
    const int high = hex_digit(text[i + 1]);
    const int low = hex_digit(text[i + 2]);
    if (high < 0 || low < 0) return std::nullopt;
    result += static_cast<char>(high * 16 + low);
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
