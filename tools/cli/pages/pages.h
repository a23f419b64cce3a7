// The pages of docs/reference that are generated from tables in the code. `failsim help --markdown
// NAME` prints a page, and a test checks that the committed copy is current.
#pragma once

#include <initializer_list>
#include <span>
#include <string>
#include <string_view>

#include "tools/backend/client/output.h"

namespace failsim::cli {

struct Page {
  std::string_view name;  // the page is docs/reference/NAME.md
  std::string (*text)();
};

std::span<const Page> pages();

// Throws if there is no page of this name.
std::string page_called(const std::string& name);

// These parts have files of their own.
std::string command_page();
std::string dependencies_page();
std::string http_page();
std::string limits_page();
std::string model_page();
std::string placement_page();
std::string problems_page();
std::string profiles_section();
std::string vm_page();

// These two are `failsim help --man` and `failsim help limits`.
std::string man_page();
void show_limits(Output& output);

// Markdown: the lines of a table, and a word in code. An empty word stays empty.
std::string page_head(std::initializer_list<std::string_view> cells);
std::string page_row(std::initializer_list<std::string_view> cells);
std::string in_code(std::string_view text);

}  // namespace failsim::cli
