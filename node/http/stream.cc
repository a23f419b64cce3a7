#include "node/http/stream.h"

#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>

namespace failsim::node {

struct HttpStream::Tls : boost::asio::ssl::stream<Socket&> {
  using stream::stream;
};

HttpStream::HttpStream(Socket socket, const std::shared_ptr<boost::asio::ssl::context>& tls)
    : socket_(std::move(socket)),
      tls_(tls == nullptr ? nullptr : std::make_unique<Tls>(socket_, *tls)) {}

HttpStream::~HttpStream() = default;

void HttpStream::async_handshake(Done done) {
  tls_->async_handshake(Tls::server, std::move(done));
}

void HttpStream::async_shutdown(Done done) {
  tls_->async_shutdown(std::move(done));
}

void HttpStream::read_some(const std::vector<boost::asio::mutable_buffer>& buffers,
                           Transferred done) {
  if (tls_ != nullptr) return tls_->async_read_some(buffers, std::move(done));
  socket_.async_read_some(buffers, std::move(done));
}

void HttpStream::write_some(const std::vector<boost::asio::const_buffer>& buffers,
                            Transferred done) {
  if (tls_ != nullptr) return tls_->async_write_some(buffers, std::move(done));
  socket_.async_write_some(buffers, std::move(done));
}

}  // namespace failsim::node
