#include "tools/backend/client/http.h"

#include <cstdlib>
#include <memory>

#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/http.hpp>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/api/interception.h"
#include "node/api/request_origin.h"
#include "node/guard/handshake.h"
#include "node/http/virtual_time_headers.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;

constexpr std::uint64_t kMaximumAnswer = std::uint64_t{256} << 20;
constexpr const char* kPlainUserAgent = "failsim/" FAILSIM_VERSION;

std::string& user_agent() {
  static std::string name = kPlainUserAgent;
  return name;
}

// Connects, writes and reads, one after the other. Beast gives time limits to asynchronous
// operations only.
class Exchange : public std::enable_shared_from_this<Exchange> {
 public:
  Exchange(asio::io_context& context, const HttpRequest& request, const std::string& agent,
           std::function<void(HttpAnswer)> done)
      : stream_(context), secret_(request.secret), done_(std::move(done)) {
    message_.method_string(request.method);
    message_.target(request.target);
    message_.version(11);
    message_.set(http::field::host, request.address + ":" + std::to_string(request.port));
    message_.set(http::field::user_agent, agent);
    if (!request_origin().empty() && request_origin().size() <= node::kLongestOrigin)
      message_.set("Request-Origin", as_one_line(request_origin()));
    message_.keep_alive(false);
    if (!request.request_id.empty()) message_.set("Request-Id", request.request_id);
    if (!request.body.empty()) message_.set(http::field::content_type, "application/json");
    if (request.is_virtual) {
      message_.set(node::kTimeLimitHeader,
                   std::to_string(std::chrono::nanoseconds(request.timeout).count()));
    }
    message_.body() = request.body;
    message_.prepare_payload();
    parser_.body_limit(kMaximumAnswer);
    endpoint_ = {asio::ip::make_address(request.address), request.port};
    if (!request.is_in_lockstep) stream_.expires_after(request.timeout);
  }

  void begin() {
    stream_.async_connect(endpoint_, std::bind_front(&Exchange::connected, shared_from_this()));
  }
  void close() { stream_.close(); }

 private:
  void connected(beast::error_code error) {
    if (error) return ended(error, Transport::kRefused);
    // The proof and the request follow each other: neither waits for the other to be acknowledged.
    beast::error_code ignored;  // then it is slower
    stream_.socket().set_option(asio::ip::tcp::no_delay(true), ignored);
    node::handshake_as_caller(stream_, endpoint_, secret_, node::Service::kInterface,
                              std::bind_front(&Exchange::met, shared_from_this()));
  }

  void met(beast::error_code error) {
    if (error == boost::system::errc::protocol_not_supported) {
      fail(Code::kInvalidState,
           "The cluster runs with an older failsim, which this failsim cannot connect to.",
           "Stop it with: failsim down; then start it again with: failsim up");
    }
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
    if (const auto taken = parse_count(parser_.get()[node::kTimeTakenHeader], 0, INT64_MAX)) {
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
  const node::Secret secret_;
  const std::function<void(HttpAnswer)> done_;
  asio::ip::tcp::endpoint endpoint_;
  http::request<http::string_body> message_;
  beast::flat_buffer buffer_;
  http::response_parser<http::string_body> parser_;
  HttpAnswer answer_;
};

}  // namespace

void add_command_to_user_agent(const std::string& command) {
  user_agent() += " (" + command + "; " + std::to_string(::getpid()) + ")";
}

const std::string& own_user_agent() {
  return user_agent();
}

void set_user_agent(const std::string& name) {
  user_agent() = name;
}

std::string& request_origin() {
  thread_local std::string origin = [] {
    const char* const inherited = std::getenv(node::kOriginVariable);
    return inherited == nullptr ? "" : inherited;
  }();
  return origin;
}

bool is_sweep_process() {
  return user_agent() == node::kSweepUserAgent;
}

HttpAnswer exchange(const HttpRequest& request) {
  asio::io_context context;
  HttpAnswer answer;
  const auto keep = [&answer](HttpAnswer received) { answer = std::move(received); };
  std::make_shared<Exchange>(context, request, user_agent(), keep)->begin();
  context.run();
  return answer;
}

// The control endpoint passes requests on with this function. Its process may be a fork of a sweep,
// whose User-Agent would exempt them from interception.
std::function<void()> begin_exchange(asio::io_context& context, const HttpRequest& request,
                                     std::function<void(HttpAnswer)> done) {
  const auto begun = std::make_shared<Exchange>(context, request, kPlainUserAgent, std::move(done));
  begun->begin();
  return [weak = std::weak_ptr(begun)] {
    if (const auto under_way = weak.lock()) under_way->close();
  };
}

std::string percent_encoded(const std::string& text) {
  static const char kDigits[] = "0123456789ABCDEF";
  std::string encoded;
  for (const char c : text) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                       c == '-' || c == '.' || c == '_' || c == '~';
    if (plain) {
      encoded += c;
      continue;
    }
    const auto byte = static_cast<unsigned char>(c);
    encoded += '%';
    encoded += kDigits[byte >> 4];
    encoded += kDigits[byte & 15];
  }
  return encoded;
}

}  // namespace failsim::cli
