#include "node/http/client.h"

#include <memory>
#include <optional>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/http.hpp>
#include <poll.h>

#include "cluster/base/units.h"
#include "node/guard/handshake.h"
#include "node/http/virtual_time_headers.h"

namespace failsim::node {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;

constexpr std::uint64_t kMaximumAnswer = std::uint64_t{256} << 20;

// Connects, writes and reads, one after the other. Beast gives time limits to asynchronous
// operations only.
class Exchange : public std::enable_shared_from_this<Exchange> {
 public:
  // A stream that is open has had its handshake. It stays open only if `keeps_alive` is set.
  Exchange(beast::tcp_stream stream, const HttpCall& request, bool keeps_alive,
           std::function<void(HttpAnswer)> done)
      : stream_(std::move(stream)),
        is_connected_(stream_.socket().is_open()),
        secret_(request.secret),
        done_(std::move(done)) {
    message_.method_string(request.method);
    message_.target(request.target);
    message_.version(11);
    message_.set(http::field::host, request.address + ":" + std::to_string(request.port));
    message_.set(http::field::user_agent, request.user_agent);
    if (!request.origin.empty()) message_.set("Request-Origin", request.origin);
    message_.keep_alive(keeps_alive);
    if (!request.request_id.empty()) message_.set("Request-Id", request.request_id);
    if (!request.body.empty()) message_.set(http::field::content_type, "application/json");
    if (request.is_virtual) {
      message_.set(kTimeLimitHeader,
                   std::to_string(std::chrono::nanoseconds(request.timeout).count()));
    }
    message_.body() = request.body;
    message_.prepare_payload();
    parser_.body_limit(kMaximumAnswer);
    endpoint_ = {asio::ip::make_address(request.address), request.port};
    if (request.socket >= 0) stream_.socket().assign(endpoint_.protocol(), request.socket);
    request.is_in_lockstep ? stream_.expires_never() : stream_.expires_after(request.timeout);
  }

  void begin() {
    if (is_connected_) return met({});
    stream_.async_connect(endpoint_, std::bind_front(&Exchange::connected, shared_from_this()));
  }
  void close() { stream_.close(); }

  // Returns the stream after the exchange. It is closed unless it can take another request.
  beast::tcp_stream release() {
    if (answer_.transport != Transport::kAnswered || !parser_.keep_alive()) close();
    return std::move(stream_);
  }

 private:
  void connected(beast::error_code error) {
    if (error) return ended(error, Transport::kRefused);
    // The proof and the request follow each other: neither waits for the other to be acknowledged.
    beast::error_code ignored;  // then it is slower
    stream_.socket().set_option(asio::ip::tcp::no_delay(true), ignored);
    handshake_as_caller(stream_, endpoint_, secret_, Service::kInterface,
                        std::bind_front(&Exchange::met, shared_from_this()));
  }

  void met(beast::error_code error) {
    if (error == beast::error::timeout) return ended(error, Transport::kTimeout);
    // A stranger at that address, or nobody any more: it was told nothing.
    if (error) return ended(error, Transport::kRefused);
    http::async_write(stream_, message_, std::bind_front(&Exchange::written, shared_from_this()));
  }

  void written(beast::error_code error, std::size_t /*bytes*/) {
    if (error) return ended(error, Transport::kBroken);
    http::async_read(stream_, buffer_, parser_,
                     std::bind_front(&Exchange::read, shared_from_this()));
  }

  void read(beast::error_code error, std::size_t /*bytes*/) {
    if (error) return ended(error, Transport::kBroken);
    answer_.transport = Transport::kAnswered;
    answer_.status = parser_.get().result_int();
    answer_.body = std::move(parser_.get().body());
    answer_.content_type = parser_.get()[http::field::content_type];
    answer_.allow = parser_.get()[http::field::allow];
    if (const auto taken = parse_count(parser_.get()[kTimeTakenHeader], 0, INT64_MAX)) {
      answer_.virtual_time = std::chrono::nanoseconds(taken.value());
      if (answer_.status == 408) return ended(beast::error::timeout, Transport::kTimeout);
    }
    done_(std::move(answer_));
  }

  void ended(beast::error_code error, Transport otherwise) {
    answer_.transport = error == beast::error::timeout ? Transport::kTimeout : otherwise;
    answer_.detail = error.message();
    done_(std::move(answer_));
  }

  beast::tcp_stream stream_;
  const bool is_connected_;
  const Secret secret_;
  const std::function<void(HttpAnswer)> done_;
  asio::ip::tcp::endpoint endpoint_;
  http::request<http::string_body> message_;
  beast::flat_buffer buffer_;
  http::response_parser<http::string_body> parser_;
  HttpAnswer answer_;
};

// A server sends nothing between responses, so a readable socket has been closed by it.
bool is_idle_connection_to(asio::ip::tcp::socket& socket, const HttpCall& request) {
  beast::error_code error;
  const asio::ip::tcp::endpoint peer = socket.remote_endpoint(error);
  pollfd readable{socket.native_handle(), POLLIN, 0};
  return !error && peer.address() == asio::ip::make_address(request.address) &&
         peer.port() == request.port && ::poll(&readable, 1, 0) == 0;
}

}  // namespace

struct HttpConnection::Parts {
  asio::io_context context;
  std::optional<beast::tcp_stream> stream{context};
};

HttpConnection::HttpConnection() : parts_(std::make_unique<Parts>()) {}
HttpConnection::~HttpConnection() = default;

HttpAnswer HttpConnection::call(const HttpCall& request) {
  auto& [context, stream] = *parts_;
  if (!is_idle_connection_to(stream->socket(), request)) stream->close();
  HttpAnswer answer;
  const auto exchange = std::make_shared<Exchange>(
      std::move(*stream), request, true, [&answer](HttpAnswer got) { answer = std::move(got); });
  exchange->begin();
  context.restart();
  context.run();
  stream.emplace(exchange->release());
  return answer;
}

std::function<void()> begin_call(asio::io_context& context, const HttpCall& request,
                                 std::function<void(HttpAnswer)> done) {
  const auto begun =
      std::make_shared<Exchange>(beast::tcp_stream(context), request, false, std::move(done));
  begun->begin();
  return [weak = std::weak_ptr(begun)] {
    if (const auto under_way = weak.lock()) under_way->close();
  };
}

}  // namespace failsim::node
