// Copies TCP streams between sockets of this machine and sockets in a VM, while the VM runs.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include <boost/asio/ip/tcp.hpp>

#include "tools/guest/network/flow.h"
#include "tools/guest/network/packet.h"

namespace failsim::cli::guest {

// A further connection is reset.
inline constexpr std::size_t kMostRelays = 4096;

using Socket = boost::asio::ip::tcp::socket;

template <typename Protocol>
auto endpoint_for(Endpoint endpoint) {
  return typename Protocol::endpoint(boost::asio::ip::address_v4(endpoint.address), endpoint.port);
}

// Makes a TCP socket of this machine drop all segments without an answer, or ends that.
void set_silent(int socket, bool is_silent);
void reset_connection(Socket& socket);

class Relays {
 public:
  Relays() = default;
  // Resets each connection that the VM has not closed.
  ~Relays();
  Relays(const Relays&) = delete;
  Relays& operator=(const Relays&) = delete;

  // `inside` is connected already, or is to be connected to `server`.
  void add(Socket outside, Socket inside, std::optional<Endpoint> server = std::nullopt);
  Flow flow() const { return flow_; }
  void set_flow(Flow flow);
  // Calls the function now, or when the flow is open again.
  template <typename Function>
  void when_open(Function function) {
    if (flow_ == Flow::kOpen) return function();
    parked_.emplace_back(std::move(function));
  }
  // Returns the number of connections whose stream from the VM has not ended.
  std::size_t sending() const;

 private:
  struct Relay;

  void pump(const std::shared_ptr<Relay>& relay, std::size_t from);
  void end(const std::shared_ptr<Relay>& relay, std::size_t from, bool is_orderly);

  Flow flow_ = Flow::kSilent;
  std::set<std::shared_ptr<Relay>> relays_;
  std::vector<std::function<void()>> parked_;
};

}  // namespace failsim::cli::guest
