// Reads the events for `failsim events`. If the cluster has no quorum or has stopped, it prints a
// warning, and continues with the newest copy that any node has.
#pragma once

#include <optional>

#include "node/incident/evidence.h"
#include "tools/cli/context.h"

namespace failsim::cli {

class EventSource {
 public:
  explicit EventSource(Context& context) : context_(context) {}

  // Returns at most kEventPage events.
  json::array page_after(std::uint64_t number);
  // Returns the present on the clock of the events, or the time at which the cluster stopped.
  std::int64_t present_ns();
  // Waits a moment for a newer event. Returns false if the cluster has no quorum.
  bool wait_after(std::uint64_t number);

 private:
  // Returns nothing if the copy has to answer.
  std::optional<json::value> ask(const std::string& target);

  Context& context_;
  std::optional<Client> reader_;  // It has a short time limit.
  std::optional<incident::Evidence> copy_;
};

}  // namespace failsim::cli
