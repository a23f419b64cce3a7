// Lets a fault sweep see and change the requests of the HTTP API
// (tools/analysis/sweep/interceptor.h).
//
// For each request, the node connects to a SOCK_SEQPACKET socket in the cluster's directory. If
// nobody listens, the request is served as usual. Otherwise the node sends two JSON messages, and
// waits for a reply to each:
//
//   before serving      {node, leader, last_event, operation, is_change, method, target, body, id}
//   before responding   {status, body, last_event}
//
// The reply {} lets the request continue. {status, body} replaces the response, and {close: true}
// closes the client's connection without one. After either reply to the first message, the request
// is not served. If the sweep disconnects, the request continues.
#pragma once

#include <cstddef>
#include <string>

#include "cluster/base/error.h"
#include "node/http/server.h"

namespace failsim::node {

class NodeService;

inline constexpr const char* kInterceptionSocket = "requests.sock";
// The User-Agent of the sweep's own requests, which are not intercepted.
inline constexpr const char* kSweepUserAgent = "failsim-sweep";
inline constexpr std::size_t kLongestInterceptedMessage = std::size_t{160} << 10;

// `io` and `node` must outlive the handler. Returns an error if the directory cannot be opened.
Result<HttpHandler> with_interception(HttpHandler serve, boost::asio::io_context& io,
                                      const std::string& cluster_directory,
                                      const NodeService& node);

}  // namespace failsim::node
