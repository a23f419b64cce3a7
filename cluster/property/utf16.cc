#include "cluster/property/utf16.h"

#include <bit>
#include <cstddef>

#include <boost/locale/encoding_utf.hpp>

namespace failsim {

static_assert(std::endian::native == std::endian::little, "A char16_t must be in UTF-16LE.");

Result<std::string> utf16le_of_utf8(std::string_view text) {
  if (!utf16_length(text))
    return Error{Code::kInvalidData, "The text is not valid UTF-8.", "Give the text in UTF-8."};
  const std::u16string units =
      boost::locale::conv::utf_to_utf<char16_t>(text.data(), text.data() + text.size());
  return std::string(reinterpret_cast<const char*>(units.data()), units.size() * 2);
}

std::optional<std::size_t> utf16_length(std::string_view text) {
  namespace utf = boost::locale::utf;
  std::size_t units = 0;
  for (auto at = text.begin(); at != text.end();) {
    const utf::code_point code = utf::utf_traits<char>::decode(at, text.end());
    if (code == utf::illegal || code == utf::incomplete) return std::nullopt;
    units += static_cast<std::size_t>(utf::utf_traits<char16_t>::width(code));
  }
  return units;
}

Result<std::string> utf8_of_utf16le(std::string_view bytes) {
  const auto invalid = [] {
    return Error{Code::kInvalidData, "The text is not valid UTF-16.", "Send the text in UTF-16LE."};
  };
  if (bytes.size() % 2 != 0) return invalid();
  std::u16string units(bytes.size() / 2, u'\0');
  bytes.copy(reinterpret_cast<char*>(units.data()), bytes.size());
  try {
    return boost::locale::conv::utf_to_utf<char>(units, boost::locale::conv::stop);
  } catch (const boost::locale::conv::conversion_error&) {
    return invalid();
  }
}

}  // namespace failsim
