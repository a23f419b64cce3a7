// Formats tables and wraps text to fit the width of a terminal.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace failsim::cli {

using Row = std::vector<std::string>;

// What text is shown on.
struct Screen {
  Screen(std::size_t width = 0, bool shows_colour = false)
      : columns(width), has_colour(shows_colour) {}

  std::size_t columns;  // 0: no limit
  bool has_colour;
};
// Of what this file descriptor writes to. A terminal has colours, unless NO_COLOR asks for none.
Screen screen_of(int descriptor);

// Returns a line for the headings and one for each row. On a screen of limited width, long cells
// are shortened so that similar names stay distinguishable, and sentences in the last column wrap.
// If that is not enough, the last columns are left out, which "…" shows. Colour only repeats what
// the words say about a state.
std::string format_table(const Row& headings, const std::vector<Row>& rows,
                         const Screen& screen = {});

// Longer lines go on in the next one, below where their last column began.
std::string folded(std::string_view text, std::size_t most_columns);

// The text with blanks behind it, up to that many columns.
std::string padded(std::string text, std::size_t columns);

}  // namespace failsim::cli
