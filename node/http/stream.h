// HttpStream is the byte stream under an HTTP or WebSocket connection: a TCP socket on the
// loopback, or TLS over a TCP socket for other machines. Beast uses it as an AsyncStream.
//
// Its templates only erase the types of buffers and handlers. The socket and TLS operations are
// therefore compiled once, in stream.cc, and not again for every operation of Beast. Handlers
// run on the socket's executor, and the stream must outlive them.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>

namespace boost::asio::ssl {
class context;
}

namespace failsim::node {

class HttpStream {
 public:
  using Socket = boost::asio::ip::tcp::socket;
  using executor_type = Socket::executor_type;
  using Done = std::function<void(const boost::system::error_code&)>;

  // `tls` is null on the loopback.
  HttpStream(Socket socket, const std::shared_ptr<boost::asio::ssl::context>& tls);
  ~HttpStream();

  executor_type get_executor() { return socket_.get_executor(); }
  Socket& socket() { return socket_; }
  bool is_encrypted() const { return tls_ != nullptr; }

  // These two require is_encrypted().
  void async_handshake(Done done);
  void async_shutdown(Done done);

  template <typename Buffers, typename Handler>
  void async_read_some(const Buffers& buffers, Handler&& handler) {
    read_some(
        {boost::asio::buffer_sequence_begin(buffers), boost::asio::buffer_sequence_end(buffers)},
        erased(std::forward<Handler>(handler)));
  }
  template <typename Buffers, typename Handler>
  void async_write_some(const Buffers& buffers, Handler&& handler) {
    write_some(
        {boost::asio::buffer_sequence_begin(buffers), boost::asio::buffer_sequence_end(buffers)},
        erased(std::forward<Handler>(handler)));
  }

 private:
  struct Tls;
  using Transferred = std::function<void(const boost::system::error_code&, std::size_t)>;

  // Beast's handlers cannot be copied, which std::function requires.
  template <typename Handler>
  static Transferred erased(Handler handler) {
    return
        [held = std::make_shared<Handler>(std::move(handler))](
            const boost::system::error_code& error, std::size_t bytes) { (*held)(error, bytes); };
  }

  void read_some(const std::vector<boost::asio::mutable_buffer>& buffers, Transferred done);
  void write_some(const std::vector<boost::asio::const_buffer>& buffers, Transferred done);

  Socket socket_;
  std::unique_ptr<Tls> tls_;
};

}  // namespace failsim::node
