// Implements `time run`, `time pause` and `time resume`, for the command line and the control
// endpoint. Each function returns the command's JSON.
#pragma once

#include "tools/backend/client/client.h"
#include "tools/backend/client/control.h"

namespace failsim::cli {

inline json::object let_time_pass(
    Client& client, std::chrono::nanoseconds duration,
    const std::function<void(std::chrono::nanoseconds)>& progress = nullptr) {
  client.clock().sleep(duration, progress);
  return {{"duration_ms", duration / std::chrono::milliseconds(1)}};
}

inline json::object pause_clock(const Client& client, bool is_paused) {
  if (!client.description().is_virtual) {
    fail(Code::kInvalidState, "Real processes run on the system's clock, which cannot be paused.",
         "Start a cluster in virtual time with: failsim up --on virtual --detach");
  }
  command_supervisor(client.directory(), {{"command", "time"}, {"is_paused", is_paused}});
  return {{"is_paused", is_paused}};
}

}  // namespace failsim::cli
