// Sends one request to a node or to the control endpoint, after proving the cluster secret.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "node/guard/secret.h"

namespace boost::asio {
class io_context;
}  // namespace boost::asio

namespace failsim::node {

struct HttpCall {
  std::string method;  // GET, POST, PUT or DELETE
  std::string address;
  std::uint16_t port = 0;
  std::string target;
  Secret secret;                            // proven, never sent
  std::string request_id;                   // empty = none
  std::string body;                         // JSON; empty = none
  std::chrono::milliseconds timeout{5000};  // for the request and its response
  bool is_virtual = false;                  // If set, the timeout also applies to virtual time.
  bool is_in_lockstep = false;              // If set, it applies only to virtual time.
  std::string user_agent = {};
  std::string origin = {};  // This is the header Request-Origin (node/api/request_origin.h).
  int socket = -1;          // The call takes over this unconnected socket, or else opens one.
};

enum class Transport {
  kAnswered,
  kRefused,  // nobody of this cluster listens there: the request was not seen
  kTimeout,  // no whole answer in time: the request may have been carried out
  kBroken    // the connection ended before the answer: likewise
};

struct HttpAnswer {
  Transport transport = Transport::kBroken;
  unsigned status = 0;
  std::string body;
  std::string detail;  // what the system said, when not kAnswered
  std::string content_type = {};
  std::string allow = {};
  std::chrono::nanoseconds virtual_time{0};  // how long a virtual cluster has taken
};

// `done` is called once, by the thread that runs `context`. The returned function breaks the
// connection.
std::function<void()> begin_call(boost::asio::io_context& context, const HttpCall& request,
                                 std::function<void(HttpAnswer)> done);

// Makes blocking calls one after the other. Consecutive calls to the same address share one
// connection, which saves most of the cost of a small request. It is for one thread.
class HttpConnection {
 public:
  HttpConnection();
  ~HttpConnection();

  HttpAnswer call(const HttpCall& request);

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace failsim::node
