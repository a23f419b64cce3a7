// What the VMs of a cluster share: a network namespace that routes between them, and a table of
// where each one is.
//
// No process owns them. A new keeper gets both from a running one, and they end with the last.
#pragma once

#include <array>
#include <atomic>
#include <memory>
#include <optional>
#include <vector>

#include "tools/backend/client/directory.h"
#include "tools/guest/network/network_namespace.h"
#include "tools/guest/network/packet_switch.h"

namespace failsim::cli::guest {

// These two return the first address of a subnet with 256. The subnets of running clusters differ,
// and lie between 127.64 and 127.127.
Address subnet_of_vms(const ClusterDescription& description);
Address subnet_of_clients(const ClusterDescription& description);

// Lets a new namespace exchange packets with loopback addresses.
void allow_loopback_addresses(const NetworkNamespace& space);

// Every method throws a Failure.
class Router {
 public:
  struct Shared {
    FileDescriptor space;
    FileDescriptor table;
  };

  // Returns what a running keeper has, or nothing if none has a network.
  static std::optional<Shared> find(const ClusterDirectory& directory);
  // Answers a keeper that has called find().
  void share_with(int socket) const;

  // Without `shared`, it creates the router. `own` is the address of this VM or client. The process
  // must have no other thread.
  Router(std::optional<Shared> shared, const ClusterDescription& description, Address own);
  ~Router() { set_place({}); }
  Router(const Router&) = delete;
  Router& operator=(const Router&) = delete;

  int space() const { return shared_.space.get(); }
  Address own_address() const { return own_; }
  const std::array<Address, 2>& subnets() const { return subnets_; }
  bool is_peer(Address address) const { return slot_of(address) != nullptr; }

  // Connects the namespace of a new boot, where the device is called `name`.
  void connect(int space, const std::string& name);
  // The packets for this VM go either straight to it, or to the TUN device.
  void divert(bool is_diverted);
  // Reading it yields the diverted packets, and writing it sends a packet to a peer.
  int tun() const { return tun_.file.get(); }

  void set_place(Place place);
  Place place_of(Address address) const;
  // Returns the addresses of the other VMs that have a keeper.
  std::vector<Address> other_vms() const;

 private:
  using Slot = std::atomic<std::uint64_t>;

  Slot* slot_of(Address address) const;

  const std::array<Address, 2> subnets_;
  const Address own_;
  Shared shared_;
  std::shared_ptr<Slot> slots_;
  std::optional<Netlink> netlink_;
  NetworkNamespace::Tun tun_;
  std::uint32_t cables_ = 0;
  int cable_ = 0;
  int routed_to_ = 0;
};

}  // namespace failsim::cli::guest
