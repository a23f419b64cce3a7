// Escapes text for the content and the attributes of HTML and XML.
#pragma once

#include <string>
#include <string_view>

namespace failsim::history {

// Attributes must use double quotes. Control characters other than line feeds become spaces.
inline std::string as_markup(std::string_view text) {
  std::string result;
  for (const char character : text) {
    switch (character) {
      case '&':
        result += "&amp;";
        break;
      case '<':
        result += "&lt;";
        break;
      case '>':
        result += "&gt;";
        break;
      case '"':
        result += "&quot;";
        break;
      default:
        // XML has no other control characters.
        if (static_cast<unsigned char>(character) >= 0x20 || character == '\n') {
          result += character;
        } else {
          result += ' ';
        }
    }
  }
  return result;
}

}  // namespace failsim::history
