// A pool of worker threads that run the commands of one account. Each worker keeps a PowerShell
// process ready. The threads run until the process exits, so the pool must live that long too.
#pragma once

#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>

#include "tools/windows/gateway/access.h"
#include "tools/windows/gateway/shell/job.h"
#include "tools/windows/gateway/shell/sandbox.h"

namespace failsim::remote {

class Hosts {
 public:
  // If `sandbox` is an error, single cmdlets still work and all other commands fail with that
  // error.
  Hosts(cli::ClusterDirectory directory, Account account, Result<Sandbox> sandbox);

  const cli::ClusterDirectory& directory() const { return directory_; }
  const Account& account() const { return account_; }
  const Result<Sandbox>& sandbox() const { return sandbox_; }

  // Starts one PowerShell process ahead of the first request.
  void keep_warm();
  // The job runs as soon as its script is complete and a PowerShell is free.
  std::shared_ptr<Job> begin(std::string_view line, JobSettings settings);
  void feed(const std::shared_ptr<Job>& job, std::string_view bytes, bool is_end);

 private:
  void add_thread();
  void work();
  bool is_awaited();
  std::shared_ptr<Job> take();

  const cli::ClusterDirectory directory_;
  const Account account_;
  const Result<Sandbox> sandbox_;

  std::mutex mutex_;
  std::condition_variable queued_;
  std::deque<std::shared_ptr<Job>> queue_;
  std::size_t threads_ = 0;
  std::size_t busy_ = 0;
};

}  // namespace failsim::remote
