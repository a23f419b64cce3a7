// The building blocks of a sweep's pages. A page contains no script and needs no other file.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/sweep/report/wording.h"

namespace failsim::cli::sweep::html {

std::string escaped(std::string_view text);
// Returns ` name="value"`, or nothing for an empty value.
std::string attribute(std::string_view name, std::string_view value);
// `markup` and `attributes` are inserted as they are.
std::string element(std::string_view name, std::string_view style, std::string_view markup,
                    std::string_view attributes = "");
// The text is escaped.
std::string text_element(std::string_view name, std::string_view style, std::string_view text);
// Returns a section that the reader can open.
std::string disclosure(std::string_view summary, std::string_view markup, bool is_open = false);
std::string document(std::string_view title, std::string_view markup);

// Returns a box in the colour of `style`, with a badge before its heading.
std::string card(std::string_view style, std::string_view badge, std::string_view heading,
                 std::string_view markup);
std::string detail_list(const std::vector<wording::Detail>& details);
// Returns a card for each note that is a warning, and a paragraph for each other note.
std::string note_cards(const std::vector<std::string>& notes);
// Returns a card for each of a result's `warnings`.
std::string warning_cards(const json::array& warnings);

}  // namespace failsim::cli::sweep::html
