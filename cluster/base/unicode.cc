#include "cluster/base/unicode.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <memory>

#include <utf8proc.h>

namespace failsim {
namespace {

constexpr std::int32_t kNoCharacter = -1;
constexpr std::int32_t kZeroWidthNonJoiner = 0x200C;
constexpr std::int32_t kZeroWidthJoiner = 0x200D;

const utf8proc_uint8_t* bytes_of(std::string_view text) {
  return reinterpret_cast<const utf8proc_uint8_t*>(text.data());
}

// Takes the first character off the text; kNoCharacter for a byte that begins none.
std::int32_t take_character(std::string_view& text) {
  std::int32_t character = kNoCharacter;
  const auto bytes =
      utf8proc_iterate(bytes_of(text), static_cast<utf8proc_ssize_t>(text.size()), &character);
  text.remove_prefix(bytes > 0 ? static_cast<std::size_t>(bytes) : 1);
  return bytes > 0 ? character : kNoCharacter;
}

std::size_t width_of(std::int32_t character) {
  return character == kNoCharacter ? 1 : static_cast<std::size_t>(utf8proc_charwidth(character));
}

bool is_invisible(std::int32_t character) {
  if (character == kZeroWidthNonJoiner || character == kZeroWidthJoiner) return false;
  switch (utf8proc_category(character)) {
    case UTF8PROC_CATEGORY_CC:
    case UTF8PROC_CATEGORY_CF:
    case UTF8PROC_CATEGORY_ZL:
    case UTF8PROC_CATEGORY_ZP:
      return true;
    case UTF8PROC_CATEGORY_ZS:
      return character != ' ';
    default:
      return false;
  }
}

}  // namespace

std::string folded(std::string_view text) {
  std::string lower(text);
  bool is_ascii = true;
  for (char& c : lower) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    is_ascii = is_ascii && static_cast<unsigned char>(c) < 0x80;
  }
  if (is_ascii) return lower;
  utf8proc_uint8_t* mapped = nullptr;
  const auto options = static_cast<utf8proc_option_t>(UTF8PROC_STABLE | UTF8PROC_COMPOSE |
                                                      UTF8PROC_CASEFOLD | UTF8PROC_IGNORE);
  const auto size =
      utf8proc_map(bytes_of(text), static_cast<utf8proc_ssize_t>(text.size()), &mapped, options);
  const std::unique_ptr<utf8proc_uint8_t, decltype(&std::free)> owner(mapped, &std::free);
  if (size < 0) return std::string(text);
  return {reinterpret_cast<const char*>(mapped), static_cast<std::size_t>(size)};
}

std::optional<std::size_t> characters_in(std::string_view text) {
  std::size_t characters = 0;
  for (; !text.empty(); ++characters) {
    if (take_character(text) == kNoCharacter) return std::nullopt;
  }
  return characters;
}

bool has_invisible(std::string_view text) {
  while (!text.empty()) {
    if (is_invisible(take_character(text))) return true;
  }
  return false;
}

std::string_view cut_to_bytes(std::string_view text, std::size_t bytes) {
  if (text.size() <= bytes) return text;
  const auto goes_on = [&](std::size_t at) {
    return (static_cast<unsigned char>(text[at]) & 0xC0) == 0x80;
  };
  while (bytes > 0 && goes_on(bytes)) --bytes;
  return text.substr(0, bytes);
}

std::string as_lines(std::string_view text) {
  std::string lines;
  while (true) {
    const std::size_t end = text.find('\n');
    lines += as_one_line(text.substr(0, end));
    if (end == std::string_view::npos) return lines;
    lines += '\n';
    text.remove_prefix(end + 1);
  }
}

std::string as_one_line(std::string_view text) {
  std::string line;
  while (!text.empty()) {
    const std::string_view before = text;
    const std::int32_t character = take_character(text);
    const bool is_control =
        character == kNoCharacter || utf8proc_category(character) == UTF8PROC_CATEGORY_CC;
    line += is_control ? "?" : before.substr(0, before.size() - text.size());
  }
  return line;
}

std::size_t columns_of(std::string_view text) {
  std::size_t columns = 0;
  while (!text.empty()) columns += width_of(take_character(text));
  return columns;
}

std::string cut_to_columns(std::string_view text, std::size_t columns) {
  if (columns_of(text) <= columns) return std::string(text);
  if (columns == 0) return "";
  std::string_view rest = text;
  std::size_t used = 1;  // the ellipsis
  std::size_t kept = 0;
  while (!rest.empty()) {
    used += width_of(take_character(rest));
    if (used > columns) break;
    kept = text.size() - rest.size();
  }
  return std::string(text.substr(0, kept)) + std::string(kEllipsis);
}

}  // namespace failsim
