#include "node/page/commands.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <filesystem>
#include <map>
#include <thread>

#include <fcntl.h>
#include <sched.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/request/form.h"
#include "node/base/system_calls.h"
#include "storage/posix_file.h"

namespace failsim::node {
namespace {

constexpr Duration kLongestCommand = 120 * kSecond;
constexpr Duration kLookForEnd = 10 * kMillisecond;

std::string content_of(const FileDescriptor& file) {
  const auto read = read_file("/proc/self/fd/" + std::to_string(file.get()));
  return read ? read.value().value_or("") : read.error().message;
}

}  // namespace

std::optional<CommandEffect> effect_of(const Words& words) {
  using enum CommandEffect;
  static const std::map<std::string, CommandEffect> kBesideRequests = {
      {"explain group", kReads}, {"explain placement", kReads}, {"explain quorum", kReads},
      {"fault kinds", kReads},   {"fault points", kReads},      {"fault inject", kBreaks},
      {"fault heal", kBreaks},   {"node kill", kBreaks},        {"node start", kBreaks},
      {"node stop", kBreaks},    {"node restart", kBreaks},     {"node cancel-shutdown", kBreaks}};
  if (words.size() < 2) return std::nullopt;
  const std::string verb = words[0] + " " + words[1];
  const auto found = kBesideRequests.find(verb);
  if (found != kBesideRequests.end()) return found->second;
  const bool is_of_family = words[0] == "migrate" || words[0] == "vm" || words[0] == "property";
  if (!is_of_family && request::find_form(verb) == nullptr) return std::nullopt;
  const bool has_fault = std::ranges::any_of(words, [](const std::string& word) {
    return word == "--fault" || word.starts_with("--fault=");
  });
  return has_fault ? kBreaks : kAsks;
}

Printed printed_of(const Error& error) {
  return {exit_code(error.code), "", error.message + " " + error.next};
}

// Beside failsim-node where it was built; in bin/ where that is installed in libexec/failsim/.
std::string command_line_program() {
  namespace fs = std::filesystem;
  std::error_code unknown;  // then no command starts, and each says so
  const fs::path folder = fs::read_symlink("/proc/self/exe", unknown).parent_path();
  return fs::exists(folder / "failsim", unknown) ? folder / "failsim"
                                                 : folder / "../../bin/failsim";
}

struct Commands::Child {
  // A simulated node can end before its command, while this process goes on.
  ~Child() {
    if (pid != 0) std::thread(::waitpid, pid, nullptr, 0).detach();
  }

  // Files and no pipes: it writes on when this process is gone.
  FileDescriptor output{::memfd_create("output", MFD_CLOEXEC)};
  FileDescriptor messages{::memfd_create("messages", MFD_CLOEXEC)};
  pid_t pid = 0;
  Duration waited = 0;
  Done done;
  std::shared_ptr<const Asker> client;
};

void Commands::run(const Words& words, Done done, std::shared_ptr<const Asker> client) {
  if (running_ >= config_.most_at_once) {
    return done(printed_of({Code::kClusterBusy, "Too many commands are running at this address.",
                            "Try again when a command has finished."}));
  }
  const auto child = std::make_shared<Child>();
  child->done = std::move(done);
  child->client = std::move(client);
  int failure = 0;
  // A network namespace is entered by a thread, for good.
  std::thread([&] { failure = spawn(words, *child); }).join();
  if (failure != 0) {
    errno = failure;
    return child->done(printed_of(system_error("start", config_.program)));
  }
  ++running_;
  await(child);
}

// Returns an errno, or 0.
int Commands::spawn(const Words& words, Child& child) const {
  if (child.output.get() < 0 || child.messages.get() < 0) return EMFILE;
  if (!config_.network.empty()) {
    const FileDescriptor network(::open(config_.network.c_str(), O_RDONLY | O_CLOEXEC));
    if (network.get() < 0 || ::setns(network.get(), CLONE_NEWNET) != 0) return errno;
  }
  // The command line refuses a second --dir, and --cluster beside it.
  Words line = {config_.program, "--dir", config_.directory};
  line.insert(line.end(), words.begin(), words.end());
  std::vector<char*> arguments(line.size() + 1);
  for (std::size_t i = 0; i < line.size(); ++i) arguments[i] = line[i].data();

  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  ::posix_spawn_file_actions_adddup2(&files, child.output.get(), STDOUT_FILENO);
  ::posix_spawn_file_actions_adddup2(&files, child.messages.get(), STDERR_FILENO);
  close_descriptors_from(STDERR_FILENO + 1, files);
  posix_spawnattr_t attributes;
  ::posix_spawnattr_init(&attributes);
  sigset_t none;
  ::sigemptyset(&none);
  ::posix_spawnattr_setsigmask(&attributes, &none);
  ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK);
  const int failure = ::posix_spawn(&child.pid, config_.program.c_str(), &files, &attributes,
                                    arguments.data(), environ);
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&files);
  return failure;
}

void Commands::await(const std::shared_ptr<Child>& child) {
  int status = 0;
  const pid_t ended = ::waitpid(child->pid, &status, WNOHANG);
  if (ended == 0) {
    child->waited += kLookForEnd;
    if (child->client ? child->client->is_gone : child->waited >= kLongestCommand)
      ::kill(child->pid, SIGKILL);
    return config_.call_after(kLookForEnd, [this, child] { await(child); });
  }
  --running_;
  child->pid = 0;
  if (ended < 0) return child->done(printed_of(system_error("wait for", config_.program)));
  if (!WIFEXITED(status)) {
    return child->done(printed_of({Code::kOperationAborted, "The command did not finish.",
                                   "Run it in a terminal, where it has no time limit."}));
  }
  child->done({WEXITSTATUS(status), content_of(child->output), content_of(child->messages)});
}

}  // namespace failsim::node
