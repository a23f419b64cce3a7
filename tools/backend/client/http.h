// One request to one node, and its answer or why there is none.
#pragma once

#include <functional>
#include <string>

#include "node/http/client.h"

namespace failsim::cli {

using HttpRequest = node::HttpCall;
using node::HttpAnswer;
using node::Transport;

HttpAnswer exchange(const HttpRequest& request);
// The same on a connection that stays open.
HttpAnswer exchange(const HttpRequest& request, node::HttpConnection& connection);
// The same without blocking, like node::begin_call().
std::function<void()> begin_exchange(boost::asio::io_context& context, const HttpRequest& request,
                                     std::function<void(HttpAnswer)> done);

// Sets the User-Agent of all requests of this process. Call it before any thread starts.
void set_user_agent(const std::string& name);
// Appends " (COMMAND; PID)", by which a fault sweep recognises the requests of one command.
void add_command_to_user_agent(const std::string& command);
// Gives this thread, and the Clients that it creates, the User-Agent of a command of its own.
void begin_command_on_thread(const std::string& command);
// Returns an empty string unless that function was called.
const std::string& thread_user_agent();
const std::string& own_user_agent();
// Returns true if this process has the User-Agent of a fault sweep.
bool is_sweep_process();
// Returns the header Request-Origin of this thread's requests, which the caller may change. At
// first, it comes from the environment (node/api/request_origin.h).
std::string& request_origin();

// The text as a part of a path or the value of a query parameter.
std::string percent_encoded(const std::string& text);

}  // namespace failsim::cli
