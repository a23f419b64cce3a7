#include "node/http/web_socket.h"

#include <deque>
#include <utility>

#include <boost/beast/core/bind_handler.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/websocket/stream.hpp>

#include "node/http/stream.h"

namespace failsim::node {

namespace asio = boost::asio;
namespace beast = boost::beast;
using boost::system::error_code;

// Beast finds these two functions by argument-dependent lookup.
void beast_close_socket(HttpStream& stream) {
  beast::close_socket(stream.socket());
}

template <typename Handler>
void async_teardown(beast::role_type, HttpStream& stream, Handler&& handler) {
  beast_close_socket(stream);
  asio::post(stream.get_executor(),
             beast::bind_front_handler(std::forward<Handler>(handler), error_code()));
}

namespace {

constexpr std::size_t kLongestHeardBytes = 1024;
constexpr std::chrono::seconds kLongestSilence{120};  // a ping is sent after half of it

class WebSocket final : public Outlet, public std::enable_shared_from_this<WebSocket> {
 public:
  explicit WebSocket(std::shared_ptr<HttpStream> connection)
      : connection_(std::move(connection)), socket_(*connection_) {}

  void accept(const std::map<std::string, std::string>& headers) {
    beast::http::request<beast::http::empty_body> request(beast::http::verb::get, "/", 11);
    for (const auto& [name, value] : headers) request.set(name, value);
    socket_.set_option(
        beast::websocket::stream_base::timeout{HttpLimits().request_time, kLongestSilence, true});
    socket_.read_message_max(kLongestHeardBytes);
    socket_.auto_fragment(false);
    socket_.async_accept(request, [self = shared_from_this()](const error_code& error) {
      if (error) return self->close();
      self->read();
      self->write();
    });
  }

  void send(const Body& message) override {
    unsent_.push_back(message);
    unsent_bytes_ += message.text().size();
    if (!is_writing_) write();
  }
  std::size_t unsent_bytes() const override { return unsent_bytes_; }
  bool is_open() const override { return connection_->socket().is_open(); }
  void close() override { beast_close_socket(*connection_); }

 private:
  void read() {
    heard_.clear();
    socket_.async_read(heard_, [self = shared_from_this()](const error_code& error, std::size_t) {
      error ? self->close() : self->read();
    });
  }

  void write() {
    is_writing_ = !unsent_.empty();
    if (!is_writing_) return;
    socket_.async_write(asio::buffer(unsent_.front().text()),
                        [self = shared_from_this()](const error_code& error, std::size_t bytes) {
                          if (error) return self->close();
                          self->unsent_bytes_ -= bytes;
                          self->unsent_.pop_front();
                          self->write();
                        });
  }

  const std::shared_ptr<HttpStream> connection_;
  beast::websocket::stream<HttpStream&, false> socket_;
  beast::flat_buffer heard_;
  std::deque<Body> unsent_;
  std::size_t unsent_bytes_ = 0;
  bool is_writing_ = true;  // first of all the handshake
};

}  // namespace

std::shared_ptr<Outlet> accept_web_socket(std::shared_ptr<HttpStream> connection,
                                          const std::map<std::string, std::string>& headers) {
  auto socket = std::make_shared<WebSocket>(std::move(connection));
  socket->accept(headers);
  return socket;
}

}  // namespace failsim::node
