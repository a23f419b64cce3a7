// Runs failsim commands for one cluster in child processes, without blocking. POST /v1/commands,
// `failsim top` and the dashboard of a simulation use it.
#pragma once

#include <functional>
#include <memory>

#include "cluster/base/time.h"
#include "node/page/commands.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

// A command may wait for a reboot or a drain. Each has its own, shorter time limit.
inline constexpr Duration kLongestCommand = 24 * kHour;

class CommandRunner {
 public:
  using CallAfter = std::function<void(Duration, std::function<void()>)>;

  CommandRunner(const ClusterDirectory& directory, CallAfter call_after)
      : directory_(directory.path()), call_after_(std::move(call_after)) {}

  // Calls `done` exactly once. Eight commands can run at once, each for kLongestCommand.
  void run(const node::Words& words, node::CommandDone done);

 private:
  struct Child;
  void await(const std::shared_ptr<Child>& child);

  const fs::path directory_;
  const CallAfter call_after_;
  int running_ = 0;
};

Error too_many_commands();

}  // namespace failsim::cli
