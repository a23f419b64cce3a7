#include "node/stream/web_socket.h"

#include <deque>
#include <utility>
#include <vector>

#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/websocket/stream.hpp>

#include "node/api/http_stream.h"

namespace failsim::node {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
using boost::system::error_code;

constexpr std::size_t kLongestHeardBytes = 1024;
constexpr std::chrono::seconds kLongestSilence{120};  // a ping is sent after half of it

// Hides the types of Beast's handlers from the connection: TLS is compiled once, not for each.
struct Wire {
  using executor_type = HttpStream::executor_type;
  using Done = std::function<void(const error_code&, std::size_t)>;

  executor_type get_executor() { return connection->get_executor(); }

  template <typename Handler>
  static Done erased(Handler handler) {
    return [held = std::make_shared<Handler>(std::move(handler))](
               const error_code& error, std::size_t bytes) { (*held)(error, bytes); };
  }
  template <typename Buffers, typename Handler>
  void async_read_some(const Buffers& buffers, Handler&& handler) {
    const std::vector<asio::mutable_buffer> plain(asio::buffer_sequence_begin(buffers),
                                                  asio::buffer_sequence_end(buffers));
    connection->async_read_some(plain, erased(std::forward<Handler>(handler)));
  }
  template <typename Buffers, typename Handler>
  void async_write_some(const Buffers& buffers, Handler&& handler) {
    const std::vector<asio::const_buffer> plain(asio::buffer_sequence_begin(buffers),
                                                asio::buffer_sequence_end(buffers));
    connection->async_write_some(plain, erased(std::forward<Handler>(handler)));
  }

  std::shared_ptr<HttpStream> connection;
};

// Beast finds these two by their names.
void beast_close_socket(Wire& wire) {
  beast::close_socket(wire.connection->socket());
}

template <typename Handler>
void async_teardown(beast::role_type, Wire& wire, Handler&& handler) {
  beast_close_socket(wire);
  asio::post(wire.get_executor(),
             beast::bind_front_handler(std::forward<Handler>(handler), error_code()));
}

class WebSocket final : public Outlet, public std::enable_shared_from_this<WebSocket> {
 public:
  explicit WebSocket(std::shared_ptr<HttpStream> connection)
      : socket_(Wire{std::move(connection)}) {}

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
  bool is_open() const override { return socket_.next_layer().connection->socket().is_open(); }
  void close() override { beast_close_socket(socket_.next_layer()); }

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

  beast::websocket::stream<Wire, false> socket_;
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
