// One sandboxed PowerShell process, and the channel to it, which carries one JSON object per line.
//
//   to it     an order (Job::order); {"status", "body"} for each request; Job::take_input for each
//             read
//   from it   {"ready"}; {"ask": {"method", "target", "body"}}, a request to the cluster; {"read"};
//             {"stdout"} and {"stderr"}; {"exit", "asked", "is_spent"} at the end of an order
//
// A script can write to the channel, so no incoming message is trusted. Only the thread that
// created a Host may use it. After it throws a cli::Failure, its process is unusable.
#pragma once

#include <array>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/windows/gateway/access.h"
#include "tools/windows/gateway/shell/job.h"
#include "tools/windows/gateway/shell/sandbox.h"

namespace failsim::remote {

// Returns two connected sockets. A write to the first one gives up after some time.
std::pair<FileDescriptor, FileDescriptor> connected_pair();

// Serves the "ask" of a script, and returns the reply.
json::object answer_request(const cli::ClusterDirectory& directory, const Account& account,
                            const json::object& request);

class Host {
 public:
  // Starts a program of tools/windows/powershell/host, and returns when it is ready for orders.
  // While `has_time` returns true, it first runs a few commands, so that .NET has compiled their
  // code.
  Host(const Sandbox& sandbox, cli::ClusterDirectory directory, Account account,
       const std::function<bool()>& has_time, const std::string& program = "host.ps1");
  // Starts a PowerShell that serves remoting on these standard input, output and error.
  Host(const Sandbox& sandbox, cli::ClusterDirectory directory, Account account,
       const Computer& computer, const std::array<int, 3>& standard);

  // Returns when the job has finished or was canceled. Returns false if the process is now
  // unusable.
  bool run(Job& job);
  // Serves remoting until the process ends or `session` is canceled, and returns the exit status.
  int serve(Job& session);
  // Called between jobs. Returns true if the process is running and within its resource limits.
  bool is_healthy();

  // ---- For a caller that serves the channel itself ----
  // Waits until the process has written or one of `others` is readable, and reads the channel.
  // Returns false at its end.
  bool wait(const std::vector<int>& others, std::chrono::milliseconds limit);
  // These two return what has arrived, and do not wait.
  std::optional<json::object> take_message();
  std::string take_output();
  void send(const json::object& message);
  // Sends a byte past the channel, which script_host.ps1 expects once for each order.
  void interrupt();
  SandboxProcess& process() { return *process_; }

 private:
  using Clock = std::chrono::steady_clock;

  // The next message that is no request; nothing when the process has ended or the job is canceled.
  std::optional<json::object> next(Job& job, Clock::time_point deadline);
  bool read_more(Job& job);
  void pass_on_output(Job& job);
  void finish(Job& job, const json::object& message);

  const cli::ClusterDirectory directory_;
  const Account account_;
  FileDescriptor channel_;
  FileDescriptor output_;  // what its processes write past PowerShell
  FileDescriptor errors_;
  std::unique_ptr<SandboxProcess> process_;
  std::string unread_;
  Clock::time_point next_look_;
};

}  // namespace failsim::remote
