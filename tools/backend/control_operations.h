// Translates the control routes into calls of the functions that the command line calls, so that
// HTTP and the command line cannot disagree. The control endpoint uses it.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "cluster/base/time.h"
#include "node/http/server.h"
#include "tools/backend/client/client.h"

namespace failsim::cli {

struct WaitRequest {
  std::string condition;
  std::optional<Duration> timeout;
  std::optional<std::uint64_t> since;
};
// The language of conditions is in a higher layer (tools/scenario/processes/wait_command.h).
using ServeWait = json::object (*)(const Client&, const WaitRequest&);

struct ControlOperation {
  std::string command;  // A fault sweep sees the requests under the name of this command.
  // It blocks, and returns the body of the response or throws a Failure.
  std::function<json::value(Client&)> perform;
};

// Returns an error if the request's arguments are invalid.
Result<ControlOperation> control_operation(const node::HttpRequest& request, ServeWait serve_wait);

}  // namespace failsim::cli
