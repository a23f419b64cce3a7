// Generates docs/reference/http.md, with a curl example for each route.
#pragma once

#include <string>

namespace failsim::cli {

std::string http_page();

}  // namespace failsim::cli
