// Lets a fault sweep see and change the requests of the HTTP API
// (tools/analysis/sweep/faults/interceptor.h).
//
// For each request, the node connects to a SOCK_SEQPACKET socket in the cluster's directory. If
// nobody listens, the request is served as usual. Otherwise the node sends two JSON messages, and
// waits for a reply to each:
//
//   before serving      {node, leader, last_event, time_ns, operation, is_change,
//                        is_machine_command, method, target, body, id, origin, agent}
//   before responding   {status, body, task, last_event, time_ns}
//
// A refusal has the status and the body of an error here, even if the client gets it as a return
// value. `task` is the task that the request has begun, and is missing or 0 without one.
//
// The reply {} lets the request continue. {status, body} replaces the response, and {close: true}
// closes the client's connection without one. After either reply to the first message, the request
// is not served. If the sweep disconnects, the request continues.
//
// A command that starts or stops a computer sends the same messages itself, with an empty `leader`
// and a `last_event` of 0 (tools/backend/client/intercepted_command.h).
#pragma once

#include <cstddef>
#include <functional>
#include <string>

#include "cluster/base/error.h"
#include "node/http/server.h"

namespace failsim::node {

class NodeService;

inline constexpr const char* kInterceptionSocket = "requests.sock";
// The User-Agent of the sweep's own requests, which are not intercepted.
inline constexpr const char* kSweepUserAgent = "failsim-sweep";
inline constexpr std::size_t kLongestInterceptedMessage = std::size_t{160} << 10;
inline constexpr std::size_t kLongestSweepReply = 4096;
// Windows reports RPC_S_CALL_FAILED if a connection breaks after a call was sent. Unlike a broken
// connection, this error makes none of failsim's own clients repeat the request.
inline constexpr auto kAnswerLost = static_cast<Code>(1726);

// Returns null once a simulated node has ended.
using FindNode = std::function<const NodeService*()>;
// Each message is sent in a turn, which ends at its reply (tools/backend/virtual/lockstep.h).
using ActInTurn = std::function<void(const std::function<void()>& end_turn)>;
using TakeTurn = std::function<void(const ActInTurn&)>;

// `io` must outlive the handler. Without `take_turn`, the messages are sent at once. Returns an
// error if the directory cannot be opened.
Result<HttpHandler> with_interception(HttpHandler serve, boost::asio::io_context& io,
                                      const std::string& cluster_directory, FindNode find_node,
                                      TakeTurn take_turn = nullptr);

}  // namespace failsim::node
