// Escapes UTF-8 text for the content and the attributes of HTML and XML. This file is pure.
#pragma once

#include <array>
#include <string>
#include <string_view>

namespace failsim {

// Attributes must use double quotes. A character that XML 1.0 does not allow becomes '?'.
inline std::string as_markup(std::string_view text) {
  constexpr std::string_view kSpecial = "&<>\"\t\n\r";
  constexpr std::array kEntities = {"&amp;", "&lt;", "&gt;", "&quot;", "&#9;", "&#10;", "&#13;"};
  std::string markup;
  for (; !text.empty(); text.remove_prefix(1)) {
    if (const std::size_t special = kSpecial.find(text.front()); special != kSpecial.npos) {
      markup += kEntities[special];
    } else if (text.starts_with("\xEF\xBF\xBE") || text.starts_with("\xEF\xBF\xBF")) {
      markup += '?';  // U+FFFE and U+FFFF
      text.remove_prefix(2);
    } else {
      markup += static_cast<unsigned char>(text.front()) < ' ' ? '?' : text.front();
    }
  }
  return markup;
}

}  // namespace failsim
