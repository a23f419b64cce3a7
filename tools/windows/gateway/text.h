// String helpers for Windows protocols: case-insensitive comparison, base64, code pages and GUIDs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace failsim::remote {

// These compare ASCII case-insensitively, as needed for names of classes, properties and switches.
bool is_same_word(std::string_view a, std::string_view b);
bool begins_with_word(std::string_view text, std::string_view beginning);
std::string_view trimmed(std::string_view text);
// Splits the text at each separator and trims the parts. An empty text has no parts.
std::vector<std::string> list_in(std::string_view text, char separator = ',');

std::string base64_of(std::string_view bytes);
// Ignores spaces and line breaks.
std::optional<std::string> bytes_of_base64(std::string_view text);

inline constexpr std::uint64_t kUtf8CodePage = 65001;
bool is_code_page(std::uint64_t number);
// These convert from and to UTF-8. A character that cannot be represented becomes '?'.
std::string in_code_page(std::string_view text, std::uint64_t code_page);
std::string from_code_page(std::string_view bytes, std::uint64_t code_page);

// "8F3C1A7E-..."
std::string random_guid();
// Returns the GUID in that form, or nothing if the text is not one.
std::optional<std::string> canonical_guid(std::string_view text);

}  // namespace failsim::remote
