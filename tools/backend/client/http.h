// One request to one node, and its answer or why there is none.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

#include "node/guard/secret.h"

namespace boost::asio {
class io_context;
}  // namespace boost::asio

namespace failsim::cli {

struct HttpRequest {
  std::string method;  // GET, POST, PUT or DELETE
  std::string address;
  std::uint16_t port = 0;
  std::string target;
  node::Secret secret;                      // proven, never sent
  std::string request_id;                   // empty = none
  std::string body;                         // JSON; empty = none
  std::chrono::milliseconds timeout{5000};  // of the whole exchange
  bool is_virtual = false;                  // If set, the timeout also applies to virtual time.
  bool is_in_lockstep = false;              // If set, it applies only to virtual time.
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

HttpAnswer exchange(const HttpRequest& request);
// The same without blocking. `done` is called once, by the thread that runs `context`. The
// returned function breaks the connection.
std::function<void()> begin_exchange(boost::asio::io_context& context, const HttpRequest& request,
                                     std::function<void(HttpAnswer)> done);

// Sets the User-Agent of all requests of this process. Call it before any thread starts.
void set_user_agent(const std::string& name);
// Appends " (COMMAND; PID)", by which a fault sweep recognises the requests of one command.
void add_command_to_user_agent(const std::string& command);
const std::string& own_user_agent();
// Returns true if this process has the User-Agent of a fault sweep.
bool is_sweep_process();
// Returns the header Request-Origin of this thread's requests, which the caller may change. At
// first, it comes from the environment (node/api/request_origin.h).
std::string& request_origin();

// The text as a part of a path or the value of a query parameter.
std::string percent_encoded(const std::string& text);

}  // namespace failsim::cli
