#include "tools/windows/gateway/shell/hosts.h"

#include <functional>
#include <thread>
#include <utility>

#include "node/base/log.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/windows/gateway/shell/host.h"
#include "tools/windows/gateway/shell/single_cmdlet.h"

namespace failsim::remote {
namespace {

constexpr std::size_t kMostHosts = 4;
constexpr std::chrono::milliseconds kBetweenIdleLooks{500};

}  // namespace

Hosts::Hosts(cli::ClusterDirectory directory, Account account, Result<Sandbox> sandbox)
    : directory_(std::move(directory)),
      account_(std::move(account)),
      sandbox_(std::move(sandbox)) {}

// In lockstep, every run would wait for the warm-up, and would count its requests.
void Hosts::keep_warm() {
  if (cli::lockstep_page(directory_) != nullptr) return;
  const std::lock_guard lock(mutex_);
  add_thread();
}

std::shared_ptr<Job> Hosts::begin(std::string_view line, JobSettings settings) {
  const Result<Command> command = parse_command_line(line);
  auto job = std::make_shared<Job>(command ? command.value() : Command(), std::move(settings));
  command ? feed(job, "", false) : job->fail(command.error());
  return job;
}

void Hosts::feed(const std::shared_ptr<Job>& job, std::string_view bytes, bool is_end) {
  if (!job->feed(bytes, is_end)) return;
  const std::lock_guard lock(mutex_);
  std::erase_if(queue_, [](const auto& waiting) { return waiting->is_canceled(); });
  queue_.push_back(job);
  if (busy_ + queue_.size() > threads_ && threads_ < kMostHosts) add_thread();
  queued_.notify_one();
}

void Hosts::add_thread() {
  std::thread([this] { work(); }).detach();
  ++threads_;
}

// A PowerShell that did not start is tried again after the next job, not all the time.
void Hosts::work() {
  std::unique_ptr<Host> host;
  std::optional<cli::Failure> missing;
  bool is_first = true;  // A client that has used up one process usually needs the next at once.
  while (true) {
    if (host == nullptr && !missing) {
      missing = cli::failure_in([&] {
        if (!sandbox_) cli::fail(sandbox_.error());
        const bool warms_up = std::exchange(is_first, false);
        host = std::make_unique<Host>(sandbox_.value(), directory_, account_,
                                      [&] { return warms_up && !is_awaited(); });
      });
      if (missing && sandbox_) node::log(node::Level::kError, missing->error.message);
    }
    const std::shared_ptr<Job> job = take();
    if (job != nullptr && job->computer().is_gone()) job->cancel();
    bool is_usable = false;
    const std::optional<cli::Failure> failure = cli::failure_in([&] {
      if (job == nullptr || job->is_canceled()) {
        is_usable = host != nullptr && host->is_healthy();
      } else if (host != nullptr) {
        is_usable = host->run(*job);
      } else {
        Access access(directory_, account_);
        if (!run_single_cmdlet(access, *job)) job->fail(missing->error);
      }
    });
    if (!is_usable) host.reset();
    if (job == nullptr) continue;
    if (failure) job->fail(failure->error);
    missing.reset();
    const std::lock_guard lock(mutex_);
    --busy_;
  }
}

bool Hosts::is_awaited() {
  const std::lock_guard lock(mutex_);
  return !queue_.empty();
}

// Null if none comes for a while.
std::shared_ptr<Job> Hosts::take() {
  std::unique_lock lock(mutex_);
  if (!queued_.wait_for(lock, kBetweenIdleLooks, [&] { return !queue_.empty(); })) return nullptr;
  std::shared_ptr<Job> job = std::move(queue_.front());
  queue_.pop_front();
  ++busy_;
  return job;
}

}  // namespace failsim::remote
