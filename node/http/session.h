// One HTTP connection. Part of the HTTP server; not for others.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include "node/http/server.h"
#include "node/http/stream.h"
#include "node/http/unsent_answers.h"

namespace failsim::node {

// What the connections of a server share; it lives as long as the last of them.
struct HttpShared {
  HttpServerConfig config;
  HttpHandler handler;
  UnsentAnswers unsent;
  std::size_t connections = 0;
};

class HttpSession : public std::enable_shared_from_this<HttpSession> {
 public:
  // Has a place among the connections until it is closed.
  HttpSession(boost::asio::ip::tcp::socket socket, std::shared_ptr<HttpShared> shared);
  ~HttpSession() { leave(); }

  void start();
  // Answers that there are too many connections.
  void turn_away();

 private:
  using Parser = boost::beast::http::request_parser<boost::beast::http::string_body>;
  // The probe is the first byte of a response. It is sent ahead to see whether the client is gone.
  enum class Probe { kNone, kSending, kSent };

  void encrypt();
  void meet();
  void read();
  void header_read(boost::system::error_code error);
  bool is_head_request() const;
  void read_body_or_fail(boost::system::error_code error);
  void request_read(boost::system::error_code error);
  void request_failed(boost::system::error_code error);
  void serve();
  void notice_end();
  void send_probe();
  void probe_sent(boost::system::error_code error);
  std::optional<HttpResponse> refusal() const;
  void respond(HttpResponse answer, bool keep_alive);
  void written(boost::system::error_code error, bool keep_alive);
  void limit(std::chrono::milliseconds time);
  void hang_up();
  void end_stream();
  void drain();
  void close();
  void leave();

  HttpStream stream_;
  const std::shared_ptr<HttpShared> shared_;
  const HttpLimits& limits_;
  bool has_left_ = false;
  bool is_proven_ = false;  // it knows the secret of the cluster
  boost::asio::steady_timer timer_;
  boost::beast::flat_buffer buffer_;
  std::optional<Parser> parser_;
  const std::shared_ptr<std::any> of_handler_ = std::make_shared<std::any>();
  std::shared_ptr<Asker> asker_;  // set while the handler has the request
  Probe probe_ = Probe::kNone;
  bool awaits_reset_ = false;
  // This response, with its keep-alive flag, waits until the probe has been written.
  std::optional<std::pair<HttpResponse, bool>> postponed_;
  // The response's header and body are kept here until they have been written.
  std::string header_;
  Body body_;
  bool is_head_ = false;  // the answer has no body
  bool is_too_late_ = false;
  std::size_t drained_ = 0;
};

}  // namespace failsim::node
