// How a sweep's script has ended, together with the start-up tasks in which it has continued.
#pragma once

#include <string>

#include "tools/analysis/sweep/program/program.h"
#include "tools/base/json.h"

namespace failsim::remote {

// The last exit or stop decides, but the success of a task never hides an earlier exit with an
// error.
class ScriptEnd {
 public:
  void exit(int code);
  void stop(cli::sweep::StopReason reason, const std::string& detail = "");
  // Adds the errors, warnings and missing features from PowerShell's last message of a job.
  void add_remarks(const cli::json::object& message);

  // Returns false if the sweep or a limit has stopped the script.
  bool may_continue() const;
  // Returns the last message of a run, as in tools/analysis/sweep/program/script_worker.h.
  cli::json::object message() const;

 private:
  int exit_ = 0;
  cli::sweep::StopReason stopped_ = cli::sweep::StopReason::kNone;
  std::string detail_;
  cli::json::object remarks_ = {{"errors", cli::json::array()},
                                {"warnings", cli::json::array()},
                                {"not_simulated", cli::json::array()}};
};

}  // namespace failsim::remote
