#include "tools/windows/gateway/text.h"

#include <algorithm>
#include <stdexcept>

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/uuid/random_generator.hpp>
#include <boost/uuid/string_generator.hpp>
#include <boost/uuid/uuid_io.hpp>
#include <openssl/evp.h>

#include "cluster/base/unicode.h"
#include "cluster/property/utf16.h"
#include "tools/base/file_text.h"

namespace failsim::remote {
namespace {

constexpr std::string_view kBlanks = " \t\r\n";

std::string charset_of(std::uint64_t code_page) {
  return code_page == kUtf8CodePage ? "UTF-8" : "CP" + std::to_string(code_page);
}

std::string guid_text(const boost::uuids::uuid& guid) {
  return boost::to_upper_copy(boost::uuids::to_string(guid));
}

}  // namespace

bool is_same_word(std::string_view a, std::string_view b) {
  return std::ranges::equal(a, b, {}, ascii_lower, ascii_lower);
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
  // OpenSSL reads '=' as zero bits wherever it stands.
  const std::size_t end = std::min(letters.find('='), letters.size());
  const std::size_t padding = letters.size() - end;
  if (letters.size() % 4 != 0 || padding > 2 || letters.find_first_not_of('=', end) != text.npos)
    return std::nullopt;
  std::string bytes(letters.size() / 4 * 3, '\0');
  const int size = ::EVP_DecodeBlock(reinterpret_cast<unsigned char*>(bytes.data()),
                                     reinterpret_cast<const unsigned char*>(letters.data()),
                                     static_cast<int>(letters.size()));
  bytes.resize(bytes.size() - padding);
  if (size < std::ssize(bytes)) return std::nullopt;
  return bytes;
}

bool is_code_page(std::uint64_t number) {
  return scenario::recode("a", "UTF-8", charset_of(number)).value_or(scenario::Recoded()).bytes ==
         "a";
}

std::string in_code_page(std::string_view text, std::uint64_t code_page) {
  if (code_page == kUtf8CodePage) return std::string(text);
  return scenario::recode(text, "UTF-8", charset_of(code_page), "?").value().bytes;
}

std::string from_code_page(std::string_view bytes, std::uint64_t code_page) {
  if (code_page == kUtf8CodePage && utf16_length(bytes)) return std::string(bytes);
  const auto units = scenario::recode(bytes, charset_of(code_page), "UTF-16LE", {"?\0", 2});
  return utf8_of_utf16le(units.value().bytes).take();
}

std::string random_guid() {
  return guid_text(boost::uuids::random_generator()());
}

std::optional<std::string> canonical_guid(std::string_view text) {
  text = trimmed(text);
  try {
    // The parser also accepts braces, and a GUID without hyphens.
    std::string guid = guid_text(boost::uuids::string_generator()(text.begin(), text.end()));
    if (!is_same_word(guid, text)) return std::nullopt;
    return guid;
  } catch (const std::runtime_error&) {
    return std::nullopt;
  }
}

}  // namespace failsim::remote
