// HTTP/1.1 on one address: connections, limits and who may ask. What is asked is a matter of the
// handler. Beyond the loopback it is encrypted.
//
// One connection answers its requests one after another, in order, also when they are pipelined.
// Requests that break a limit or may not ask never reach the handler; they are answered with the
// JSON error of the interface, and the connection is closed when its place in the stream is lost.
#pragma once

#include <any>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/base/error.h"
#include "node/guard/secret.h"
#include "node/http/limits.h"

namespace boost::asio {
class io_context;
namespace ssl {
class context;
}
}  // namespace boost::asio

namespace failsim::node {

class HttpServer;
class HttpStream;

// Who asked; gone when nobody waits for the answer any more.
struct Asker {
  bool is_gone = false;
  std::stop_source departure;  // It tells other threads and callbacks the same.
};

// What the cluster has made of a change, which a response with status 200 need not show.
struct HttpOutcome {
  std::uint64_t task = 0;
  std::optional<Error> refusal;
};

struct HttpRequest {
  std::string method;      // as sent, for example "POST"; GET where HEAD was sent
  std::string target;      // path and query, as sent
  std::string request_id;  // the header Request-Id; empty if missing
  std::string body;
  std::shared_ptr<const Asker> asker = nullptr;     // null: he waits
  std::map<std::string, std::string> upgrade = {};  // all headers, if it asks for a WebSocket
  // For a handler that lets clients in by itself: three headers, and a place for what it keeps as
  // long as the connection lasts.
  std::string authorization = {};
  std::string content_type = {};
  std::string identify = {};  // WSMANIDENTIFY
  std::shared_ptr<std::any> connection = nullptr;
  std::string user_agent = {};
  std::string origin = {};  // This is the header Request-Origin (node/api/request_origin.h).
  std::string time_limit = {};  // the header kTimeLimitHeader
  bool is_proven = false;  // The client knows the cluster secret, as failsim's own programs do.
  std::shared_ptr<HttpOutcome> outcome = nullptr;  // If it is set, the handler fills it in.
};

// The text of an answer, which all who get the same one share.
class Body {
 public:
  Body() : Body(std::string()) {}
  Body(std::string text) : text_(std::make_shared<const std::string>(std::move(text))) {}
  Body(const char* text) : Body(std::string(text)) {}

  const std::string& text() const { return *text_; }
  operator const std::string&() const { return *text_; }

 private:
  std::shared_ptr<const std::string> text_;
};

struct HttpResponse {
  unsigned status = 200;
  Body body;
  std::string content_type = "application/json";
  std::string allow = {};  // of a 405: the methods that the path has
  // What a browser may do with it: unless it is the page, neither run it nor show it in another.
  std::string_view policy = "default-src 'none'; frame-ancestors 'none'";
  // If set, it gets the connection, and nothing is answered.
  std::function<void(std::shared_ptr<HttpStream>)> take_over = nullptr;
  std::vector<std::string> challenges = {};  // WWW-Authenticate; of a 401 without any: Bearer
  std::string time_taken = {};               // the header kTimeTakenHeader
};

// Closes the connection without a response, as a computer does that has failed.
inline HttpResponse no_response() {
  HttpResponse response;
  response.take_over = [](const std::shared_ptr<HttpStream>&) {};
  return response;
}

// To be called exactly once, on the thread of the loop, at once or later.
using Respond = std::function<void(HttpResponse)>;
using HttpHandler = std::function<void(const HttpRequest&, Respond)>;

struct HttpServerConfig {
  std::string address;
  std::uint16_t port = 0;  // 0 = any free one
  int listener = -1;       // a socket that listens there already and is taken over, if not -1
  std::string token;       // that programs send
  Secret secret;           // that our own prove to know, and never send
  std::shared_ptr<boost::asio::ssl::context> tls = nullptr;  // null: on the loopback only
  HttpLimits limits;
  // Without TLS, the header Host must otherwise name the loopback, which prevents DNS rebinding.
  bool accepts_any_host = false;
  // Who may ask without token or proof; if it is not set, nobody.
  std::function<bool(std::string_view target, std::string_view authorization)> admits = nullptr;
  // A server on the wildcard address also gets the connections for more specific addresses. This
  // function can name another server for such an address, or null to close the connection.
  std::function<std::optional<HttpServer*>(const std::string& address)> server_at = nullptr;
  bool listens = true;  // If this is false, the server gets its connections only in that way.
};

class HttpServer {
 public:
  // An error names the address and port that cannot be used. The handler outlives the server.
  static Result<std::unique_ptr<HttpServer>> open(boost::asio::io_context& io,
                                                  const HttpServerConfig& config,
                                                  HttpHandler handler);
  virtual ~HttpServer() = default;

  virtual std::uint16_t port() const = 0;
  virtual void close() = 0;  // accepts no more connections; the destructor does the same
};

}  // namespace failsim::node
