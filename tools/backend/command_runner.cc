#include "tools/backend/command_runner.h"

#include <csignal>

#include <sys/mman.h>
#include <sys/wait.h>

#include "storage/posix_file.h"
#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

constexpr int kMostCommands = 8;
constexpr Duration kLookForEnd = 10 * kMillisecond;

std::string printed_into(const FileDescriptor& file) {
  const auto read = failsim::read_file("/proc/self/fd/" + std::to_string(file.get()));
  return read ? read.value().value_or("") : read.error().message;
}

}  // namespace

Error too_many_commands() {
  return {Code::kClusterBusy, "Too many commands are running at this address.",
          "Try again when a command has finished."};
}

struct CommandRunner::Child {
  // With files instead of pipes, the command continues when this process has ended.
  FileDescriptor output{::memfd_create("output", MFD_CLOEXEC)};
  FileDescriptor messages{::memfd_create("messages", MFD_CLOEXEC)};
  pid_t pid = 0;
  Duration waited = 0;
  node::CommandDone done;
};

void CommandRunner::run(const node::Words& words, node::CommandDone done) {
  if (running_ >= kMostCommands) return done(node::printed_of(too_many_commands()));
  const auto child = std::make_shared<Child>();
  if (child->output.get() < 0 || child->messages.get() < 0)
    return done(node::printed_of(system_error("create", "the output of a command")));
  // The command line refuses a second --dir, and --cluster beside it.
  node::Words line = {command_line_program(), "--dir", directory_};
  line.insert(line.end(), words.begin(), words.end());
  const Result<pid_t> pid = start_program(line, {child->output.get(), child->messages.get(), true});
  if (!pid) return done(node::printed_of(pid.error()));
  child->pid = pid.value();
  child->done = std::move(done);
  ++running_;
  await(child);
}

void CommandRunner::await(const std::shared_ptr<Child>& child) {
  int status = 0;
  const pid_t ended = ::waitpid(child->pid, &status, WNOHANG);
  if (ended == 0) {
    child->waited += kLookForEnd;
    if (child->waited >= kLongestCommand) ::kill(child->pid, SIGKILL);
    return call_after_(kLookForEnd, [this, child] { await(child); });
  }
  --running_;
  if (ended < 0) return child->done(node::printed_of(system_error("wait for", "a command")));
  if (!WIFEXITED(status)) {
    return child->done(node::printed_of({Code::kOperationAborted, "The command did not finish.",
                                         "Run it in a terminal, where it has no time limit."}));
  }
  child->done({WEXITSTATUS(status), printed_into(child->output), printed_into(child->messages)});
}

}  // namespace failsim::cli
