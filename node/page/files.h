// The static files of the dashboard, which are compiled into the program.
#pragma once

#include <span>
#include <string_view>

namespace failsim::node {

struct PageFile {
  std::string_view name;
  std::string_view content;
};
std::span<const PageFile> page_files();

}  // namespace failsim::node
