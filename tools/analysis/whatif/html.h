// The building blocks of the HTML pages of `failsim whatif`. A page needs no other file and no
// script.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/analysis/whatif/phrases.h"

namespace failsim::whatif {

// Escapes a text for use in an element or in a quoted attribute.
std::string html_of(std::string_view text);
// `style` is the element's class.
std::string element(const std::string& tag, const std::string& html, std::string_view style = "");
std::string html_row(const std::vector<std::string>& cells, const std::string& tag,
                     std::string_view style = "");
std::string html_table(const std::vector<std::string>& headings, const std::string& rows);
std::string cards_html(const std::vector<Tally>& tallies);
std::string warnings_html(const std::vector<std::string>& warnings);
// `title` and `body` are HTML. `more_style` is added to the shared style sheet.
std::string html_page(const std::string& title, const std::string& body,
                      std::string_view more_style = "");

}  // namespace failsim::whatif
