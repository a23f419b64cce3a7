// Lets a VM's program reach this machine and others, with TCP and UDP over IPv4.
//
// It gets every packet that is not for another VM. One for a loopback port of the VM itself goes
// back in. For a connection, this process first connects outside. It then changes the addresses of
// the packets, so that the VM's own kernel accepts the connection for a relay.
#pragma once

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <tuple>

#include <boost/asio/steady_timer.hpp>

#include "tools/guest/network/ports.h"

namespace failsim::cli::guest {

// The least recently used one makes room.
inline constexpr std::size_t kMostUdpPeers = 1024;
// A packet for a further one is dropped.
inline constexpr std::size_t kMostDestinations = 65536;

class WayOut {
 public:
  // All references outlive this object. `deliver` passes a packet to the VM.
  WayOut(boost::asio::io_context& io, const NetworkNamespace& space, Relays& relays,
         const Ports& ports, std::function<void(std::string_view)> deliver);

  // Returns true if the packet is for the VM itself.
  bool stays_inside(const PacketHeader& header);
  // Takes any other packet.
  void send(std::string_view packet, const PacketHeader& header);
  bool is_connecting() const { return !attempts_.empty(); }

 private:
  using Destination = std::pair<Address, Endpoint>;  // It includes the source address.
  struct Attempt {
    Socket outside;
    boost::asio::steady_timer limit;
  };
  struct UdpPeer {
    std::pair<Endpoint, Endpoint> ends;
    std::string last_packet;
    std::optional<Readable> socket = {};
  };

  void send_segment(std::string_view packet, const PacketHeader& header);
  void connect(std::string_view packet, Endpoint stand_in, Endpoint server);
  void accept();
  void send_datagram(std::string_view packet, const PacketHeader& header);
  void receive(const UdpPeer& peer) const;

  boost::asio::io_context& io_;
  const NetworkNamespace& space_;
  Relays& relays_;
  const Ports& ports_;
  const std::function<void(std::string_view)> deliver_;
  Readable listener_;
  FileDescriptor probe_;
  std::map<Destination, Address> stand_ins_;
  std::vector<Destination> destinations_;                  // They are in the order of stand-ins.
  std::map<Endpoint, std::shared_ptr<Attempt>> attempts_;  // The key is the client's stand-in.
  std::list<UdpPeer> udp_peers_;                           // The latest comes first.
};

}  // namespace failsim::cli::guest
