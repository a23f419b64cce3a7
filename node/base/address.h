// Parsing of ADDRESS:PORT.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace failsim::node {

// The control endpoint has this number in the subnet of its cluster.
inline constexpr char kControlHost[] = ".253";

struct Endpoint {
  std::string address;  // of IPv4 or IPv6
  std::uint16_t port = 0;

  std::string text() const;  // "127.1.1.254:3260", "[::]:7443"
};

// Parses "127.1.1.254:3260" or "[::]:7443". A missing port defaults to `usual_port`, unless that is
// 0. Returns nothing if the text is invalid.
std::optional<Endpoint> parse_endpoint(const std::string& text, std::uint16_t usual_port = 0);

}  // namespace failsim::node
