#include "tools/guest/guest_program.h"

#include <csignal>
#include <iostream>

#include <boost/algorithm/string/replace.hpp>
#include <sys/prctl.h>
#include <sys/stat.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "node/base/system_calls.h"
#include "tools/backend/client/node_process.h"
#include "tools/guest/computer.h"
#include "tools/guest/keeper.h"
#include "tools/guest/network/network.h"

namespace failsim::cli::guest {
namespace {

constexpr const char* kMachineRemedy =
    "That needs Linux 5.12, user namespaces, /dev/fuse and /dev/net/tun; see "
    "docs/reference/guest-programs.md.";

// Builds the computer without the program. Returns the reason if this machine does not allow that.
std::optional<std::string> obstacle_to(BootPlan boot, const ClusterDescription& description) {
  boot.command.clear();
  try {
    boost::asio::io_context io(1);
    std::optional<Network> network;
    if (boot.isolation == Isolation::kMachine) {
      network.emplace(
          io, std::make_unique<Router>(std::nullopt, description, subnet_of_vms(description)),
          [](NodeId /*node*/) { return nullptr; }, nullptr);
      boot.network = network->boot();
    }
    const Computer trial(io, boot, {});
    return std::nullopt;
  } catch (const Failure& failure) {
    return failure.error.message;
  }
}

void choose_isolation(BootPlan& boot, const ProgramOptions& options,
                      const ClusterDescription& description) {
  boot.isolation = options.is_signals_only ? Isolation::kProcesses : Isolation::kMachine;
  const std::optional<std::string> obstacle = obstacle_to(boot, description);
  if (!obstacle) return;
  if (!options.is_signals_only) {
    throw Failure{
        {Code::kAccessDenied,
         "The VM cannot have a disk and a network of its own here. " + *obstacle,
         std::string(kMachineRemedy) +
             " With --signals-only, the program only stops and dies with its VM, and no fault "
             "reaches its files or its traffic."},
        kExitNotReachable};
  }
  boot.isolation = Isolation::kNone;
  options.say(
      "This machine forbids user namespaces. If all processes of `failsim guest run` are killed at "
      "once, processes of the program can be left behind.");
}

fs::path shared_folder(const fs::path& typed) {
  std::error_code absent;
  fs::path folder = fs::canonical(typed, absent);
  if (absent || !fs::is_directory(folder))
    fail_usage("--share needs a folder, and \"" + as_one_line(typed.string()) + "\" is none.", "");
  if (folder == "/")
    fail_usage("--share / would leave nothing on the disk.", "Use --signals-only instead.");
  return folder;
}

// Everything that can be refused happens here. `lock` becomes the lock of the folder.
KeeperPlan plan_for(Client& client, const ProgramOptions& options, bool is_detached,
                    FileDescriptor& lock) {
  require_guest_programs(client.directory());
  require_own_network(client.directory());
  check_program(options.command.front());
  if (options.is_signals_only && (options.disk_seed || !options.shares.empty()))
    fail_usage("--signals-only leaves the VM without a disk, so it has no other options for one.",
               "");
  BootPlan boot{.command = options.command, .directory = fs::current_path()};
  for (const fs::path& share : options.shares) boot.shares.push_back(shared_folder(share));
  std::ranges::sort(boot.shares);
  const ProgramFolder folder = ProgramFolder::of_vm(client, options.vm);
  const std::string address = folder.address(client);
  for (std::string& word : boot.command) boost::replace_all(word, "{address}", address);
  boot.healthcheck = boost::replace_all_copy(options.healthcheck, "{address}", address);
  boot.restarts = options.restarts;
  boot.environment = {{"FAILSIM_GUEST_ADDRESS", address}, {"FAILSIM_GUEST_NAME", folder.vm()}};
  boot.vm_number = static_cast<std::uint8_t>(std::stoi(address.substr(address.rfind('.') + 1)));
  choose_isolation(boot, options, client.description());

  const ProgramStatus former = folder.status().value_or(ProgramStatus());
  lock = folder.claim();
  boot.lock = lock.get();
  ProgramStatus status{folder.vm_id(), folder.vm(),
                       as_one_line(fs::path(options.command.front()).filename().string()), address};
  status.is_detached = is_detached;
  status.has_healthcheck = !options.healthcheck.empty();
  const bool has_failed =
      former.is_detached && !former.runs.empty() && former.runs.back().has_failed();
  return {.folder = folder,
          .status = status,
          .rules = {is_detached, options.is_signals_only, has_failed},
          .boot = boot,
          .disk_seed = options.disk_seed,
          .has_network = !options.is_signals_only};
}

void say_how_it_began(const ProgramStatus& status, const ProgramOptions& options) {
  options.say(status.starts != 0 ? status.name + " has started in " + status.vm +
                                       ", whose address is " + status.address + "."
                                 : "VM " + status.vm + " is not running, so " + status.name +
                                       " waits until its guest has booted. Its address is " +
                                       status.address + ".");
}

void mention_redirected_output(const ProgramOptions& options) {
  for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) {
    struct stat status = {};
    if (options.is_signals_only || ::fstat(stream, &status) != 0 || !S_ISREG(status.st_mode))
      continue;
    return options.say(
        "The program's output goes to a file that is not on the VM's disk, so a crash loses none "
        "of it.");
  }
}

int exit_code_of(const KeeperEnd& end) {
  const auto& [reason, status] = end;
  if (reason == ProgramRun::Ending::kDeleted)
    fail(Code::kNotFound, "VM '" + status.vm + "' was deleted, so its program has ended.", "");
  if (reason == ProgramRun::Ending::kClusterStopped) {
    throw Failure{
        {Code::kNodeNotAvailable, "The cluster has stopped, so the program has ended.", ""},
        kExitNotReachable};
  }
  return status.runs.empty() ? kExitInterrupted : status.runs.back().exit_code;
}

// The keeper must not keep its caller's pipes open, for which a test runner would wait.
[[noreturn]] void keep_in_background(const Client& client, KeeperPlan plan,
                                     FileDescriptor settled) {
  ::setsid();
  ::prctl(PR_SET_NAME, kDetachedName);
  const FileDescriptor nothing(::open("/dev/null", O_RDWR));
  for_each_descriptor(0, [&nothing](int descriptor) {
    if (descriptor == nothing.get()) return;
    if (descriptor <= STDERR_FILENO) {
      ::dup2(nothing.get(), descriptor);
    } else if (::fcntl(descriptor, F_GETFD) == 0) {
      ::close(descriptor);
    }
  });
  plan.settled = [&settled](const ProgramStatus& /*status*/) { settled = FileDescriptor(); };
  try {
    try {
      keep_program(client, plan);
      ::_exit(0);
    } catch (const Failure& failure) {
      plan.folder.append_to_log("failsim: " + failure.error.message + "\n");
      ::_exit(failure.exit);
    }
  } catch (...) {  // Not even the log can be written, and nobody else listens.
    ::_exit(kExitInternal);
  }
}

}  // namespace

int run_program(Client& client, const ProgramOptions& options) {
  FileDescriptor lock;
  KeeperPlan plan = plan_for(client, options, false, lock);
  plan.say = options.say;
  plan.settled = [&options](const ProgramStatus& status) { say_how_it_began(status, options); };
  mention_redirected_output(options);
  return exit_code_of(keep_program(client, plan));
}

int run_on_node(Client& client, const std::string& node, const std::vector<std::string>& command,
                const std::function<void(const std::string&)>& say) {
  require_guest_programs(client.directory());
  require_own_network(client.directory());
  check_program(command.front());
  const NodeId id = client.directory().names().find_node(node);
  if (std::ranges::count(client.directory().nodes(), id) == 0)
    fail(Code::kNodeNotFound, "There is no node '" + as_one_line(node) + "'.",
         "List the nodes: failsim node list");
  const std::optional<NodeProcess> process = process_of_node(client.directory(), node_name(id));
  if (!process || !can_run(process->mark)) {
    fail(Code::kNodeDown,
         client.directory().names().node(id) + " is not running, so it has no network.",
         "Choose another node: failsim node list");
  }
  FileDescriptor lock;
  const ProgramFolder folder = ProgramFolder::claim_for_client(client.directory(), lock);
  const KeeperPlan plan = {
      .folder = folder,
      .status = {folder.vm_id(), "", as_one_line(command.front()), folder.address(client)},
      .rules = {},
      .boot = {.isolation = Isolation::kNone, .command = command},
      .client_node = id,
      .say = say};
  try {
    return exit_code_of(keep_program(client, plan));
  } catch (const Failure& failure) {
    if (failure.exit == kExitNotReachable || failure.error.code == Code::kTimeout) throw;
    throw Failure{{Code::kAccessDenied,
                   "The command cannot have a network of its own here. " + failure.error.message,
                   kMachineRemedy},
                  kExitNotReachable};
  }
}

void detach_program(Client& client, const ProgramOptions& options) {
  FileDescriptor lock;
  const KeeperPlan plan = plan_for(client, options, true, lock);
  int ends[2];
  must(::pipe2(ends, O_CLOEXEC), "Opening a pipe");
  const FileDescriptor awaited(ends[0]);
  FileDescriptor settled(ends[1]);
  std::cout << std::flush;
  if (must(::fork(), "Starting a process") == 0)
    keep_in_background(client, plan, std::move(settled));
  settled = FileDescriptor();
  for (char nothing = 0; ::read(awaited.get(), &nothing, 1) < 0 && errno == EINTR;) {
  }
  const std::optional<ProgramStatus> status = plan.folder.status();
  if (!status || (status->starts == 0 && !plan.folder.keeper())) {
    fail(Code::kOperationAborted, "The program was not started.",
         "See: failsim guest logs " + shell_word(options.vm));
  }
  say_how_it_began(*status, options);
}

bool stop_program(Client& client, const std::string& vm) {
  constexpr std::chrono::nanoseconds kLimit{2 * kStopGrace};
  const ProgramFolder folder = ProgramFolder::of_program(client, vm);
  const std::optional<ProcessMark> keeper = folder.keeper();
  const auto limit = std::chrono::duration_cast<std::chrono::milliseconds>(kLimit);
  if (keeper) {
    send_signal(*keeper, SIGTERM);
    send_signal(*keeper, SIGCONT);
    if (!wait_until_gone(*keeper, limit)) send_signal(*keeper, SIGKILL);
  }
  if (!folder.wait_until_free(limit)) {
    fail(Code::kTimeout, "A process of the program in VM '" + folder.vm() + "' does not exit.",
         "It may be waiting for a disk. Try again later.");
  }
  // A program whose keeper was killed is a problem until somebody stops it.
  if (auto status = folder.status(); status && std::exchange(status->is_abandoned, false))
    folder.write_status(*status);
  return keeper.has_value();
}

}  // namespace failsim::cli::guest
