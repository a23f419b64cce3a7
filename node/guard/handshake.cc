#include "node/guard/handshake.h"

namespace failsim::node {
namespace {

using boost::asio::ip::tcp;
using boost::system::error_code;

struct Handshake {
  tcp::socket& socket;
  Callee callee;
  HandshakeHandler done;
  std::array<char, kOpeningBytes> opening = {};
  std::string reply = {};
  std::array<char, kProofBytes> proof = {};
};

void refuse(const Handshake& handshake) {
  handshake.done(make_error_code(boost::system::errc::permission_denied));
}

void read_proof(const std::shared_ptr<Handshake>& handshake) {
  boost::asio::async_read(
      handshake->socket, boost::asio::buffer(handshake->proof),
      [handshake](const error_code& error, std::size_t bytes) {
        if (error) return handshake->done(error);
        const bool is_ours = handshake->callee.is_proven({handshake->proof.data(), bytes});
        is_ours ? handshake->done({}) : refuse(*handshake);
      });
}

}  // namespace

void handshake_as_callee(tcp::socket& socket, const Secret& secret, Service service,
                         HandshakeHandler done) {
  error_code gone;
  const tcp::endpoint here = socket.local_endpoint(gone);
  if (gone) return done(gone);
  const auto handshake = std::make_shared<Handshake>(
      Handshake{socket, Callee(secret, service, text_of(here)), std::move(done)});
  boost::asio::async_read(
      socket, boost::asio::buffer(handshake->opening),
      [handshake](const error_code& error, std::size_t bytes) {
        if (error) return handshake->done(error);
        const auto reply = handshake->callee.reply({handshake->opening.data(), bytes});
        if (!reply) return refuse(*handshake);
        handshake->reply = *reply;
        boost::asio::async_write(handshake->socket, boost::asio::buffer(handshake->reply),
                                 [handshake](const error_code& failed, std::size_t) {
                                   failed ? handshake->done(failed) : read_proof(handshake);
                                 });
      });
}

}  // namespace failsim::node
