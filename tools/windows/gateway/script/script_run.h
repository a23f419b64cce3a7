// One run of a sweep's script in a warm PowerShell. It passes the script's requests to a Relay and
// its output and prompts to the sweep, and stops it.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "tools/analysis/sweep/program/program.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/windows/gateway/script/relay.h"
#include "tools/windows/gateway/shell/host.h"

namespace failsim::remote {

class ScriptRun {
 public:
  ScriptRun(const cli::ClusterDirectory& directory, const Sandbox& sandbox, Host& host,
            cli::JsonSocket& sweep);

  // Returns when the script has exited or has to stop. It can send no request afterwards.
  void run(const Job& job);
  bool has_exited() const { return end_.contains("exit"); }
  // Stops what is left of the script. Returns true if PowerShell is ready for another run.
  bool recover();
  // Returns the last message of a run, as in tools/analysis/sweep/program/script_worker.h.
  const json::object& end() const { return end_; }

 private:
  using Clock = std::chrono::steady_clock;

  bool is_over() const { return has_exited() || end_.contains("stopped"); }
  void stop(cli::sweep::StopReason reason, const std::string& detail = "");
  void step(const Computer& computer);
  void handle(const json::object& message);
  bool await_readiness();
  void reply(const json::object& message);

  const cli::ClusterDirectory& directory_;
  Host& host_;
  cli::JsonSocket& sweep_;
  std::optional<Relay> relay_;
  // While the clock's page is mapped, the cluster ignores the real timeouts of this process.
  const std::shared_ptr<const lockstep::Page> page_;
  // In virtual time, this wakes the run at each change, which may be the end of its computer.
  std::optional<cli::LockstepConnection> changes_;

  bool owes_reply_ = false;
  bool is_spent_ = false;
  int prompts_since_request_ = 0;
  Clock::time_point next_check_;
  json::object end_;
};

}  // namespace failsim::remote
