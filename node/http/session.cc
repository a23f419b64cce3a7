#include "node/http/session.h"

#include <array>
#include <limits>
#include <string_view>
#include <utility>

#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/field.hpp>
#include <boost/beast/http/read.hpp>
#include <netinet/tcp.h>
#include <poll.h>

#include "node/guard/handshake.h"
#include "node/http/checks.h"
#include "node/http/error_json.h"
#include "node/http/virtual_time_headers.h"

namespace failsim::node {
namespace {

namespace http = boost::beast::http;
using boost::asio::ip::tcp;
using boost::system::error_code;

constexpr std::size_t kDrainBytes = 1024 * 1024;
constexpr std::chrono::milliseconds kDrainTime{1000};
constexpr std::string_view kHeadPrefix = "HEAD ";
// A client that is turned away has this long to send its method.
constexpr std::chrono::milliseconds kMethodTime{250};
// Every response begins with this, so it can be sent before the response is known.
constexpr std::string_view kProbe = "H";

HttpResponse refused(unsigned status, Code code, std::string message, std::string next) {
  return {status, error_body({code, std::move(message), std::move(next)})};
}

std::string_view view(boost::beast::string_view text) {
  return {text.data(), text.size()};
}

// A completion condition for async_write(), which by default offers the socket 64 KiB at a time.
std::size_t as_much_as_fits(const error_code& error, std::size_t /*written*/) {
  return error ? 0 : std::numeric_limits<std::size_t>::max();
}

// Returns the status line and the header fields. Beast's serializer for whole messages costs more
// to compile and to run, and a body of known length does not need it.
std::string response_header(const HttpResponse& answer, bool keep_alive) {
  http::response<http::empty_body> response(static_cast<http::status>(answer.status), 11);
  response.set(http::field::content_type, answer.content_type);
  response.set(http::field::cache_control, "no-store");
  response.set("X-Content-Type-Options", "nosniff");
  response.set("Content-Security-Policy", answer.policy);
  for (const std::string& challenge : answer.challenges) {
    response.insert(http::field::www_authenticate, challenge);
  }
  if (!answer.allow.empty()) response.set(http::field::allow, answer.allow);
  if (!answer.time_taken.empty()) response.set(kTimeTakenHeader, answer.time_taken);
  response.keep_alive(keep_alive);
  response.content_length(answer.body.text().size());
  const http::fields::writer writer(response, response.version(), response.result_int());
  return boost::beast::buffers_to_string(writer.get());
}

bool is_readable(tcp::socket& socket) {
  pollfd wanted{socket.native_handle(), POLLIN, 0};
  return ::poll(&wanted, 1, 0) != 0;
}

// Returns false if the kernel refuses.
bool enable_keepalive(tcp::socket& socket) {
  const auto set = [&socket](int level, int option, int value) {
    return ::setsockopt(socket.native_handle(), level, option, &value, sizeof value) == 0;
  };
  constexpr int kSeconds = 5;
  return set(IPPROTO_TCP, TCP_KEEPIDLE, kSeconds) && set(IPPROTO_TCP, TCP_KEEPINTVL, kSeconds) &&
         set(SOL_SOCKET, SO_KEEPALIVE, 1);
}

}  // namespace

HttpSession::HttpSession(tcp::socket socket, std::shared_ptr<HttpShared> shared)
    : stream_(std::move(socket), shared->config.tls),
      shared_(std::move(shared)),
      limits_(shared_->config.limits),
      timer_(stream_.get_executor()),
      buffer_(limits_.header_bytes + limits_.body_bytes + 4096) {
  ++shared_->connections;
  error_code ignored;  // a connection that is gone already shows itself when it is read
  stream_.socket().set_option(tcp::no_delay(true), ignored);
}

void HttpSession::turn_away() {
  if (stream_.is_encrypted()) return close();  // to say it would cost more than to serve it
  limit(kMethodTime);
  // After an error or a timeout, the method is unknown, and the response has its content.
  boost::asio::async_read(
      stream_, buffer_.prepare(kHeadPrefix.size()),
      [self = shared_from_this()](const error_code&, std::size_t size) {
        self->buffer_.commit(size);
        self->is_head_ = self->is_head_request();
        self->respond(refused(503, Code::kNotReady,
                              "This node has reached its limit of " +
                                  std::to_string(self->limits_.connections) + " connections.",
                              "Close some, or ask another node."),
                      false);
      });
}

// One of our own programs begins with a proof, and so does the answer; what HTTP begins with is a
// letter.
void HttpSession::start() {
  limit(limits_.request_time);
  if (stream_.is_encrypted()) return encrypt();
  tcp::socket& socket = stream_.socket();
  socket.async_wait(
      tcp::socket::wait_read, [self = shared_from_this(), &socket](const error_code& error) {
        if (error) return self->close();
        char first = 0;
        error_code nothing;  // the connection ended: whoever reads on sees it
        socket.receive(boost::asio::buffer(&first, 1), tcp::socket::message_peek, nothing);
        first == kOpeningMagic.front() ? self->meet() : self->read();
      });
}

void HttpSession::encrypt() {
  stream_.async_handshake([self = shared_from_this()](const error_code& error) {
    error ? self->close() : self->read();
  });
}

void HttpSession::meet() {
  handshake_as_callee(stream_.socket(), shared_->config.secret, Service::kInterface,
                      [self = shared_from_this()](const error_code& error) {
                        if (error) return self->close();
                        self->is_proven_ = true;
                        self->read();
                      });
}

void HttpSession::read() {
  parser_.emplace();
  parser_->header_limit(limits_.header_bytes);
  parser_->body_limit(limits_.body_bytes);
  is_too_late_ = false;
  limit(limits_.request_time);
  http::async_read_header(stream_, buffer_, *parser_,
                          [self = shared_from_this()](const error_code& error, std::size_t) {
                            self->header_read(error);
                          });
}

// A client that expects "100 Continue" sends the body only when it has heard it.
void HttpSession::header_read(error_code error) {
  is_head_ = is_head_request();
  const bool waits = !error && parser_->get().version() == 11 &&
                     boost::beast::iequals(parser_->get()[http::field::expect], "100-continue");
  if (error || !waits || parser_->is_done()) return read_body_or_fail(error);
  if (auto answer = refusal()) return respond(std::move(*answer), false);
  static constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
  boost::asio::async_write(stream_, boost::asio::buffer(kContinue),
                           [self = shared_from_this()](const error_code& failed, std::size_t) {
                             self->read_body_or_fail(failed);
                           });
}

// The request line stays in the buffer until the parser has accepted it.
bool HttpSession::is_head_request() const {
  if (parser_ && !parser_->get().method_string().empty())
    return parser_->get().method() == http::verb::head;
  return std::string_view(static_cast<const char*>(buffer_.data().data()), buffer_.size())
      .starts_with(kHeadPrefix);
}

void HttpSession::read_body_or_fail(error_code error) {
  if (error) {
    timer_.cancel();
    return request_failed(error);
  }
  http::async_read(stream_, buffer_, *parser_,
                   [self = shared_from_this()](const error_code& failed, std::size_t) {
                     self->timer_.cancel();
                     self->request_read(failed);
                   });
}

void HttpSession::request_read(error_code error) {
  if (error) return request_failed(error);
  if (auto answer = refusal()) return respond(std::move(*answer), parser_->get().keep_alive());
  serve();
}

// A request that never became whole. Its rest may be on the way: the connection cannot go on.
void HttpSession::request_failed(error_code error) {
  if (is_too_late_ && parser_->got_some()) {
    return respond(refused(408, Code::kTimeout, "The request was not sent in time.",
                           "Send the whole request at once."),
                   false);
  }
  if (error == http::error::body_limit) {
    return respond(refused(413, Code::kInvalidParameter,
                           "The body of the request is longer than " +
                               std::to_string(limits_.body_bytes) + " bytes.",
                           "Send a shorter one."),
                   false);
  }
  if (error == http::error::header_limit || error == http::error::buffer_overflow) {
    return respond(refused(431, Code::kInvalidParameter,
                           "The header of the request is longer than " +
                               std::to_string(limits_.header_bytes) + " bytes.",
                           "Send a shorter one."),
                   false);
  }
  const bool is_malformed =
      error.category() == http::make_error_code(http::error::bad_method).category() &&
      error != http::error::end_of_stream && error != http::error::partial_message;
  if (!is_malformed) return close();
  respond(refused(400, Code::kInvalidParameter,
                  "The request is not valid HTTP: " + error.message() + ".",
                  "Send a request of HTTP/1.1."),
          false);
}

std::optional<HttpResponse> HttpSession::refusal() const {
  const auto& request = parser_->get();
  if (request.count(http::field::host) > 1) {
    return refused(400, Code::kInvalidParameter, "The request has more than one header Host.",
                   "Send one.");
  }
  const std::string_view host = view(request[http::field::host]);
  if (!stream_.is_encrypted() && !shared_->config.accepts_any_host && !is_loopback_host(host)) {
    return refused(403, Code::kAccessDenied,
                   "The header Host names no loopback address, so the request was refused.",
                   "Use the address in endpoints.json, or localhost.");
  }
  const auto origin = request.find(http::field::origin);
  const std::string_view scheme = stream_.is_encrypted() ? "https" : "http";
  if (origin != request.end() && !is_own_origin(view(origin->value()), scheme, host)) {
    return refused(403, Code::kAccessDenied,
                   "The header Origin names another site, so the request was refused.",
                   "Send the request from a page at this address, or without a browser.");
  }
  const HttpServerConfig& config = shared_->config;
  const std::string_view authorization = view(request[http::field::authorization]);
  if (!is_proven_ && !is_bearer_of(config.token, authorization) &&
      !(config.admits && config.admits(view(request.target()), authorization))) {
    return refused(401, Code::kAccessDenied, "The request does not carry the cluster's token.",
                   "Send 'Authorization: Bearer' with the text of the file token in the "
                   "cluster's directory.");
  }
  return std::nullopt;
}

void HttpSession::serve() {
  auto message = parser_->release();
  HttpRequest request;
  request.method = is_head_ ? "GET" : std::string(view(message.method_string()));
  request.target = std::string(view(message.target()));
  request.request_id = std::string(view(message["Request-Id"]));
  request.body = std::move(message.body());
  request.authorization = std::string(view(message[http::field::authorization]));
  request.content_type = std::string(view(message[http::field::content_type]));
  request.identify = std::string(view(message["WSMANIDENTIFY"]));
  request.connection = of_handler_;
  request.is_proven = is_proven_;
  request.user_agent = std::string(view(message[http::field::user_agent]));
  request.origin = std::string(view(message["Request-Origin"]));
  request.time_limit = std::string(view(message[kTimeLimitHeader]));
  // RFC 6455, section 4.1. An offer of another protocol, such as h2c, is ignored.
  if (message.method() == http::verb::get && message.version() >= 11 &&
      http::token_list(message[http::field::upgrade]).exists("websocket")) {
    for (const auto& header : message) {
      request.upgrade.emplace(view(header.name_string()), view(header.value()));
    }
  }
  asker_ = std::make_shared<Asker>();
  request.asker = asker_;
  shared_->handler(
      request, [self = shared_from_this(), keep_alive = message.keep_alive()](HttpResponse answer) {
        self->respond(std::move(answer), keep_alive);
      });
  if (asker_ != nullptr) notice_end();
}

// A client that hangs up while its response is being made frees its connection and its wait. The
// end of its stream does not prove that, because it may have closed only its sending side (RFC
// 9112, section 9.6). Further bytes prove nothing either: they may be those that end TLS.
void HttpSession::notice_end() {
  stream_.socket().async_wait(
      tcp::socket::wait_read, [weak = weak_from_this(), asker = asker_](const error_code& error) {
        const auto self = weak.lock();
        if (error || self == nullptr || self->asker_ != asker) return;
        is_readable(self->stream_.socket()) ? self->send_probe() : self->notice_end();
      });
}

// Sends the first byte of the response ahead. A socket that is closed answers it with a reset.
void HttpSession::send_probe() {
  probe_ = Probe::kSending;
  limit(limits_.response_time);
  boost::asio::async_write(stream_, boost::asio::buffer(kProbe),
                           [self = shared_from_this()](const error_code& error, std::size_t) {
                             self->timer_.cancel();
                             self->probe_sent(error);
                           });
}

void HttpSession::probe_sent(error_code error) {
  probe_ = Probe::kSent;
  if (error) return close();
  if (auto postponed = std::exchange(postponed_, std::nullopt))
    return respond(std::move(postponed->first), postponed->second);
  if (std::exchange(awaits_reset_, true)) return;
  // A client that reads the probe and only then goes away sends nothing more by itself.
  if (!enable_keepalive(stream_.socket())) return close();
  stream_.socket().async_wait(tcp::socket::wait_error,
                              [weak = weak_from_this()](const error_code& canceled) {
                                const auto self = weak.lock();
                                if (!canceled && self && self->asker_ != nullptr) self->close();
                              });
}

void HttpSession::respond(HttpResponse answer, bool keep_alive) {
  asker_.reset();
  if (!stream_.socket().is_open()) return;
  if (probe_ == Probe::kSending) {
    postponed_.emplace(std::move(answer), keep_alive);
    return;
  }
  const std::size_t sent = std::exchange(probe_, Probe::kNone) == Probe::kSent ? kProbe.size() : 0;
  if (answer.take_over) {
    if (sent > 0) return close();  // A WebSocket needs both directions from its first byte.
    leave();
    return answer.take_over({shared_from_this(), &stream_});
  }
  if (!shared_->unsent.hold(answer.body)) {
    answer = refused(503, Code::kClusterBusy,
                     "The response buffers of this node are full, because clients have not read "
                     "their large responses.",
                     "Try again in a moment, or ask another node.");
    shared_->unsent.hold(answer.body);
  }
  if (answer.status == 401 && answer.challenges.empty()) answer.challenges = {"Bearer"};
  header_ = response_header(answer, keep_alive);
  body_ = std::move(answer.body);
  const std::array<boost::asio::const_buffer, 2> parts = {
      boost::asio::buffer(header_) + sent,
      boost::asio::buffer(body_.text(), is_head_ ? 0 : body_.text().size())};
  limit(limits_.response_time);
  boost::asio::async_write(
      stream_, parts, as_much_as_fits,
      [self = shared_from_this(), keep_alive](const error_code& error, std::size_t) {
        self->timer_.cancel();
        self->written(error, keep_alive);
      });
}

void HttpSession::written(error_code error, bool keep_alive) {
  shared_->unsent.release(body_);
  body_ = {};
  if (error) return close();
  keep_alive ? read() : hang_up();
}

// What takes longer is given up; the operation under way then ends with an error.
void HttpSession::limit(std::chrono::milliseconds time) {
  timer_.expires_after(time);
  timer_.async_wait([weak = weak_from_this()](const error_code& canceled) {
    const auto self = weak.lock();
    if (canceled || !self) return;
    // It was set anew while this call was already on its way.
    if (self->timer_.expiry() > std::chrono::steady_clock::now()) return;
    self->is_too_late_ = true;
    error_code ignored;  // nothing under way any more is just as well
    self->stream_.socket().cancel(ignored);
  });
}

// Closing while the client still sends would destroy the answer on its way: first the end of ours
// is announced, then what comes is read and thrown away, within limits.
void HttpSession::hang_up() {
  if (!stream_.is_encrypted()) return end_stream();
  limit(kDrainTime);
  stream_.async_shutdown([self = shared_from_this()](const error_code&) { self->end_stream(); });
}

void HttpSession::end_stream() {
  error_code error;
  stream_.socket().shutdown(tcp::socket::shutdown_send, error);
  if (error) return close();
  limit(kDrainTime);
  drain();
}

void HttpSession::drain() {
  buffer_.clear();
  stream_.socket().async_read_some(
      buffer_.prepare(4096),
      [self = shared_from_this()](const error_code& error, std::size_t size) {
        self->drained_ += size;
        if (error || self->drained_ > kDrainBytes) return self->close();
        self->drain();
      });
}

void HttpSession::close() {
  timer_.cancel();
  error_code ignored;  // the connection is over, whatever closing it says
  stream_.socket().close(ignored);
  leave();
}

void HttpSession::leave() {
  if (asker_ != nullptr) {
    asker_->is_gone = true;
    asker_->departure.request_stop();
  }
  if (!std::exchange(has_left_, true)) --shared_->connections;
}

}  // namespace failsim::node
