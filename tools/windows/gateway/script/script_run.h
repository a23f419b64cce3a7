// One run of a sweep's script, or of a start-up task, in a warm PowerShell. It passes the script's
// requests to a Relay and its output and prompts to the sweep, and stops it.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "tools/backend/client/lockstep_client.h"
#include "tools/windows/gateway/script/relay.h"
#include "tools/windows/gateway/script/script_end.h"
#include "tools/windows/gateway/script/startup_tasks.h"
#include "tools/windows/gateway/shell/host.h"

namespace failsim::remote {

class ScriptRun {
 public:
  ScriptRun(const cli::ClusterDirectory& directory, const Sandbox& sandbox, Host& host,
            cli::JsonSocket& sweep, StartupTasks& tasks, ScriptEnd& end);

  // Returns when the script has exited or has to stop. It can send no request afterwards.
  // It throws a Failure if PowerShell has died.
  void run(const Computer& computer, const json::object& order);
  // Returns false if the script's `finally` blocks have yet to run.
  bool has_returned() const { return has_returned_; }
  // Stops what is left of the script. Returns true if PowerShell is ready for another run.
  bool recover();

 private:
  using Clock = std::chrono::steady_clock;

  void stop(cli::sweep::StopReason reason, const std::string& detail = "");
  void step(const Computer& computer);
  void handle(const json::object& message, const Computer& computer);
  bool await_readiness();
  void reply(const json::object& message);

  const cli::ClusterDirectory& directory_;
  Host& host_;
  cli::JsonSocket& sweep_;
  StartupTasks& tasks_;
  ScriptEnd& end_;
  std::optional<Relay> relay_;
  // While the clock's page is mapped, the cluster ignores the real timeouts of this process.
  const std::shared_ptr<const lockstep::Page> page_;
  // In virtual time, this wakes the run at each change, which may be the end of its computer.
  std::optional<cli::LockstepConnection> changes_;

  bool is_over_ = false;
  bool has_returned_ = false;
  bool owes_reply_ = false;
  bool is_spent_ = false;
  int prompts_since_request_ = 0;
  Clock::time_point next_check_;
};

}  // namespace failsim::remote
