// UTF-8 helpers for names and terminal output: case folding, validation, safe truncation and
// display width.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace failsim {

// The same for texts that differ only in the case of letters, or in how accents are composed.
std::string folded(std::string_view text);

// How many characters it has; nothing if it is no UTF-8.
std::optional<std::size_t> characters_in(std::string_view text);
// Returns true if the text contains control characters, format characters, or spaces other than '
// '. Joiners that some scripts need do not count.
bool has_invisible(std::string_view text);

// Truncates to at most `bytes` bytes at a character boundary. A row that contained a partial
// character could not be parsed again.
std::string_view cut_to_bytes(std::string_view text, std::size_t bytes);

// The same with a '?' for each control character: a line stays a line, and no terminal obeys it.
std::string as_one_line(std::string_view text);
// The same for several lines, which stay apart.
std::string as_lines(std::string_view text);
// The columns that a terminal needs for it. A byte that is no UTF-8 counts as one.
std::size_t columns_of(std::string_view text);

// Stands where the rest was left out; one column wide.
inline constexpr std::string_view kEllipsis = "…";
// The beginning that fits so many columns, with kEllipsis at its end if that is not all.
std::string cut_to_columns(std::string_view text, std::size_t columns);

constexpr char ascii_lower(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

}  // namespace failsim
