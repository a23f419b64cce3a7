#include "tools/backend/client/http.h"

#include <cstdlib>

#include <boost/asio/io_context.hpp>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "node/api/interception.h"
#include "node/api/request_origin.h"
#include "node/base/percent_encoding.h"
#include "node/base/system_calls.h"

namespace failsim::cli {
namespace {

constexpr const char* kPlainUserAgent = "failsim/" FAILSIM_VERSION;

std::string& user_agent() {
  static std::string name = kPlainUserAgent;
  return name;
}

thread_local std::string command_user_agent;

HttpRequest with_sender(HttpRequest request, const std::string& agent) {
  if (request.user_agent.empty()) request.user_agent = agent;
  if (request_origin().size() <= node::kLongestOrigin)
    request.origin = as_one_line(request_origin());
  return request;
}

}  // namespace

void add_command_to_user_agent(const std::string& command) {
  user_agent() += " (" + command + "; " + std::to_string(::getpid()) + ")";
}

void begin_command_on_thread(const std::string& command) {
  command_user_agent =
      kPlainUserAgent + (" (" + command + "; ") + std::to_string(current_thread_id()) + ")";
}

const std::string& thread_user_agent() {
  return command_user_agent;
}

const std::string& own_user_agent() {
  return command_user_agent.empty() ? user_agent() : command_user_agent;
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
  return own_user_agent() == node::kSweepUserAgent;
}

HttpAnswer exchange(const HttpRequest& request) {
  boost::asio::io_context context;
  HttpAnswer answer;
  const auto keep = [&answer](HttpAnswer received) { answer = std::move(received); };
  node::begin_call(context, with_sender(request, own_user_agent()), keep);
  context.run();
  return answer;
}

HttpAnswer exchange(const HttpRequest& request, node::HttpConnection& connection) {
  return connection.call(with_sender(request, own_user_agent()));
}

// The control endpoint passes requests on with this function. Its process may be a fork of a sweep,
// whose User-Agent would exempt them from interception.
std::function<void()> begin_exchange(boost::asio::io_context& context, const HttpRequest& request,
                                     std::function<void(HttpAnswer)> done) {
  return node::begin_call(context, with_sender(request, kPlainUserAgent), std::move(done));
}

std::string percent_encoded(const std::string& text) {
  return node::percent_encode(text);
}

}  // namespace failsim::cli
