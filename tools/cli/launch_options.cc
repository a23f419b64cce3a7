#include "tools/cli/launch_options.h"

#include <climits>
#include <cstdlib>

#include <boost/algorithm/string/split.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <unistd.h>

#include "cluster/base/units.h"
#include "cluster/property/profile.h"
#include "cluster/state/node_names.h"
#include "tools/backend/gateway.h"
#include "tools/backend/virtual/virtual_backend.h"
#include "tools/cli/import_option.h"
#include "tools/scenario/processes/wait_command.h"

namespace failsim::cli {
namespace {

constexpr std::uint16_t kOutsidePort = 7443;
constexpr std::uint64_t kSmallestRecordLimit = std::uint64_t{1} << 20;

std::string cluster_name(const Context& context, const Arguments& arguments) {
  if (arguments.given("--name")) return arguments.text("--name");
  return context.options().cluster.empty() ? kDefaultClusterName : context.options().cluster;
}

std::optional<std::uint64_t> record_limit(const Arguments& arguments) {
  const bool limited = arguments.given("--record-limit");
  if (arguments.flag("--no-record")) {
    if (!arguments.flag("--record") && !limited) return 0;
    fail_usage("--no-record contradicts --record and --record-limit.", "Give one of them.");
  }
  if (!arguments.flag("--record") && !limited) return std::nullopt;
  const std::uint64_t limit = arguments.size("--record-limit");
  if (limit >= kSmallestRecordLimit) return limit;
  fail_usage("--record-limit: a recording needs at least " + show_size(kSmallestRecordLimit) + ".",
             "Write it like --record-limit 256MiB.");
}

std::optional<node::Endpoint> outside(const Arguments& arguments) {
  if (!arguments.given("--listen")) return std::nullopt;
  const std::string text = arguments.text("--listen");
  const auto endpoint = node::parse_endpoint(text, kOutsidePort);
  if (endpoint && endpoint->port + kMaximumNodes <= 65536) return endpoint;
  fail_usage("--listen \"" + shortened(text) + "\" is not a local address with a port.",
             "Write it like --listen 0.0.0.0:" + std::to_string(kOutsidePort) +
                 "; each additional node uses the next port.");
}

std::optional<node::Endpoint> winrm_asked(const Arguments& arguments) {
  if (!arguments.given("--winrm")) return std::nullopt;
  const std::string text = arguments.text("--winrm");
  if (auto endpoint = parse_gateway_endpoint(text)) return endpoint;
  fail_usage("--winrm \"" + shortened(text) + "\" is neither a port nor an address with a port.",
             "Write it like --winrm, --winrm 0 for any free port, or --winrm 0.0.0.0:5986.");
}

fs::path ready_file_asked(const Arguments& arguments) {
  if (!arguments.given("--ready-file")) return {};
  const std::string text = arguments.text("--ready-file");
  if (text.empty()) fail_usage("--ready-file is empty.", "Name a file.");
  return fs::absolute(text);
}

// Reads an option that takes a count, or names that are separated by commas. Returns the count.
std::uint32_t count_or_names(const Arguments& arguments, const std::string& option,
                             std::uint32_t most, NameObjects name_objects, ClusterNames& names) {
  const std::string text = arguments.text(option);
  const bool is_count = text.find_first_not_of("0123456789+-.") == std::string::npos;
  if (is_count) return static_cast<std::uint32_t>(arguments.count(option, 1, most));
  std::vector<std::string> list;
  boost::split(list, text, [](char c) { return c == ','; });
  for (std::string& name : list) boost::trim(name);
  if (const auto error = name_objects(names, list)) {
    fail_usage(option + ": " + error->message, error->next);
  }
  if (list.size() > most) {
    fail_usage(option + ": " + counted(list.size(), "name") + " are too many.",
               "Give at most " + std::to_string(most) + ".");
  }
  return static_cast<std::uint32_t>(list.size());
}

void choose_backend(const Arguments& arguments, LaunchOptions& options) {
  const std::optional<ClusterDescription> found = options.directory.description();
  if (found && found->is_virtual) options.fresh = true;  // It has kept nothing.
  if (!arguments.given("--on") || arguments.text("--on") == "processes") return;
  if (arguments.text("--on") != "virtual") {
    fail_usage("--on cannot be \"" + shortened(arguments.text("--on")) + "\".",
               "Give virtual or processes.");
  }
  const std::string next = "Leave out one of the two options.";
  if (options.netns) {
    fail_usage("--netns cannot be combined with --on virtual: a simulation sends no packets.",
               next);
  }
  if (options.record_limit_bytes.value_or(0) != 0) {
    fail_usage("--record cannot be combined with --on virtual: only real processes are recorded.",
               "'failsim scenario record' works without it.");
  }
  options.birth.is_virtual = true;
  options.make_backend = virtual_backend_factory();
}

// Returns 0 if the parent has exited. The process that adopts an orphan is usually in another
// session, whereas a child inherits the session of its parent unless it starts its own.
pid_t original_parent() {
  const pid_t parent = ::getppid();
  const pid_t session = ::getsid(0);
  return session == ::getpid() || session == ::getsid(parent) ? parent : 0;
}

}  // namespace

std::optional<ProcessMark> exit_with_process(const Arguments& arguments) {
  const bool is_given = arguments.given("--exit-with");
  const std::string source = is_given ? "--exit-with" : "FAILSIM_EXIT_WITH";
  const char* const inherited = is_given ? nullptr : std::getenv(source.c_str());
  if (!is_given && (inherited == nullptr || *inherited == '\0')) return std::nullopt;
  const std::string text = is_given ? arguments.text(source) : inherited;
  const std::string next = "Give the ID of a running process, such as $$ in a shell.";
  if (text == "parent") {
    if (auto parent = mark_of(original_parent())) return parent;
    fail_usage(source + ": the parent process has exited, or is outside this container.", next);
  }
  const Result<std::uint64_t> pid = parse_count(text, 1, INT_MAX);
  if (!pid) {
    fail_usage(source + ": \"" + shortened(text) + "\" is neither a process ID nor `parent`.",
               next);
  }
  if (auto process = mark_of(static_cast<pid_t>(pid.value()))) return process;
  fail_usage(source + ": process " + text + " is not running.", next);
}

LaunchOptions launch_options(const Context& context, const Arguments& arguments) {
  const std::string name = cluster_name(context, arguments);
  check_name("cluster", name);
  const fs::path directory = context.options().directory.empty()
                                 ? default_directory(name)
                                 : fs::path(context.options().directory);
  LaunchOptions options{ClusterDirectory(fs::absolute(directory).lexically_normal()), {}};
  options.serve_wait = serve_wait;
  options.birth.name = name;
  ClusterNames& names = options.birth.names;
  count_or_names(arguments, "--sites", kLastSite, name_sites, names);
  options.birth.nodes = count_or_names(arguments, "--nodes", kMaximumNodes, name_nodes, names);
  options.birth.node_memory_bytes = arguments.size("--node-memory");
  if (options.birth.node_memory_bytes < (std::uint64_t{1} << 20)) {
    fail_usage("--node-memory: a node needs at least 1 MiB.", "Write it like --node-memory 4GiB.");
  }
  // A later property replaces an earlier one. The reader of an import applies this option itself.
  if (arguments.flag("--realistic") && !arguments.given("--import"))
    options.birth.properties.push_back("Profile=" + std::string(newest_profile().name));
  if (arguments.flag("--s2d")) options.birth.properties.emplace_back("S2DEnabled=1");
  if (arguments.given("--profile")) {
    const std::string profile = arguments.text("--profile");
    if (find_profile(profile) == nullptr) {
      fail_usage("--profile: there is no profile '" + profile + "'.",
                 "Choose " + profile_names() + ".");
    }
    options.birth.properties.push_back("Profile=" + profile);
  }
  if (arguments.given("--sites")) {
    const auto sites = count_or_names(arguments, "--sites",
                                      std::min(kLastSite, options.birth.nodes), name_sites, names);
    options.birth.properties.push_back("SiteCount=" + std::to_string(sites));
  }
  if (arguments.given("--networks")) {
    const auto networks =
        count_or_names(arguments, "--networks", kLastNetwork, name_networks, names);
    options.birth.properties.push_back("NetworkCount=" + std::to_string(networks));
  }
  for (const std::string& set : arguments.all("--set")) options.birth.properties.push_back(set);
  if (arguments.given("--seed")) {
    options.birth.seed = static_cast<std::uint32_t>(arguments.count("--seed", 0, UINT32_MAX));
  }
  options.name_given = arguments.given("--name");
  options.nodes_given = arguments.given("--nodes");
  options.node_memory_given = arguments.given("--node-memory");
  options.record_limit_bytes = record_limit(arguments);
  options.fresh = arguments.flag("--fresh");
  options.faults = !arguments.flag("--no-faults");
  if (!options.faults && arguments.flag("--faults")) {
    fail_usage("--no-faults contradicts --faults.", "Give one of them.");
  }
  options.outside = outside(arguments);
  options.netns = arguments.flag("--netns");
  options.without = arguments.all("--without");
  if (arguments.given("--force-quorum")) options.forced_node = arguments.text("--force-quorum");
  options.winrm = winrm_asked(arguments);
  options.sandbox_memory = sandbox_memory(arguments);
  if (arguments.given("--sandbox-memory") && !options.winrm && !arguments.given("--script")) {
    fail_usage("--sandbox-memory has no effect without --winrm.", "Add --winrm.");
  }
  options.strict = arguments.flag("--strict");
  options.ready_file = ready_file_asked(arguments);
  choose_backend(arguments, options);
  return options;
}

Argument realistic_option() {
  return flag("--realistic",
              "Use the profile of the newest Windows Server, unless an option or a file names "
              "another (see docs/reference/realistic.md)");
}

Argument s2d_option() {
  return flag("--s2d",
              "Store the volumes on the nodes' own disks with Storage Spaces Direct (see "
              "docs/how-to/storage-spaces-direct.md)");
}

Argument sandbox_memory_option() {
  return option("--sandbox-memory", "SIZE",
                "The memory limit of a remote client's PowerShell process and its background jobs",
                std::to_string(kDefaultSandboxMemory / kGibibyte) + "GiB");
}

std::uint64_t sandbox_memory(const Arguments& arguments) {
  constexpr std::uint64_t kSmallest = 512 * kMebibyte;
  constexpr std::uint64_t kLargest = 64 * kGibibyte;
  if (!arguments.given("--sandbox-memory")) return kDefaultSandboxMemory;
  const std::uint64_t bytes = arguments.size("--sandbox-memory");
  if (bytes >= kSmallest && bytes <= kLargest) return bytes;
  fail_usage(
      "--sandbox-memory must be from " + show_size(kSmallest) + " to " + show_size(kLargest) + ".",
      "Write it like --sandbox-memory 4GiB.");
}

std::vector<Argument> up_arguments() {
  return {
      option("-n,--nodes", "COUNT|NAMES",
             "The number of nodes in a new cluster, or their names, separated by commas", "3"),
      option("--sites", "COUNT|NAMES",
             "The number of sites, or their names; nodes are assigned to them round-robin", "1"),
      option("--networks", "COUNT|NAMES",
             "The number of networks that connect the nodes, or their names", "1"),
      option("--name", "NAME", "The name of the cluster (default: failsim)"),
      repeated_option(
          "--import", "FILE",
          "Create the cluster from a cluster file, such as one written by `failsim export`, or "
          "from CSV files; repeat the option for each (see docs/reference/cluster-file.md)"),
      column_option(),
      encoding_option(),
      option(
          "--service", "FILE",
          "Start the services of this file in VMs, also in a cluster that runs already, and wait "
          "until they are ready (see docs/reference/services.md)"),
      option(
          "--on", "BACKEND",
          "`processes` runs real processes. `virtual` simulates the whole cluster in one process, "
          "skips time while a client waits, and keeps only its logs and events after `down`",
          "processes"),
      flag("--detach",
           "Run in the background; return when every node is Up and a leader is elected"),
      option("--exit-with", "PID|parent",
             "Stop the cluster when this process exits or is killed, and delete the cluster if "
             "this command created it (default: FAILSIM_EXIT_WITH)"),
      option("--ready-file", "FILE",
             "Write the cluster's addresses, token and passwords to this JSON file. The file "
             "exists only while the cluster is ready"),
      option("--seed", "NUMBER",
             "The random seed of a new cluster; clusters with the same seed generate the same "
             "identifiers"),
      flag("--fresh", "Delete the cluster's existing data and create a new cluster"),
      repeated_option("--without", "NODE", "Do not start this node; may be repeated"),
      option("--force-quorum", "NODE",
             "Convert the cluster of an older release from this node's copy of the cluster "
             "database, without a quorum of copies. Changes that this copy lacks are lost"),
      repeated_option("--set", "NAME=VALUE", "Set a property of a new cluster; may be repeated"),
      option("--profile", "RELEASE",
             "Create the cluster with the defaults of Windows Server 2012R2, 2016, 2019, 2022 or "
             "2025. Without this option the profile is `fast`, which fails over within seconds"),
      realistic_option(),
      s2d_option(),
      option("--node-memory", "SIZE", "The memory available to VMs on each node of a new cluster",
             "4GiB"),
      flag("--faults", "Allow fault injection (the default)"),
      flag("--no-faults", "Disable fault injection, for example on a shared cluster"),
      option("--listen", "ADDRESS[:PORT]",
             "Also serve the HTTP API to other machines over TLS. The first node listens on PORT "
             "(default: 7443), and the other nodes listen on the following ports"),
      optional_option("--winrm", "[ADDRESS:]PORT",
                      "Serve WinRM clients at this address (default: 127.0.0.1:5985). An address "
                      "other than loopback uses TLS. Port 0 selects a free port"),
      sandbox_memory_option(),
      flag("--strict",
           "Return an error when a remote client asks for something that is not simulated"),
      flag("--netns",
           "Run each process in its own network namespace, so that network faults act on real "
           "packets (needs root)"),
      flag("--record",
           "Record the inputs of every node from now on, for `failsim replay` and `failsim "
           "check`"),
      option("--record-limit", "SIZE",
             "Record the inputs of every node, and stop a node's recording when it reaches this "
             "size",
             "256MiB"),
      flag("--no-record", "Stop recording")};
}

}  // namespace failsim::cli
