// Network addresses of the nodes of a cluster, and parsing of ADDRESS:PORT.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace failsim::node {

// Returns `address` moved into `subnet` ("127.X.Y"), keeping its last number. A cluster whose
// directory was copied runs in a new subnet. An empty `subnet` leaves the address unchanged.
inline std::string address_in(const std::string& subnet, const std::string& address) {
  return subnet.empty() ? address : subnet + address.substr(address.rfind('.'));
}

struct Endpoint {
  std::string address;  // of IPv4 or IPv6
  std::uint16_t port = 0;

  std::string text() const;  // "127.1.1.254:3260", "[::]:7443"
};

// Parses "127.1.1.254:3260" or "[::]:7443". A missing port defaults to `usual_port`, unless that is
// 0. Returns nothing if the text is invalid.
std::optional<Endpoint> parse_endpoint(const std::string& text, std::uint16_t usual_port = 0);

}  // namespace failsim::node
