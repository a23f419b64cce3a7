#include "tools/base/file_text.h"

#include <algorithm>
#include <utility>

#include "cluster/base/unicode.h"
#include "cluster/property/utf16.h"

namespace failsim::scenario {
namespace {

using namespace std::string_view_literals;

// The first character of these files is ASCII, so UTF-16 is recognized without its mark, too.
Result<std::string> as_utf8(std::string bytes) {
  const bool is_big = bytes.starts_with("\xFE\xFF") || (bytes.size() > 1 && bytes[0] == '\0');
  const bool is_little = bytes.starts_with("\xFF\xFE") || (bytes.size() > 1 && bytes[1] == '\0');
  for (std::size_t at = 0; is_big && at + 1 < bytes.size(); at += 2) {
    std::swap(bytes[at], bytes[at + 1]);
  }
  if (is_big || is_little) return utf8_of_utf16le(bytes);
  return bytes;
}

// Returns nothing if the line has one of the five bytes that Windows-1252 leaves undefined.
std::optional<std::string> utf8_of_windows_1252(std::string_view line) {
  constexpr std::u16string_view kFrom0x80 = u"€\0‚ƒ„…†‡ˆ‰Š‹Œ\0Ž\0\0‘’“”•–—˜™š›œ\0žŸ"sv;
  static_assert(kFrom0x80.size() == 0x20);
  std::string utf16;
  for (const char c : line) {
    const auto byte = static_cast<unsigned char>(c);
    const char16_t unit = byte >= 0x80 && byte < 0xA0 ? kFrom0x80[byte - 0x80U] : char16_t{byte};
    if (unit == 0) return std::nullopt;
    utf16 += {static_cast<char>(unit & 0xFF), static_cast<char>(unit >> 8)};
  }
  return utf8_of_utf16le(utf16).take();
}

DecodedText undecodable(Position position, std::string why,
                        std::string next = "Save it as UTF-8.") {
  return {"", Problem{position, std::move(why), std::move(next)}};
}

}  // namespace

DecodedText decode_text(std::string_view bytes) {
  if (bytes.starts_with("PK\3\4") || bytes.starts_with("\xD0\xCF\x11\xE0")) {
    return undecodable({}, "This is an Excel workbook or an archive, not a text file.",
                       "Save a workbook as CSV UTF-8, or unpack an archive.");
  }
  if (bytes.starts_with("\xFF\xFE\0\0"sv) || bytes.starts_with("\0\0\xFE\xFF"sv)) {
    return undecodable({}, "The file is UTF-32.");
  }
  const Result<std::string> whole = as_utf8(std::string(bytes));
  if (!whole) return undecodable({}, "The file starts as UTF-16 but is not valid UTF-16.");
  std::string_view rest = whole.value();
  while (rest.starts_with("\xEF\xBB\xBF")) rest.remove_prefix(3);
  if (rest.ends_with('\x1A')) rest.remove_suffix(1);  // `copy a+b` ends a file with Control-Z.
  DecodedText decoded;
  for (std::uint32_t number = 1; !rest.empty(); ++number) {
    const std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
    if (line.find('\0') != std::string_view::npos) {
      return undecodable({number, 1},
                         "This line has a zero byte: the file is binary, or mixes encodings.");
    }
    if (characters_in(line)) {
      decoded.text += line;
    } else if (const std::optional<std::string> converted = utf8_of_windows_1252(line)) {
      decoded.text += *converted;
      if (decoded.first_ansi_line == 0) decoded.first_ansi_line = number;
    } else {
      return undecodable({number, 1}, "This line is not UTF-8, UTF-16 or Windows-1252.");
    }
    decoded.text += '\n';
    rest.remove_prefix(line.size());
    rest.remove_prefix(std::min<std::size_t>(rest.size(), rest.starts_with("\r\n") ? 2 : 1));
  }
  return decoded;
}

}  // namespace failsim::scenario
