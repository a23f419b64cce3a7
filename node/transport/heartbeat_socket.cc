#include "node/transport/heartbeat_socket.h"

#include <array>
#include <chrono>
#include <map>
#include <string>
#include <utility>

#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/steady_timer.hpp>
#include <sys/socket.h>

#include "cluster/wire/frame.h"
#include "node/base/boottime.h"
#include "node/guard/proof.h"
#include "storage/posix_file.h"

namespace failsim::node {
namespace {

using boost::asio::ip::udp;
using boost::system::error_code;

// Read before the loop has its turn again; and room for them, if the kernel allows so much.
constexpr int kBeatsAtOnce = 512;
constexpr int kReceiveBufferBytes = 1024 * kBeatsAtOnce;

// The loop would wake for each datagram of a socket that it knows, whether or not anybody waits for
// one. So it is given the descriptor only for as long as the socket does not rest.
class Socket final : public HeartbeatSocket {
 public:
  Socket(boost::asio::io_context& io, Admission& admission, Receive receive, Rest rest)
      : watched_(io),
        rested_(io),
        admission_(admission),
        receive_(std::move(receive)),
        rest_(std::move(rest)) {}
  ~Socket() override { stop_watching(); }

  std::optional<Error> bind(NodeId self, const pb::Bootstrap& bootstrap, std::uint16_t port) {
    for (const auto& node : bootstrap.nodes()) {
      error_code failure;
      const auto address = boost::asio::ip::make_address(node.address(), failure);
      const udp::endpoint endpoint(address, port);
      if (!failure && node.id() == self) {
        udp::socket own(watched_.get_executor());
        own.open(endpoint.protocol(), failure);
        if (!failure)
          own.set_option(udp::socket::receive_buffer_size(kReceiveBufferBytes), failure);
        if (!failure) own.bind(endpoint, failure);
        if (!failure) socket_ = FileDescriptor(own.release());
      }
      if (failure) {
        return Error{Code::kInvalidParameter,
                     "The heartbeat address " + node.address() + ":" + std::to_string(port) +
                         " (UDP) of " + node_name(node.id()) +
                         " cannot be used: " + failure.message() + ".",
                     "Stop the process that uses it, or choose another subnet for the cluster."};
      }
      peers_[node.id()] = endpoint;
    }
    watch();
    return std::nullopt;
  }

  void send(const pb::PeerMessage& heartbeat) override {
    send_frame(heartbeat.to(), encode_frame(heartbeat.SerializeAsString()));
  }

  void send_frame(NodeId peer, const std::string& frame) override {
    const auto to = peers_.find(peer);
    if (to == peers_.end()) return;
    const std::string datagram = sealed(admission_.secret(), frame, true_boottime_now());
    const udp::endpoint& there = to->second;
    // Loss is what datagrams do; a beat that did not leave is one more lost beat.
    if (::sendto(socket_.get(), datagram.data(), datagram.size(), MSG_DONTWAIT, there.data(),
                 static_cast<socklen_t>(there.size())) >= 0) {
      ++admission_.counters().heartbeats_sent;
    }
  }

  void close() override {
    stop_watching();
    rested_.cancel();
    socket_ = FileDescriptor();
  }

 private:
  void watch() {
    if (!watched_.is_open()) watched_.assign(socket_.get());
    watched_.async_wait(boost::asio::posix::stream_descriptor::wait_read,
                        [this](const error_code& canceled) {
                          if (!canceled) read();
                        });
  }

  void stop_watching() {
    if (watched_.is_open()) watched_.release();
  }

  void read() {
    int taken = 0;
    while (taken < kBeatsAtOnce && read_one()) ++taken;
    if (socket_.get() < 0) return;  // it was closed meanwhile
    const Duration rest = rest_ && taken > 0 && taken < kBeatsAtOnce ? rest_() : 0;
    if (rest == 0) return watch();
    stop_watching();
    rested_.expires_after(std::chrono::nanoseconds(rest));
    rested_.async_wait([this](const error_code& canceled) {
      if (!canceled) read();
    });
  }

  // False if there is none. The socket stays good, whatever the error.
  bool read_one() {
    const ssize_t size = ::recv(socket_.get(), buffer_.data(), buffer_.size(), MSG_DONTWAIT);
    if (size < 0) return false;
    const std::string_view datagram(buffer_.data(), static_cast<std::size_t>(size));
    if (auto message = admission_.admit_datagram(datagram, true_boottime_now())) {
      receive_(std::move(*message));
    }
    return true;
  }

  FileDescriptor socket_;
  boost::asio::posix::stream_descriptor watched_;  // socket_, unless it rests
  boost::asio::steady_timer rested_;
  Admission& admission_;
  Receive receive_;
  Rest rest_;
  std::map<NodeId, udp::endpoint> peers_;
  std::array<char, 2048> buffer_;
};

}  // namespace

Result<std::unique_ptr<HeartbeatSocket>> HeartbeatSocket::open(
    boost::asio::io_context& io, NodeId self, const pb::Bootstrap& bootstrap, std::uint16_t port,
    Admission& admission, Receive receive, Rest rest) {
  auto socket = std::make_unique<Socket>(io, admission, std::move(receive), std::move(rest));
  if (auto error = socket->bind(self, bootstrap, port)) return *error;
  return std::unique_ptr<HeartbeatSocket>(std::move(socket));
}

}  // namespace failsim::node
