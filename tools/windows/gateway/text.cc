#include "tools/windows/gateway/text.h"

#include <algorithm>
#include <cassert>
#include <cctype>
#include <cerrno>

#include <iconv.h>
#include <openssl/evp.h>

#include "tools/base/files.h"

namespace failsim::remote {
namespace {

constexpr std::string_view kBlanks = " \t\r\n";
constexpr std::size_t kMostBytesOfOne = 4;  // of a character, in any code page

char in_capitals(char c) {
  return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
}

std::string charset_of(std::uint64_t code_page) {
  return code_page == kUtf8CodePage ? "UTF-8" : "CP" + std::to_string(code_page);
}

std::optional<std::string> recoded(std::string_view text, std::uint64_t from, std::uint64_t to) {
  iconv_t converter = ::iconv_open(charset_of(to).c_str(), charset_of(from).c_str());
  if (reinterpret_cast<std::intptr_t>(converter) == -1) return std::nullopt;
  std::string result(text.size() * kMostBytesOfOne, '\0');
  char* in = const_cast<char*>(text.data());
  char* out = result.data();
  std::size_t left = text.size();
  std::size_t room = result.size();
  while (left > 0 && ::iconv(converter, &in, &left, &out, &room) == static_cast<std::size_t>(-1)) {
    assert(errno != E2BIG);
    *out++ = '?';
    --room;
    do {
      ++in;
      --left;
    } while (from == kUtf8CodePage && left > 0 && (*in & 0xC0) == 0x80);
  }
  ::iconv_close(converter);
  result.resize(result.size() - room);
  return result;
}

}  // namespace

bool is_same_word(std::string_view a, std::string_view b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(),
                    [](char x, char y) { return in_capitals(x) == in_capitals(y); });
}

bool begins_with_word(std::string_view text, std::string_view beginning) {
  return is_same_word(text.substr(0, beginning.size()), beginning);
}

std::string_view trimmed(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(kBlanks), text.size()));
  return text.substr(0, text.find_last_not_of(kBlanks) + 1);
}

std::vector<std::string> list_in(std::string_view text, char separator) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(separator), text.size());
    parts.emplace_back(trimmed(text.substr(0, end)));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

std::string base64_of(std::string_view bytes) {
  std::string text((bytes.size() + 2) / 3 * 4 + 1, '\0');
  ::EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()),
                    reinterpret_cast<const unsigned char*>(bytes.data()),
                    static_cast<int>(bytes.size()));
  text.pop_back();
  return text;
}

std::optional<std::string> bytes_of_base64(std::string_view text) {
  std::string letters(text);
  std::erase_if(letters, [](char c) { return kBlanks.find(c) != std::string_view::npos; });
  const std::size_t end = std::min(letters.find('='), letters.size());
  const std::size_t padding = letters.size() - end;
  const auto is_letter = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '+' || c == '/';
  };
  const std::string_view before = std::string_view(letters).substr(0, end);
  if (letters.size() % 4 != 0 || padding > 2 || letters.find_first_not_of('=', end) != text.npos ||
      !std::all_of(before.begin(), before.end(), is_letter)) {
    return std::nullopt;
  }
  std::string bytes(letters.size() / 4 * 3, '\0');
  ::EVP_DecodeBlock(reinterpret_cast<unsigned char*>(bytes.data()),
                    reinterpret_cast<const unsigned char*>(letters.data()),
                    static_cast<int>(letters.size()));
  bytes.resize(bytes.size() - padding);
  return bytes;
}

bool is_code_page(std::uint64_t number) {
  return recoded("a", kUtf8CodePage, number) == "a";
}

std::string in_code_page(std::string_view text, std::uint64_t code_page) {
  return code_page == kUtf8CodePage ? std::string(text)
                                    : recoded(text, kUtf8CodePage, code_page).value();
}

std::string from_code_page(std::string_view bytes, std::uint64_t code_page) {
  std::string text = recoded(bytes, code_page, kUtf8CodePage).value();
  // glibc also accepts the obsolete forms of UTF-8 for numbers above U+10FFFF.
  std::size_t kept = 0;
  for (std::size_t next = 0; next < text.size();) {
    const std::string_view rest = std::string_view(text).substr(next);
    const bool is_too_high = rest >= "\xF4\x90";
    text[kept++] = is_too_high ? '?' : text[next];
    ++next;
    while (is_too_high && next < text.size() && (text[next] & 0xC0) == 0x80) ++next;
  }
  text.resize(kept);
  return text;
}

std::string random_guid() {
  std::string guid = cli::random_hex(16);
  std::transform(guid.begin(), guid.end(), guid.begin(), in_capitals);
  for (const std::size_t place : {8U, 13U, 18U, 23U}) guid.insert(place, "-");
  return guid;
}

std::optional<std::string> canonical_guid(std::string_view text) {
  constexpr std::string_view kForm = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  std::string guid(trimmed(text));
  if (guid.size() != kForm.size()) return std::nullopt;
  for (std::size_t i = 0; i < guid.size(); ++i) {
    const auto letter = static_cast<unsigned char>(guid[i]);
    if (kForm[i] == '-' ? letter != '-' : std::isxdigit(letter) == 0) return std::nullopt;
    guid[i] = static_cast<char>(std::toupper(letter));
  }
  return guid;
}

}  // namespace failsim::remote
