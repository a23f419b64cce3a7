// Whether a request may be served at all: its token, and that it comes from this machine's own
// programs and not, through a browser, from a page of somebody else.
#pragma once

#include <string_view>

namespace failsim::node {

// Compares without telling by its duration how much of the token was right.
bool is_bearer_of(std::string_view token, std::string_view authorization);

// "127.x.y.z", "[::1]" or "localhost", with or without a port.
bool is_loopback_host(std::string_view host);

// Whether a page of this origin was served by the very address that is asked, as Host names it.
bool is_own_origin(std::string_view origin, std::string_view scheme, std::string_view host);

}  // namespace failsim::node
