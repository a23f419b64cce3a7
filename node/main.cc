// failsim-node: one node of a cluster, the formatting of its store, and the shared volume.
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include <CLI/CLI.hpp>
#include <boost/json/serialize.hpp>
#include <rocksdb/env.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/incarnation.h"
#include "cluster/state/cluster_state.h"
#include "cluster/state/node_ids.h"
#include "node/base/address.h"
#include "node/base/boottime.h"
#include "node/base/log.h"
#include "node/faults/blank_disk.h"
#include "node/faults/faulty_disk.h"
#include "node/faults/switchboard.h"
#include "node/guard/certificate.h"
#include "node/guard/secret.h"
#include "node/loop/recorder.h"
#include "node/runtime/forced_start.h"
#include "node/runtime/node_files.h"
#include "node/runtime/runtime.h"
#include "node/volume/volume_main.h"
#include "storage/backup.h"
#include "storage/conversion/directory.h"
#include "storage/conversion/settings.h"
#include "storage/failpoint_board.h"
#include "storage/posix_file.h"
#include "storage/recording.h"
#include "storage/rocks_store.h"

namespace failsim::node {
namespace {

struct FormatOptions {
  std::string directory;
  NodeId node = kNoNode;
  std::string bootstrap_file;
  std::string state_file;
  bool is_added = false;
  std::uint32_t generation = 0;
};

struct ReplaceOptions {
  std::string directory;
  std::string next;
};

struct RunOptions {
  RuntimeConfig config;  // It has the options that need no further work.
  std::string token_file;
  std::string volume;
  std::optional<std::uint32_t> instance;
  bool record = false;
  std::uint64_t record_limit_bytes = kDefaultRecordLimitBytes;
  bool faults = false;
  std::string listen;
  bool forces_quorum = false;
  bool leaves_service_stopped = false;
  std::string backup_file;
};

int refuse(const Error& error) {
  const std::string next = error.next.empty() ? "" : " " + error.next;
  std::fprintf(stderr, "failsim-node: %s%s\n", error.message.c_str(), next.c_str());
  return kExitRefused;
}

std::string store_path(const std::string& directory) {
  return directory + "/db";
}

// A witness that is formatted anew is another voter.
StoreId store_of_witness() {
  std::random_device device;
  return (StoreId{device()} << 32) | device() | 1;
}

int format(const FormatOptions& options) {
  auto bootstrap = read_bootstrap(options.bootstrap_file);
  if (!bootstrap) return refuse(bootstrap.error());
  const bool may_be_added =
      options.is_added && options.node != kNoNode && options.node <= kLastMember;
  const auto& nodes = bootstrap.value().nodes();
  if (std::ranges::count(nodes, options.node, &pb::Bootstrap::Node::id) == 0 && !may_be_added) {
    return refuse({Code::kNodeNotFound,
                   "The bootstrap file " + options.bootstrap_file + " has no node " +
                       std::to_string(options.node) + ".",
                   "Give the number of a node that is listed in that file."});
  }
  std::error_code failure;
  std::filesystem::create_directories(options.directory, failure);
  if (failure) {
    return refuse({Code::kWriteFault,
                   "The node directory " + options.directory +
                       " cannot be created: " + failure.message() + ".",
                   "Choose another one."});
  }
  auto lock = lock_directory(options.directory, "a node");
  if (!lock) return refuse(lock.error());
  StoreIdentity identity;
  identity.node = options.node;
  identity.store_id = is_witness(options.node)
                          ? store_of_witness()
                          : store_id_of(bootstrap.value(), options.node, options.generation);
  identity.bootstrap = conversion::converted_bootstrap(bootstrap.value());
  const auto format_with = [&](const Recovered& content) {
    const auto error = RocksStore::format(store_path(options.directory), identity, {}, content);
    return error ? refuse(*error) : kExitDone;
  };
  if (options.state_file.empty()) return format_with({});
  const Result<Recording> state = read_backup(options.state_file, identity.bootstrap);
  return state ? format_with(state.value().recovered()) : refuse(state.error());
}

// Changes nothing, and may be done while the node runs.
int dump(const std::string& directory) {
  const auto content = RocksStore::look(conversion::store_to_read(directory));
  if (!content) return refuse(content.error());
  if (content.value().damage) return refuse(*content.value().damage);
  const auto error =
      append_all(FileDescriptor(STDOUT_FILENO), "standard output", encode_store(content.value()));
  return error ? refuse(*error) : kExitDone;
}

// Prints one JSON object, which is either the result or the error.
int convert(conversion::DirectoryOptions options) {
  options.now_ns =
      std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
  const Result<bool> result = conversion::convert_directory(options);
  using boost::json::object;
  const object answer = result ? object{{"is_converted", result.value()}}
                               : object{{"code", static_cast<std::uint32_t>(result.error().code)},
                                        {"message", result.error().message},
                                        {"next", result.error().next}};
  std::puts(boost::json::serialize(answer).c_str());
  return result ? kExitDone : kExitRefused;
}

int prepare_disk(const ReplaceOptions& options) {
  const auto error = prepare_replacement(store_path(options.directory), store_path(options.next));
  return error ? refuse(*error) : kExitDone;
}

std::optional<Error> misplaced(const std::string& directory, const std::string& why) {
  return Error{Code::kInvalidData,
               "The cluster database in " + directory + " does not belong here: " + why + ".",
               "Move each node's directory back to its original place, or format a new database."};
}

// A directory that was copied or moved must not vote or run guests under a name that is not its
// own.
std::optional<Error> wrong_store(const std::string& directory, const StoreIdentity& identity) {
  if (!generation_of_owner(identity)) {
    return misplaced(directory, "it is not the database that the cluster was created with for " +
                                    node_name(identity.node));
  }
  const auto path = std::filesystem::absolute(directory).lexically_normal();
  const auto place = path.filename().empty() ? path.parent_path() : path;
  const std::string place_name = place.filename().string();
  const bool is_named = place_name.starts_with("node-") || place_name.ends_with("-witness");
  if (is_named && place_name != node_name(identity.node)) {
    return misplaced(directory, "it belongs to " + node_name(identity.node));
  }
  const std::string bootstrap_file = (place.parent_path() / "bootstrap.json").string();
  if (!std::filesystem::exists(bootstrap_file)) return std::nullopt;
  const auto bootstrap = read_bootstrap(bootstrap_file);
  if (!bootstrap) return bootstrap.error();
  if (bootstrap.value().cluster_id() != identity.bootstrap.cluster_id()) {
    return misplaced(directory, "it belongs to the cluster '" + identity.bootstrap.cluster_name() +
                                    "', not to the one described in " + bootstrap_file);
  }
  return std::nullopt;
}

int run(const RunOptions& options) {
  defer_leaving();
  RuntimeConfig config = options.config;
  const std::optional<Endpoint> volume = parse_endpoint(options.volume);
  if (!volume) {
    return refuse({Code::kInvalidParameter,
                   "The volume's endpoint '" + options.volume + "' is not ADDRESS:PORT.",
                   "Give for example --volume 127.1.1.254:3260."});
  }
  config.volume_address = volume->address;
  config.volume_port = volume->port;
  auto token = read_token(options.token_file);
  if (!token) return refuse(token.error());
  config.token = token.take();
  auto secret = open_secret(directory_above(config.directory));
  if (!secret) return refuse(secret.error());
  config.secret = secret.take();
  if (!options.listen.empty()) {
    const auto outside = parse_endpoint(options.listen);
    if (!outside) {
      return refuse({Code::kInvalidParameter,
                     "The address '" + options.listen + "' is not ADDRESS:PORT.",
                     "Give for example --listen 0.0.0.0:7443."});
    }
    auto certificate = open_certificate(directory_above(config.directory));
    if (!certificate) return refuse(certificate.error());
    config.outside = *outside;
    config.tls = certificate.take();
  }
  if (!std::filesystem::is_directory(config.directory)) {
    return refuse(
        {Code::kNotFound, "There is no node directory " + config.directory + ".",
         "Create a cluster database there with 'failsim-node format', or check the path."});
  }
  auto lock = lock_directory(config.directory, "a node");
  if (!lock) return refuse(lock.error());
  std::optional<Switchboard> switchboard;
  std::unique_ptr<FailpointBoard> failpoints;
  std::unique_ptr<SyncLedger> ledger;
  std::unique_ptr<rocksdb::Env> disk;
  RocksStoreOptions store_options;
  if (options.faults) {
    switchboard.emplace(true_boottime_now, std::random_device()());
    switchboard->spare_this_thread();
    auto created = SyncLedger::create(store_path(config.directory));
    if (!created) return refuse(created.error());
    ledger = created.take();
    disk = faulty_disk(*switchboard, *ledger);
    store_options.env = disk.get();
    config.faults = &*switchboard;
    auto board = FailpointBoard::open(directory_above(config.directory));
    if (!board) return refuse(board.error());
    failpoints = board.take();
    config.failpoints = failpoints.get();
  }
  const std::uint32_t instance = options.instance ? *options.instance : std::random_device()();
  store_options.instance = instance;
  auto opened = RocksStore::open(store_path(config.directory), store_options);
  if (!opened) return refuse(opened.error());
  const std::unique_ptr<RocksStore> store = opened.take();
  if (auto error = wrong_store(config.directory, store->identity())) return refuse(*error);
  auto found = store->recover();
  if (!found) return refuse(found.error());
  Recovered recovered = found.take();
  if (options.forces_quorum) {
    const auto error = force_quorum_on(config, *store, recovered, options.backup_file);
    if (error) return refuse(*error);
  }
  config.starts_service = !options.leaves_service_stopped;
  config.count_start = std::bind_front(&RocksStore::count_start, store.get());
  if (switchboard) {
    std::vector<NodeId> nodes;
    for (const auto& node : store->identity().bootstrap.nodes()) nodes.push_back(node.id());
    switchboard->set_place(store->identity().node, std::move(nodes),
                           layout_of(store->identity().bootstrap));
  }
  const StoreIdentity& identity = store->identity();
  config.incarnation = make_incarnation(*generation_of_owner(identity), identity.starts, instance);
  if (options.record) config.record_limit_bytes = options.record_limit_bytes;
  const auto exit_code = run_node(config, *store, recovered);
  return exit_code ? exit_code.value() : refuse(exit_code.error());
}

int main_of(int argc, char** argv) {
  CLI::App app{"One node of a failsim cluster, or its shared volume.", "failsim-node"};
  app.set_version_flag("--version", "failsim-node " FAILSIM_VERSION);
  app.require_subcommand(1);

  FormatOptions format_options;
  CLI::App* const format_verb =
      app.add_subcommand("format", "Create a node's copy of the cluster database");
  format_verb->add_option("--dir", format_options.directory, "Directory of the node")->required();
  format_verb->add_option("--node", format_options.node, "Number of the node")->required();
  format_verb
      ->add_option("--bootstrap", format_options.bootstrap_file, "The cluster's bootstrap.json")
      ->required();
  format_verb->add_option("--state", format_options.state_file,
                          "The state that all nodes start from, in the format of a backup");
  format_verb->add_flag("--added", format_options.is_added,
                        "Format for a node or witness that is added to an existing cluster");
  format_verb
      ->add_option("--generation", format_options.generation,
                   "How many evicted nodes had the ID before")
      ->check(CLI::Range(0u, kLastGeneration));

  std::string dumped_directory;
  CLI::App* const dump_verb = app.add_subcommand(
      "dump", "Print a node's cluster database, in the binary format that starts a recording");
  dump_verb->add_option("--dir", dumped_directory, "Directory of the node")->required();

  conversion::DirectoryOptions convert_options;
  CLI::App* const convert_verb = app.add_subcommand(
      "convert", "Convert the databases of a stopped cluster that an older release wrote");
  convert_verb->add_option("--dir", convert_options.directory, "Directory of the cluster")
      ->required();
  convert_verb->add_option("--cluster-id", convert_options.cluster_id, "ID in its bootstrap.json")
      ->required();
  convert_verb->add_option("--started", convert_options.started,
                           "Numbers of the nodes whose databases must be readable");
  convert_verb->add_option("--force-quorum", convert_options.forced,
                           "Number of the node whose copy becomes authoritative");
  convert_verb->add_flag("--snapshot", convert_options.is_snapshot, "The directory is a snapshot");

  ReplaceOptions replace_options;
  CLI::App* const replace_verb = app.add_subcommand(
      "prepare-disk", "Prepare a database to replace a stopped node's, for the fault disk-replace");
  replace_verb->add_option("--dir", replace_options.directory, "Directory of the node")->required();
  replace_verb
      ->add_option("--next", replace_options.next,
                   "Directory of the replacement; a missing database is created empty")
      ->required();

  RunOptions run_options;
  CLI::App* const run_verb = app.add_subcommand("run", "Run a node in the foreground");
  run_verb->add_option("--dir", run_options.config.directory, "Directory of the node")->required();
  run_verb
      ->add_option("--token-file", run_options.token_file,
                   "File that contains the token of the HTTP API")
      ->required();
  run_verb->add_option("--volume", run_options.volume, "ADDRESS:PORT of the shared volume")
      ->required();
  run_verb->add_option("--subnet", run_options.config.subnet,
                       "The cluster's subnet (127.X.Y), if it has changed since formatting");
  run_verb->add_option("--instance", run_options.instance,
                       "Instance number of this process, used to report its exit");
  run_verb->add_flag("--record", run_options.record,
                     "Record every event in the node's directory, for 'failsim replay'");
  run_verb
      ->add_option("--record-limit", run_options.record_limit_bytes,
                   "Maximum size of a recording in bytes [268435456]")
      ->check(CLI::PositiveNumber);

  CLI::Option* const forced = run_verb->add_flag(
      "--force-quorum", run_options.forces_quorum,
      "Force quorum: this node's copy of the cluster database becomes authoritative");
  run_verb
      ->add_flag("--prevent-quorum", run_options.config.prevents_quorum,
                 "Prevent quorum: join a running cluster, but never form one")
      ->excludes(forced);
  run_verb
      ->add_option("--backup", run_options.backup_file,
                   "Force quorum with this backup instead of the node's own database")
      ->needs(forced);
  run_verb
      ->add_flag("--campaign", run_options.config.campaigns,
                 "Start an election at once; only when all nodes start together")
      ->excludes("--record");
  run_verb->add_flag("--wait-for-others", run_options.config.waits_for_others,
                     "Load the database, then stop until the signal SIGCONT arrives");
  run_verb->add_flag("--no-service", run_options.leaves_service_stopped,
                     "Leave the Cluster service stopped until the supervisor starts it");
  run_verb->add_flag("--intercept", run_options.config.is_intercepted,
                     "Show every request to a fault sweep before and after serving it");
  run_verb->add_flag("--faults", run_options.faults, "Allow fault injection into this process");
  run_verb
      ->add_option("--api-socket", run_options.config.api_socket,
                   "Descriptor of an inherited socket that listens for the HTTP interface")
      ->check(CLI::NonNegativeNumber);

  run_verb->add_option("--listen", run_options.listen,
                       "ADDRESS:PORT where the HTTP interface is served to other machines, "
                       "encrypted by the certificate in the cluster's directory");

  // Taken before; here only so that the help tells of it.
  app.add_subcommand("volume", "Run the shared volume in the foreground");

  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : kExitUsage;
  }
  if (*format_verb) return format(format_options);
  if (*convert_verb) return convert(convert_options);
  if (*replace_verb) return prepare_disk(replace_options);
  return *dump_verb ? dump(dumped_directory) : run(run_options);
}

}  // namespace
}  // namespace failsim::node

int main(int argc, char** argv) {
  // A peer that hangs up and a file that may not grow are errors of the call, not of the process.
  ::signal(SIGPIPE, SIG_IGN);
  ::signal(SIGXFSZ, SIG_IGN);
  ::umask(077);  // what a cluster writes is for its owner
  try {
    if (argc > 1 && std::string(argv[1]) == "volume") {
      return failsim::node::volume_main(argc - 1, argv + 1);
    }
    return failsim::node::main_of(argc, argv);
  } catch (const std::exception& exception) {
    failsim::node::log(failsim::node::Level::kError,
                       std::string("The process cannot continue: ") + exception.what());
    return failsim::node::kExitRefused;
  }
}
