#include "tools/guest/network/relays.h"

#include <algorithm>

#include <boost/asio/write.hpp>

namespace failsim::cli::guest {
namespace {

using boost::system::error_code;

constexpr std::size_t kOutside = 0;
constexpr std::size_t kInside = 1;
constexpr std::size_t kBufferBytes = std::size_t{128} * 1024;

}  // namespace

// The index of each array is the side that sends. A buffer uses memory only as far as it is filled.
struct Relays::Relay {
  Socket sockets[2];
  std::unique_ptr<char[]> buffers{new char[2 * kBufferBytes]};
  bool has_ended[2] = {};
  bool is_broken = false;  // A write has failed.

  bool is_open() const { return sockets[kOutside].is_open(); }
};

// No packet has the highest time to live after it has been sent with the default.
void set_silent(int socket, bool is_silent) {
  const int least = is_silent ? 255 : 0;
  ::setsockopt(socket, IPPROTO_IP, IP_MINTTL, &least, sizeof least);
}

void reset_connection(Socket& socket) {
  error_code is_closed;
  socket.set_option(Socket::linger(true, 0), is_closed);
  socket.close(is_closed);
}

Relays::~Relays() {
  for (const std::shared_ptr<Relay>& relay : relays_) {
    set_silent(relay->sockets[kOutside].native_handle(), false);
    if (!relay->has_ended[kInside]) reset_connection(relay->sockets[kOutside]);
    for (error_code is_closed; Socket & socket : relay->sockets) socket.close(is_closed);
  }
}

void Relays::add(Socket outside, Socket inside, std::optional<Endpoint> server) {
  const std::shared_ptr<Relay> relay(new Relay{{std::move(outside), std::move(inside)}});
  relays_.insert(relay);
  if (relays_.size() > kMostRelays) return end(relay, kOutside, false);
  set_silent(relay->sockets[kOutside].native_handle(), flow_ == Flow::kSilent);
  const auto begin = [this, relay](const error_code& refused) {
    if (!relay->is_open()) return;
    if (refused) return when_open([=, this] { end(relay, kInside, false); });
    for (const std::size_t side : {kOutside, kInside}) {
      error_code is_reset;  // The first read finds that out.
      relay->sockets[side].set_option(boost::asio::ip::tcp::no_delay(true), is_reset);
      pump(relay, side);
    }
  };
  if (!server) return begin({});
  relay->sockets[kInside].async_connect(endpoint_for<boost::asio::ip::tcp>(*server), begin);
}

// A handler can outlive this object, but then finds its sockets closed.
void Relays::pump(const std::shared_ptr<Relay>& relay, std::size_t from) {
  char* const data = relay->buffers.get() + from * kBufferBytes;
  const auto written = [this, relay, from](const error_code& error, std::size_t /*size*/) {
    if (!relay->is_open()) return;
    if (!error) return pump(relay, from);
    // What the other side has sent before its reset is still to be read.
    relay->is_broken = true;
    if (relay->has_ended[1 - from]) when_open([=, this] { end(relay, from, false); });
  };
  const auto read = [this, relay, from, data, written](const error_code& error, std::size_t size) {
    if (!relay->is_open()) return;
    when_open([=, this] {
      if (error) return end(relay, from, error == boost::asio::error::eof && !relay->is_broken);
      boost::asio::async_write(relay->sockets[1 - from], boost::asio::buffer(data, size), written);
    });
  };
  relay->sockets[from].async_read_some(boost::asio::buffer(data, kBufferBytes), read);
}

void Relays::end(const std::shared_ptr<Relay>& relay, std::size_t from, bool is_orderly) {
  error_code is_reset;  // The read in the other direction finds that out.
  relay->has_ended[from] = true;
  if (is_orderly) relay->sockets[1 - from].shutdown(Socket::shutdown_send, is_reset);
  if (is_orderly && !relay->has_ended[1 - from]) return;
  for (Socket& socket : relay->sockets)
    is_orderly ? void(socket.close(is_reset)) : reset_connection(socket);
  relays_.erase(relay);
}

void Relays::set_flow(Flow flow) {
  const bool is_silent = flow == Flow::kSilent;
  if ((std::exchange(flow_, flow) == Flow::kSilent) != is_silent) {
    for (const auto& relay : relays_)
      set_silent(relay->sockets[kOutside].native_handle(), is_silent);
  }
  if (flow != Flow::kOpen) return;
  for (const std::function<void()>& function : std::exchange(parked_, {})) function();
}

std::size_t Relays::sending() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(relays_, [](const auto& relay) { return !relay->has_ended[kInside]; }));
}

}  // namespace failsim::cli::guest
