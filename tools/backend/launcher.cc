#include "tools/backend/launcher.h"

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <iostream>

#include <boost/json/serialize.hpp>
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster/base/units.h"
#include "cluster/state/seeded.h"
#include "tools/backend/client/control.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/output.h"
#include "tools/backend/client/registry.h"
#include "tools/backend/directory_cleanup.h"
#include "tools/backend/directory_lock.h"
#include "tools/backend/gateway.h"
#include "tools/backend/older_stores.h"
#include "tools/backend/owned_files.h"
#include "tools/backend/processes/cluster_network.h"
#include "tools/backend/ready_file.h"
#include "tools/backend/snapshot_files.h"
#include "tools/backend/snapshot_manifest.h"
#include "tools/backend/supervisor.h"
#include "tools/backend/tie.h"
#include "tools/backend/watchdog.h"
#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

void refuse_contradiction(const LaunchOptions& options, const ClusterDescription& found) {
  const std::string there = "The cluster in " + options.directory.path().string();
  const std::string next = "Leave the option out, or choose another directory with --dir.";
  if (options.birth.is_virtual) {
    fail_usage(there + " consists of real processes and has data, so it cannot be started as a "
                       "virtual cluster.",
               "Replace it with --fresh, or choose another --name or --dir.");
  }
  if (options.name_given && options.birth.name != found.name) {
    fail_usage(there + " is named " + found.name + ", not " + options.birth.name + ".", next);
  }
  const std::size_t nodes = options.directory.nodes().size();
  if (options.nodes_given && options.birth.nodes != nodes) {
    fail_usage(there + " has " + counted(nodes, "node") + ", not " +
                   std::to_string(options.birth.nodes) + ".",
               next);
  }
  const auto refuse_other = [&](const std::vector<std::string>& given,
                                const std::vector<std::string>& own, const std::string& objects) {
    if (given.empty() || given == own) return;
    fail_usage(there + " has other names for its " + objects + ".", next);
  };
  std::vector<std::string> present;
  for (const NodeId node : options.directory.nodes()) present.push_back(found.names.node(node));
  std::vector<std::string> given;
  for (NodeId node = 1; node <= nodes && !options.birth.names.own_nodes().empty(); ++node) {
    given.push_back(options.birth.names.node(node));
  }
  refuse_other(given, present, "nodes");
  refuse_other(options.birth.names.own_sites(), found.names.own_sites(), "sites");
  refuse_other(options.birth.names.own_networks(), found.names.own_networks(), "networks");
  if (options.node_memory_given && options.birth.node_memory_bytes != found.node_memory_bytes) {
    fail_usage(there + " has nodes of " + show_size(found.node_memory_bytes) + " memory.", next);
  }
  if (options.birth.seed &&
      bootstrap_in(options.directory).cluster_id() != seeded_cluster_id(*options.birth.seed)) {
    fail_usage(there + " was not created with --seed " + std::to_string(*options.birth.seed) + ".",
               "Leave the option out, or create a new cluster with --fresh.");
  }
  if (!options.birth.properties.empty()) {
    fail_usage(there + " already exists, and --set applies only at creation.",
               "The same is true of --profile, --realistic, --sites and --networks. Start the "
               "cluster without them, then use: "
               "failsim property set cluster NAME VALUE");
  }
}

// The cluster remembers where it is, and whether it is recorded: the next `up` goes on with it.
ClusterDescription remembered(const LaunchOptions& options, ClusterDescription description) {
  const std::uint64_t wanted = options.record_limit_bytes.value_or(description.record_limit_bytes);
  const std::uint64_t place = options.directory.place();
  if (description.record_limit_bytes == wanted && description.place == place) return description;
  description.record_limit_bytes = wanted;
  description.place = place;
  options.directory.write_description(description);
  return description;
}

// Whether the directory was copied: then another cluster has its addresses and its token. One that
// was started last before its place was noted shows it when the other one runs.
bool is_copy(const ClusterDirectory& directory, const ClusterDescription& description) {
  if (description.place != 0) return !directory.has_place(description.place);
  for (const RunningCluster& other : Registry(state_directory()).running()) {
    const auto its = ClusterDirectory(other.directory).description();
    if (its && its->subnet == description.subnet) return true;
  }
  return false;
}

ClusterDescription make_or_take_up(const LaunchOptions& options) {
  claim_directory(options.directory.path());
  std::optional<ClusterDescription> found = options.directory.description();
  if (found && options.fresh) {
    kill_leftovers(options.directory);
    if (std::optional<Tie> tie = read_tie(options.directory)) {
      tie->is_temporary = true;  // Until here, a failed launch leaves the old cluster intact.
      write_tie(options.directory, *tie);
    }
    begin_creation(options.directory);
    remove_content(options.directory);
    found.reset();
  }
  if (!found) return remembered(options, create_cluster(options.directory, options.birth));
  if (const std::optional<std::string> snapshot = interrupted_restore(options.directory)) {
    kill_leftovers(options.directory);
    verified_manifest(snapshots_folder(options.directory) / *snapshot);
    found = repeat_restore(options.directory, *snapshot);
  }
  remove_tree(staged_restore(options.directory));  // A killed supervisor may have left it.
  std::vector<NodeId> started = options.directory.nodes();
  for (const std::string& name : options.without) {
    std::erase(started, node_number(options.directory, name));
  }
  if (started.empty()) fail_usage("--without leaves no node to start.", "Name fewer nodes.");
  for (const NodeId node : started) check_node_directory(options.directory, node);
  kill_leftovers(options.directory);
  options.directory.token();  // a cluster without one is of no use to its clients
  if (is_copy(options.directory, *found)) {
    found = settle_copy(options.directory, *found);
    std::cerr << "failsim: " << options.directory.path().string()
              << " was copied: its cluster was given new addresses and a new token.\n";
  }
  if (const std::optional<std::string> taken = port_in_use(*found)) {
    fail(Code::kNodeNotAvailable,
         "The cluster in " + options.directory.path().string() + " cannot start: " + *taken +
             " is in use by another process.",
         "End that process; `failsim ps` lists the running clusters.");
  }
  const NodeId forced =
      options.forced_node.empty() ? kNoNode : node_number(options.directory, options.forced_node);
  if (forced != kNoNode && std::ranges::count(started, forced) == 0)
    fail_usage("--force-quorum must name a node that is started.", "Name another node.");
  convert_older_cluster(options.directory, started, forced);
  return remembered(options, *found);
}

ClusterDescription prepare(const LaunchOptions& options) {
  if (!options.ready_file.empty()) clear_ready_file(options.ready_file);
  ClusterDescription description = make_or_take_up(options);
  if (options.outside) make_cluster_certificate(options.directory, description);
  return description;
}

// Before a directory is made or a lock is taken.
void check(const LaunchOptions& options) {
  if (!options.ready_file.empty()) check_ready_file(options.ready_file, options.directory);
  const std::optional<ClusterDescription> found = options.directory.description();
  if (found && options.fresh) {
    check_creation(options.birth);
  } else if (found) {
    refuse_contradiction(options, *found);
  } else {
    check_creation(options.directory, options.birth);
  }
  if (!options.without.empty() && (!found || options.fresh)) {
    fail_usage("--without applies only to an existing cluster: a new cluster starts all its nodes.",
               "Leave it out.");
  }
  if (!options.forced_node.empty() && (!found || options.fresh))
    fail_usage("--force-quorum applies only to an existing cluster.", "Leave it out.");
  if (options.netns && options.outside) {
    fail_usage(
        "--listen and --netns cannot be combined: other machines cannot reach a private network "
        "namespace.",
        "Leave one of them out.");
  }
  if (options.winrm) remote_executable();
  if (!options.netns) return;
  if (const auto error = ClusterNetwork::try_out()) fail(*error);
}

void send_report(int channel, const json::object& report) {
  const std::string line = json::serialize(report) + "\n";
  // Nobody reads it when the caller was interrupted; the cluster goes on all the same.
  if (::write(channel, line.data(), line.size()) < 0 && errno != EPIPE) ::_exit(kExitFailed);
  ::close(channel);
}

void detach_streams(const ClusterDirectory& directory) {
  const int input = ::open("/dev/null", O_RDONLY);
  const int log = ::open(directory.supervisor_log().c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
  if (input < 0 || log < 0) fail_errno("Opening the supervisor's log failed", "Check the disk.");
  ::dup2(input, STDIN_FILENO);
  ::dup2(log, STDOUT_FILENO);
  ::dup2(log, STDERR_FILENO);
  ::close(input);
  ::close(log);
  if (::chdir("/") != 0) fail_errno("Leaving the current directory failed", "Try again.");
}

// The life of the supervisor's process; ends it.
[[noreturn]] void run_supervisor(const LaunchOptions& options,
                                 const ClusterDescription& description, int channel,
                                 Watchdog& watchdog) {
  ::signal(SIGPIPE, SIG_IGN);
  bool reported = false;
  int status = 0;
  try {
    watchdog.announce_supervisor();
    detach_streams(options.directory);
    SupervisorOptions supervisor{options, description};
    supervisor.on_ready = [&](const json::object& endpoints) {
      reported = true;
      send_report(channel, {{"ready", endpoints}});
    };
    status = supervise(std::move(supervisor));
  } catch (const Failure& failure) {
    status = failure.exit;
    print_error(failure.error, false);
    if (!reported) {
      send_report(channel, {{"error", to_json(failure.error)}, {"exit", failure.exit}});
    }
  } catch (const std::exception& error) {
    status = kExitFailed;
    std::cerr << "failsim: the supervisor stopped: " << error.what() << "\n";
  }
  std::cerr << std::flush;
  ::_exit(status);
}

// Forks the supervisor; returns in the caller alone, with the end of the pipe that it reports on.
int fork_supervisor(const LaunchOptions& options, const ClusterDescription& description,
                    Life life, Watchdog& watchdog) {
  int channel[2];
  if (::pipe2(channel, O_CLOEXEC) != 0) fail_errno("Opening a pipe failed", "Try again.");
  std::cout << std::flush;
  const pid_t caller = ::getpid();
  const pid_t child = ::fork();
  if (child < 0) fail_errno("Starting the supervisor failed", "Check the process limit.");
  if (child > 0) {
    ::close(channel[1]);
    if (life == Life::kUntilDown) ::waitpid(child, nullptr, 0);
    return channel[0];
  }
  ::close(channel[0]);
  ::setsid();
  if (life == Life::kUntilDown) {
    // A second fork: not a session leader, and adopted by init.
    if (::fork() != 0) ::_exit(0);
  } else {
    ::prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (::getppid() != caller) ::_exit(kExitFailed);
  }
  run_supervisor(options, description, channel[1], watchdog);
}

json::object receive_report(int channel, const ClusterDirectory& directory) {
  std::string text;
  char buffer[4096];
  while (text.find('\n') == std::string::npos) {
    const ssize_t got = ::read(channel, buffer, sizeof buffer);
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) break;
    text.append(buffer, static_cast<std::size_t>(got));
  }
  ::close(channel);
  const json::object report = parse_object(text).value_or(json::object{});
  if (report.contains("ready")) return object_in(report, "ready");
  if (report.contains("error")) {
    throw Failure{error_from_json(object_in(report, "error")),
                  static_cast<int>(number_in(report, "exit"))};
  }
  fail(
      Code::kNodeNotAvailable,
      "The supervisor ended before the cluster was ready: " + last_line(directory.supervisor_log()),
      "Its log is " + directory.supervisor_log().string() + ".");
}

}  // namespace

json::object launch_in_background(const LaunchOptions& options, Life life) {
  check(options);
  int channel = -1;
  {
    Watchdog watchdog(options);
    const DirectoryLock lock = watchdog.lock_directory();
    const ClusterDescription description = prepare(options);
    channel = fork_supervisor(options, description, life, watchdog);
  }
  set_interrupt_note("The cluster is still starting; stop it with: failsim down --dir " +
                     shell_word(options.directory.path().string()) + "\n");
  json::object endpoints = receive_report(channel, options.directory);
  set_interrupt_note("");
  return endpoints;
}

int launch_in_foreground(const LaunchOptions& options, bool follow_logs,
                         const std::function<void(const json::object&)>& on_ready) {
  check(options);
  Watchdog watchdog(options);
  const DirectoryLock lock = watchdog.lock_directory();
  watchdog.announce_supervisor();
  return supervise({options, prepare(options), std::nullopt, follow_logs, on_ready});
}

bool take_down(const ClusterDirectory& directory) {
  if (directory.runs_in_other_namespace()) {
    fail(Code::kAccessDenied,
         "The cluster's processes are not visible from here, as in a VM's program or a container.",
         "Stop the cluster from where it was started.");
  }
  const std::optional<ClusterDescription> description = directory.description();
  const std::optional<RunningProcesses> running = directory.processes();
  bool any = false;
  if (running && is_alive(running->supervisor)) {
    any = true;
    try {
      command_supervisor(directory, {{"command", "down"}});
    } catch (const Failure&) {
      // It hangs or is ending: its end below says which.
      send_signal(running->supervisor, SIGTERM);
    }
    wait_or_kill(running->supervisor);
  }
  any |= kill_leftovers(directory);
  Registry(state_directory()).forget(directory.path());
  if (const auto tie = read_tie(directory); tie && !tie->is_temporary) untie(directory);
  return any && description.has_value();
}

void purge(const ClusterDirectory& directory) {
  const DirectoryLock lock = DirectoryLock::take(directory);
  kill_sandboxes(directory);
  remove_content(directory);
  if (const std::optional<Tie> tie = untie(directory)) remove_created_directories(directory, *tie);
}

}  // namespace failsim::cli
