// Runs the authentication handshake of proof.h over an Asio connection.
//
// The completion handler gets permission_denied if the peer does not know the cluster secret. The
// stream must outlive the handshake; the handler may own it. The caller enforces timeouts.
#pragma once

#include <array>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <boost/system/errc.hpp>
#include <boost/system/error_code.hpp>

#include "node/guard/proof.h"

namespace failsim::node {

using HandshakeHandler = std::function<void(const boost::system::error_code&)>;

// "127.64.0.1:6600".
inline std::string text_of(const boost::asio::ip::tcp::endpoint& endpoint) {
  return endpoint.address().to_string() + ":" + std::to_string(endpoint.port());
}

// Runs the server side, on an accepted socket.
void handshake_as_callee(boost::asio::ip::tcp::socket& socket, const Secret& secret,
                         Service service, HandshakeHandler done);

// Runs the client side, on a stream that has just connected to `to`.
template <typename Stream>
void handshake_as_caller(Stream& stream, const boost::asio::ip::tcp::endpoint& to,
                         const Secret& secret, Service service, HandshakeHandler done) {
  struct Handshake {
    Caller caller;
    HandshakeHandler done;
    std::array<char, kReplyBytes> reply = {};
    std::string proof = {};
  };
  using boost::system::error_code;
  const auto handshake =
      std::make_shared<Handshake>(Handshake{Caller(secret, service, text_of(to)), std::move(done)});
  const auto prove = [&stream, handshake](const error_code& error, std::size_t bytes) {
    if (error) return handshake->done(error);
    const auto proof = handshake->caller.answer({handshake->reply.data(), bytes});
    if (!proof) return handshake->done(make_error_code(boost::system::errc::permission_denied));
    handshake->proof = *proof;
    boost::asio::async_write(
        stream, boost::asio::buffer(handshake->proof),
        [handshake](const error_code& failed, std::size_t) { handshake->done(failed); });
  };
  boost::asio::async_write(stream, boost::asio::buffer(handshake->caller.opening()),
                           [&stream, handshake, prove](const error_code& error, std::size_t) {
                             if (error) return handshake->done(error);
                             boost::asio::async_read(stream, boost::asio::buffer(handshake->reply),
                                                     prove);
                           });
}

}  // namespace failsim::node
