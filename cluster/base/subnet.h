// The loopback subnet and the domain in which the nodes of a cluster run.
#pragma once

#include <string>
#include <string_view>

namespace failsim {

inline constexpr std::string_view kDomain = "failsim.test";

// Returns `address` moved into `subnet` ("127.X.Y"), keeping its last number. A cluster whose
// directory was copied runs in a new subnet. An empty `subnet` leaves the address unchanged.
inline std::string address_in(const std::string& subnet, const std::string& address) {
  return subnet.empty() ? address : subnet + address.substr(address.rfind('.'));
}

// Returns the subnet that is shown for a network other than the first. Nothing listens there.
inline std::string subnet_of_network(unsigned network) {
  return "198.18." + std::to_string(network);
}

}  // namespace failsim
