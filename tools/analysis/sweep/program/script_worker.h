// The sweep's end of `failsim-remote script` (tools/windows/gateway/script), which keeps a sandbox
// with PowerShell warm for each copy of the script. The first socket carries the settings and the
// reply {}. After that, each socket serves one copy:
//
//   {prepare: N, keeps_files}      The first copy restores the files. The reply is {ready: N, pid}.
//   {run}                          Any number of {output} and {prompt, is_stuck} follow, and then
//                                  {exit} or {stopped, detail}, each with the lists errors,
//                                  warnings and not_simulated.
//   {answer}                       This answers a prompt.
//   {stop}                         This ends the run, unless it has ended already.
//
// The {output} that announces a start-up task names its node in `booted`.
// {error, status} can replace a reply or the end of a run.
#pragma once

#include <array>

#include <sys/types.h>

#include "tools/analysis/sweep/options.h"
#include "tools/base/json_socket.h"

namespace failsim::cli::sweep {

// The worker ends with this object, or with the thread that has created it.
class ScriptWorker {
 public:
  // Without a cluster, `folder` is any directory, and the worker only tries to start PowerShell.
  ScriptWorker(const Options& options, const fs::path& folder, bool has_cluster);

  JsonSocket& socket(std::size_t copy) { return sockets_.at(copy); }
  // Returns the message, or throws the error that it contains.
  static json::object checked(json::object message);

 private:
  struct Process {
    ~Process();
    pid_t id = 0;
  };

  std::array<JsonSocket, 2> sockets_;
  Process process_;
};

}  // namespace failsim::cli::sweep
