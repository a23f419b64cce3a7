#include "tools/windows/gateway/shell/ssh.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <thread>

#include <unistd.h>

#include "tools/windows/gateway/shell/host.h"
#include "tools/windows/gateway/shell/hosts.h"
#include "tools/windows/gateway/shell/task_scheduler.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

// sshd tells a subsystem by the command that its configuration has for it.
bool asks_for_remoting(std::string_view line) {
  const std::vector<std::string> words = words_of_line(line);
  return words.size() >= 2 && words.size() <= 4 &&
         std::any_of(words.begin(), words.end(), [](const std::string& word) {
           return is_same_word(word, "-sshs") || is_same_word(word, "-SSHServerMode");
         });
}

void feed_input(Hosts& hosts, const std::shared_ptr<Job>& job) {
  char bytes[1 << 16];
  ssize_t count = 0;
  try {
    do {
      count = std::max<ssize_t>(::read(STDIN_FILENO, bytes, sizeof bytes), 0);
      hosts.feed(job, {bytes, static_cast<std::size_t>(count)}, count == 0);
    } while (count > 0);
  } catch (const cli::Failure& failure) {
    job->fail(failure.error);
  }
}

}  // namespace

void serve_ssh(const cli::ClusterDirectory& directory, Role role, std::uint64_t sandbox_memory) {
  const char* const line = std::getenv("SSH_ORIGINAL_COMMAND");
  if (line == nullptr) {
    cli::fail_usage("Interactive SSH sessions are not supported.",
                    "Give ssh a command, such as Get-ClusterNode, or use Enter-PSSession.");
  }
  const Account account = account_of(role);
  std::vector<Account> accounts = {account};
  if (role == Role::kBreak) accounts.push_back(account_of(Role::kOperate));  // for its tasks
  Result<Sandbox> sandbox = Sandbox::prepare(directory, accounts, sandbox_memory);
  if (sandbox) open_task_scheduler(directory, sandbox.value(), false);
  const Computer computer = computer_of_gateway(directory);
  if (asks_for_remoting(line)) {
    if (!sandbox) cli::fail(sandbox.error());
    Job session({}, {computer});
    std::_Exit(Host(sandbox.value(), directory, account, computer,
                    {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
                   .serve(session));
  }
  // Its thread goes on until the process ends.
  static Hosts* const hosts = new Hosts(directory, account, std::move(sandbox));
  const std::shared_ptr<Job> job = hosts->begin(line, {computer});
  std::thread([job] { feed_input(*hosts, job); }).detach();
  while (std::cout && std::cerr) {
    job->wait_for_output(directory, std::chrono::minutes(1), kLongestInputBytes);
    const Job::Output output = job->take(kLongestInputBytes);
    std::cout << output.out << std::flush;
    std::cerr << output.err;
    if (output.exit) std::_Exit(static_cast<int>(*output.exit));
  }
  std::_Exit(kExitFailed);  // the client has left
}

}  // namespace failsim::remote
