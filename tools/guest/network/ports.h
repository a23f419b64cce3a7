// Lets clients on this machine reach the ports on which a VM's program listens.
//
// It sees each `listen` and `bind` before the program does, and opens the same port at the VM's
// address on this machine. The kernel reports when the program's socket is gone. A port at another
// loopback address stays private to the VM.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include "tools/guest/kernel.h"
#include "tools/guest/network/network_namespace.h"
#include "tools/guest/network/relays.h"
#include "tools/guest/readable.h"

namespace failsim::cli::guest {

class Ports {
 public:
  struct Outside {
    std::function<void(std::string_view)> deliver;  // It passes a packet to the VM.
    std::function<void(const std::string&)> say;
  };

  // `space` is the VM's namespace. It and `relays` outlive this object.
  Ports(boost::asio::io_context& io, const NetworkNamespace& space, Relays& relays, Address own,
        Outside outside);

  // Takes the program's `listen` or `bind`, or a healthcheck's `connect`, and returns the answer
  // for trapped_calls.h.
  std::optional<int> take(const CallNotice& call);
  // Call it after the flow of the relays has changed.
  void follow_flow();

  // Returns true if the program has ever listened on this TCP port, for this loopback address.
  bool has_listened_at(Endpoint endpoint) const;
  // Sends a datagram from an open port of the VM. Returns false if that port is not open.
  bool reply(std::uint16_t port, std::string_view payload, Endpoint to) const;

 private:
  using Key = std::pair<int, std::uint16_t>;  // These are the type of the socket and the port.

  std::optional<int> take_listen(int socket, int backlog);
  std::optional<int> take_bind(int socket, const CallNotice& call);
  void take_connect(int socket, const CallNotice& call) const;
  // Returns 0 or an errno.
  int open(int socket, int type, Endpoint at);
  void accept(int port, std::uint16_t number);
  void receive(int port, std::uint16_t number) const;
  void take_closed_sockets();

  boost::asio::io_context& io_;
  const NetworkNamespace& space_;
  Relays& relays_;
  const Address own_;
  const Outside outside_;
  Readable closed_sockets_;
  std::map<Key, std::weak_ptr<Readable>> ports_;
  std::multimap<std::uint64_t, std::shared_ptr<Readable>> by_cookie_;  // of the program's sockets
  std::set<Endpoint> listened_;
};

}  // namespace failsim::cli::guest
