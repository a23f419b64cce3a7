// Configures the devices and routes of one network namespace, as the program `ip` would.
//
// Every method throws a Failure.
#pragma once

#include <cstdint>
#include <string>

#include <linux/rtnetlink.h>

#include "storage/posix_file.h"
#include "tools/guest/network/packet.h"

namespace failsim::cli::guest {

inline constexpr int kLoopbackDevice = 1;

struct Route {
  Address to = 0;
  std::uint8_t prefix = 0;
  int device = kLoopbackDevice;  // On the loopback device, the route is a local one.
  Address source = 0;
  std::uint8_t table = RT_TABLE_MAIN;
  std::uint32_t mtu = 0;
};

class Netlink {
 public:
  explicit Netlink(FileDescriptor socket) : socket_(std::move(socket)) {}

  int device_named(const std::string& name) const;
  // Both ends get one hardware address, so they need no ARP.
  void add_cable(const std::string& name, const std::string& other_name, int other_namespace) const;
  void bring_up(int device, std::uint32_t mtu) const;
  void add_address(int device, Address address) const;
  // It replaces a route to the same destination.
  void set_route(const Route& route) const;
  // The namespace's own packets then use the main table, unless their socket has a mark. All others
  // use `table`.
  void set_rules(std::uint8_t table) const;

 private:
  void ask(std::uint16_t type, int flags, const std::string& body, const char* what) const;

  FileDescriptor socket_;
};

}  // namespace failsim::cli::guest
