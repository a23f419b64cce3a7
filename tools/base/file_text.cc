#include "tools/base/file_text.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <utility>

#include <iconv.h>

#include "cluster/base/unicode.h"
#include "cluster/property/utf16.h"

namespace failsim::scenario {
namespace {

using namespace std::string_view_literals;

// The mark of UTF-32LE begins with that of UTF-16LE, so it comes first.
constexpr std::pair<std::string_view, const char*> kByteOrderMarks[] = {
    {"\xFF\xFE\0\0"sv, "UTF-32LE"},
    {"\0\0\xFE\xFF"sv, "UTF-32BE"},
    {"\xFF\xFE", "UTF-16LE"},
    {"\xFE\xFF", "UTF-16BE"},
    {"\xEF\xBB\xBF", "UTF-8"}};

Encoding marked_encoding(std::string_view bytes) {
  for (const auto& [mark, name] : kByteOrderMarks) {
    if (bytes.starts_with(mark)) return name;
  }
  return std::nullopt;
}

// Windows means its code page 932 by Shift JIS. iconv would read each backslash as a yen sign.
std::string iconv_name(const std::string& name) {
  const std::string lower = folded(name);
  return lower == "shift_jis" || lower == "shift-jis" || lower == "sjis" ? "CP932" : name;
}

std::string with_line_feeds(std::string_view text) {
  std::string lines;
  for (std::size_t end = text.find('\r'); end != text.npos; end = text.find('\r')) {
    lines.append(text.substr(0, end)).push_back('\n');
    text.remove_prefix(end + (text.substr(end).starts_with("\r\n") ? 2 : 1));
  }
  return lines.append(text);
}

DecodedText refused_after(std::string_view valid, std::string why, std::string next) {
  const auto line = static_cast<std::uint32_t>(std::ranges::count(with_line_feeds(valid), '\n'));
  return {"", Problem{{line + 1, 1}, std::move(why), std::move(next)}};
}

DecodedText as_utf8(std::string_view bytes, const Encoding& encoding) {
  if (bytes.starts_with("PK\3\4") || bytes.starts_with("\xD0\xCF\x11\xE0")) {
    return {"", Problem{{},
                        "This is an Excel workbook or an archive, not a text file.",
                        "Save a workbook as CSV UTF-8, or unpack an archive."}};
  }
  const Encoding marked = marked_encoding(bytes);
  const std::string name = marked.value_or(encoding.value_or(kDefaultEncoding));
  const auto advice = [&](const std::string& option) {
    return "Save the file as UTF-8" + (encoding && !marked ? ", or add " + option : ".");
  };
  // If UTF-8 were the target, glibc would accept numbers above U+10FFFF.
  const Recoded units = recode(bytes, iconv_name(name), "UTF-16LE").value();
  std::string text = utf8_of_utf16le(units.bytes).take();
  if (const std::size_t zero = text.find('\0'); zero != std::string::npos) {
    return refused_after(text.substr(0, zero),
                         "This line has a zero byte: the file is binary, mixes encodings, or is in "
                         "UTF-16 without a byte order mark.",
                         advice("--encoding utf-16le."));
  }
  if (units.is_complete) return {std::move(text), std::nullopt};
  return refused_after(
      text,
      "This line is not valid " + name + (marked ? ", which the byte order mark names." : "."),
      advice(name == kDefaultEncoding ? "--encoding windows-1252, which Excel and Windows "
                                        "PowerShell 5.1 often need, or another code page."
                                      : "--encoding with the file's own code page."));
}

}  // namespace

DecodedText decode_text(std::string_view bytes, const Encoding& encoding) {
  DecodedText decoded = as_utf8(bytes, encoding);
  std::string_view text = decoded.text;
  while (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  if (text.ends_with('\x1A')) text.remove_suffix(1);  // `copy a+b` ends a file with Control-Z.
  decoded.text = with_line_feeds(text);
  if (!decoded.text.empty() && !decoded.text.ends_with('\n')) decoded.text += '\n';
  return decoded;
}

DecodedText decode_script(std::string_view bytes, const Encoding& encoding) {
  DecodedText decoded = as_utf8(bytes, encoding);
  if (!decoded.problem && marked_encoding(bytes)) decoded.text = bytes;
  return decoded;
}

bool is_script_name(std::string_view file) {
  const std::string name = folded(file);
  return name.ends_with(".ps1") || name.ends_with(".psm1") || name.ends_with(".psd1");
}

// iconv takes an empty name for the locale's encoding, and what follows a slash for options.
bool is_encoding(const std::string& name) {
  return !name.empty() && name.find('/') == std::string::npos &&
         recode("", iconv_name(name), "UTF-16LE").has_value();
}

std::optional<Recoded> recode(std::string_view bytes, const std::string& from,
                              const std::string& to, std::string_view replacement) {
  iconv_t converter = ::iconv_open(to.c_str(), from.c_str());
  if (reinterpret_cast<std::intptr_t>(converter) == -1) return std::nullopt;
  Recoded result;
  char* in = const_cast<char*>(bytes.data());
  std::size_t left = bytes.size();
  std::array<char, 65536> buffer;
  for (bool is_last = false; !is_last;) {
    is_last = left == 0;  // A call without input writes what the converter has held back.
    char* out = buffer.data();
    std::size_t room = buffer.size();
    const std::size_t status = ::iconv(converter, is_last ? nullptr : &in, &left, &out, &room);
    const bool is_invalid = status == static_cast<std::size_t>(-1) && errno != E2BIG && !is_last;
    result.bytes.append(buffer.data(), out);
    if (!is_invalid) continue;
    result.is_complete = false;
    if (replacement.empty()) break;
    result.bytes += replacement;
    do {
      ++in;
      --left;
    } while (from == "UTF-8" && left > 0 && (*in & 0xC0) == 0x80);
  }
  ::iconv_close(converter);
  return result;
}

}  // namespace failsim::scenario
