#include "tools/backend/birth.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <chrono>
#include <deque>
#include <future>

#include <arpa/inet.h>
#include <fcntl.h>
#include <google/protobuf/util/json_util.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/base/random.h"
#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/hardware/stored_json.h"
#include "cluster/property/clusprop.h"
#include "cluster/property/property_table.h"
#include "cluster/state/node_names.h"
#include "cluster/state/seeded.h"
#include "storage/conversion/settings.h"
#include "tools/backend/client/registry.h"
#include "tools/backend/computer_records.h"
#include "tools/backend/owned_files.h"
#include "tools/backend/tie.h"
#include "tools/base/draft.h"
#include "tools/base/errors.h"
#include "tools/base/spawn.h"

namespace failsim::cli {
namespace {

// The second number of our addresses: away from the lower ones, which people use by hand.
constexpr std::uint32_t kFirstNet = 64;
constexpr std::uint32_t kNets = 63;

// Whether a socket of this type may be bound there. SO_REUSEADDR, as servers do: a connection that
// is merely in TIME_WAIT does not hold the port.
bool can_bind(const std::string& address, std::uint16_t port, int type) {
  const int probe = ::socket(AF_INET, type | SOCK_CLOEXEC, 0);
  if (probe < 0) fail_errno("Opening a socket failed", "Check the limit of open files.");
  const int on = 1;
  if (type == SOCK_STREAM) ::setsockopt(probe, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  sockaddr_in there = {};
  there.sin_family = AF_INET;
  there.sin_port = htons(port);
  ::inet_pton(AF_INET, address.c_str(), &there.sin_addr);
  const bool bound = ::bind(probe, reinterpret_cast<sockaddr*>(&there), sizeof there) == 0;
  ::close(probe);
  return bound;
}

// One NAME=VALUE, checked against the table of cluster properties.
pb::Bootstrap::Property parse_property(const std::string& text) {
  const std::size_t equals = text.find('=');
  if (equals == std::string::npos || equals == 0) {
    fail_usage("--set \"" + shortened(text) + "\" is not NAME=VALUE.",
               "Write it like --set SameSubnetDelay=250.");
  }
  const PropertySpec& spec = *must(lookup(ObjectKind::kCluster, text.substr(0, equals)));
  const Result<Value> value = parse(spec, text.substr(equals + 1));
  if (!value) throw Failure{value.error(), kExitUsage};
  if (const std::optional<Error> refused = check_client_write(spec, value.value())) {
    throw Failure{*refused, kExitUsage};
  }
  if (spec.name == kDisksJson) {
    const Result<std::vector<pb::Disk>> disks = read_disks_json(value.value().text());
    if (!disks) throw Failure{disks.error(), kExitUsage};
  }
  pb::Bootstrap::Property property;
  property.set_name(std::string(spec.name));
  property.set_value(must(encode_value(value.value())));
  return property;
}

std::uint64_t random_id() {
  const std::string digits = random_hex(8);
  std::uint64_t id = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), id, 16);
  return id == 0 ? 1 : id;  // 0 means "none" everywhere
}

pb::Bootstrap bootstrap_of(const ClusterDescription& description, const CreationOptions& options) {
  const std::optional<std::uint32_t> seed = options.seed;
  const std::vector<std::uint64_t>& sizes = options.memory_bytes_by_node;
  Random drawn(seed.value_or(0));
  pb::Bootstrap bootstrap;
  bootstrap.set_format(1);
  bootstrap.set_cluster_id(seed ? seeded_cluster_id(*seed) : random_id());
  bootstrap.set_cluster_name(description.name);
  bootstrap.set_recovery_epoch(1);
  for (std::uint32_t id = 1; id <= description.nodes; ++id) {
    pb::Bootstrap::Node* node = bootstrap.add_nodes();
    node->set_id(id);
    node->set_store_id(seed ? drawn.next() | 1 : random_id());
    node->set_address(description.node_address(id));
    node->set_memory_bytes(id <= sizes.size() ? sizes[id - 1] : description.node_memory_bytes);
  }
  for (const std::string& text : options.properties) {
    *bootstrap.add_properties() = parse_property(text);
  }
  add_names(bootstrap, options.names);
  if (options.amend_bootstrap) options.amend_bootstrap(bootstrap);
  return bootstrap;
}

void format_stores(const ClusterDirectory& directory, const ClusterDescription& description,
                   const std::vector<std::string>& options = {}) {
  const std::string node_program = node_executable().string();
  const auto format = [&](std::uint32_t id) {
    if (description.is_virtual) return make_directories(directory.node(id) / "db");
    std::vector<std::string> command = options;
    command.insert(command.begin(),
                   {node_program, "format", "--dir", directory.node(id).string(), "--node",
                    std::to_string(id), "--bootstrap", directory.bootstrap_file().string()});
    run_to_end(command, "Creating the cluster database of node-" + std::to_string(id),
               "Correct that and run `failsim up` again.");
  };
  constexpr std::size_t kAtOnce = 4;  // most of it is waiting for the disk
  std::deque<std::future<void>> formatting;
  for (std::uint32_t id = 1; id <= description.nodes; ++id) {
    formatting.push_back(std::async(std::launch::async, format, id));
    if (formatting.size() < kAtOnce) continue;
    formatting.front().get();
    formatting.pop_front();
  }
  for (std::future<void>& one : formatting) one.get();
}

void format_prepared_stores(const ClusterDirectory& directory,
                            const ClusterDescription& description, const pb::Bootstrap& bootstrap,
                            const CreationOptions& options) {
  const ClusterState state =
      write_initial_state(directory, bootstrap, options.prepare, options.start_time_ns);
  format_stores(directory, description, {"--state", directory.initial_state_file().string()});
  if (!description.is_virtual) remove_file(directory.initial_state_file());
  for (NodeId id = 1; id <= description.nodes; ++id) {
    if (state.node(id)->evicted()) directory.set_evicted(id, true);
  }
  const NodeId witness = state.cluster().witness();
  if (witness == kNoNode) return;
  if (description.is_virtual) return make_directories(directory.node(witness) / "db");
  make_member(directory, witness, node_name(witness));
}

// A marker says that what else lies there is ours, from a birth that did not end.
void clear_unfinished(const ClusterDirectory& directory) {
  for (std::uint32_t id = 1; id <= kLastMember; ++id)
    remove_owned_folder(directory, directory.node(id));
  remove_owned_folder(directory, directory.volume());
  release_reserved_instances(directory);
}

// A purge leaves the lock, and any files of the user. A new cluster may be created beside them.
bool was_purged(const ClusterDirectory& directory) {
  std::error_code absent;
  if (!fs::is_regular_file(fs::symlink_status(directory.lock_file(), absent))) return false;
  if (!fs::is_empty(directory.lock_file(), absent) && !read_tie(directory)) return false;
  std::vector<fs::path> owned = owned_files(directory);
  std::erase(owned, directory.supervisor_log());
  return owned.empty();
}

fs::path executable_called(const std::string& name) {
  std::error_code error;
  const fs::path self = fs::read_symlink("/proc/self/exe", error);
  const fs::path beside = self.parent_path() / name;
  const fs::path installed = self.parent_path().parent_path() / "libexec/failsim" / name;
  for (const fs::path& place : {beside, installed}) {
    if (!error && ::access(place.c_str(), X_OK) == 0) return place;
  }
  fail(Code::kNotFound,
       "The program " + name + " is missing: it belongs in " + beside.string() + " or " +
           installed.string() + ".",
       "Build or install all of failsim.");
}

}  // namespace

std::string free_subnet(const ClusterDirectory& directory, ClusterDescription description) {
  const auto start = static_cast<std::uint32_t>(stable_hash(directory.path().string()) >> 32);
  for (std::uint32_t i = 0; i < kNets * 256; ++i) {
    const std::uint32_t number = (start + i) % (kNets * 256);
    description.subnet =
        "127." + std::to_string(kFirstNet + number / 256) + "." + std::to_string(number % 256);
    if (!port_in_use(description)) return description.subnet;
  }
  fail(Code::kNoSystemResources, "No loopback network from 127.64.0 to 127.126.255 is free.",
       "Stop a cluster with: failsim down");
}

std::optional<std::string> port_in_use(const ClusterDescription& description) {
  const auto shown = [](const std::string& address, std::uint16_t port) {
    return address + " port " + std::to_string(port);
  };
  for (std::uint32_t id = 1; id <= description.nodes; ++id) {
    const std::string address = description.node_address(id);
    for (const std::uint16_t port : {kApiPort, kPeerPort, kMigrationPort}) {
      if (!can_bind(address, port, SOCK_STREAM)) return shown(address, port);
    }
    if (!can_bind(address, kPeerPort, SOCK_DGRAM)) return shown(address, kPeerPort) + " (UDP)";
  }
  if (!can_bind(description.control_address(), kApiPort, SOCK_STREAM)) {
    return shown(description.control_address(), kApiPort);
  }
  if (!can_bind(description.volume_address(), kVolumePort, SOCK_STREAM)) {
    return shown(description.volume_address(), kVolumePort);
  }
  return std::nullopt;
}

fs::path node_executable() {
  return executable_called("failsim-node");
}

fs::path remote_executable() {
  return executable_called("failsim-remote");
}

// A build has them beside its programs, a package two folders above.
std::optional<fs::path> shared_folder(const std::string& name) {
  const fs::path above = fs::read_symlink("/proc/self/exe").parent_path().parent_path();
  for (const fs::path& prefix : {above, above.parent_path()}) {
    const fs::path folder = prefix / "share/failsim" / name;
    if (fs::exists(folder)) return fs::canonical(folder);
  }
  return std::nullopt;
}

Result<fs::path> powershell_modules() {
  if (const std::optional<fs::path> folder = shared_folder("powershell")) return *folder;
  return Error{Code::kNotFound, "The PowerShell modules of failsim are missing.",
               "Build or install all of failsim."};
}

void check_creation(const CreationOptions& options) {
  for (const std::string& text : options.properties) parse_property(text);
  const NodeId namesake = options.names.find_node(options.name);
  if (namesake != kNoNode && options.names.node(namesake) != node_name(namesake)) {
    fail_usage("The cluster and one of its nodes are both called " + options.name + ".",
               "Choose another name for one of them.");
  }
  node_executable();
}

fs::path creation_marker(const ClusterDirectory& directory) {
  return directory.path() / "being-created";
}

void begin_creation(const ClusterDirectory& directory) {
  replace_file(creation_marker(directory), "");
}

void check_creation(const ClusterDirectory& directory, const CreationOptions& options) {
  check_creation(options);
  std::error_code error;
  if (fs::exists(creation_marker(directory), error) || was_purged(directory)) return;
  for (const fs::directory_entry& entry : fs::directory_iterator(directory.path(), error)) {
    const fs::path name = entry.path().filename();
    if (name == "lock" || name == "supervisor.log") continue;
    fail(Code::kAlreadyExists,
         "The directory " + directory.path().string() +
             " is not empty and does not contain a cluster.",
         "Choose an empty directory with --dir.");
  }
}

ClusterDescription create_cluster(const ClusterDirectory& directory,
                                  const CreationOptions& options) {
  check_creation(directory, options);
  clear_unfinished(directory);
  ClusterDescription description{options.name, "", options.nodes, options.node_memory_bytes};
  description.place = directory.place();
  description.names = options.names;
  description.is_virtual = options.is_virtual;
  description.subnet = free_subnet(directory, description);

  begin_creation(directory);
  const pb::Bootstrap bootstrap = bootstrap_of(description, options);
  std::string text;
  const auto status = google::protobuf::util::MessageToJsonString(bootstrap, &text);
  if (!status.ok()) fail(Code::kInvalidData, "The bootstrap cannot be written as JSON.", "");
  replace_file(directory.bootstrap_file(), text + "\n");
  replace_file(directory.token_file(), random_hex(32) + "\n");
  if (options.prepare) {
    format_prepared_stores(directory, description, bootstrap, options);
  } else {
    remove_file(directory.initial_state_file());  // A failed import may have left it.
    format_stores(directory, description);
  }
  directory.write_description(description);
  remove_file(creation_marker(directory));
  return description;
}

pb::Bootstrap bootstrap_for(const CreationOptions& options) {
  ClusterDescription description{options.name, "127.0.0", options.nodes, options.node_memory_bytes};
  description.is_virtual = true;
  return bootstrap_of(description, options);
}

pb::Bootstrap bootstrap_in(const ClusterDirectory& directory) {
  pb::Bootstrap bootstrap;
  const std::string text = read_file(directory.bootstrap_file()).value_or("");
  google::protobuf::util::JsonParseOptions options;
  options.ignore_unknown_fields = true;  // A stored file may have fields that are now reserved.
  if (google::protobuf::util::JsonStringToMessage(text, &bootstrap, options).ok())
    return conversion::converted_bootstrap(std::move(bootstrap));
  fail(Code::kInvalidData, directory.bootstrap_file().string() + " is missing or damaged.",
       "Restore it from a copy.");
}

// The store is made beside its place: what is there is whole.
void make_member(const ClusterDirectory& directory, NodeId member, const std::string& name,
                 std::optional<std::uint32_t> successor) {
  const fs::path place = directory.node(member);
  std::error_code error;
  std::optional<ClusterDescription> description = directory.description();
  if (description && description->is_virtual) {
    make_directories(place / "db");
  } else if (successor || !fs::exists(place / "db", error)) {
    const fs::path beside = place / "being-formatted";
    make_directories(place);
    fs::remove_all(beside, error);
    const DraftGuard guard(beside);
    run_to_end({node_executable().string(), "format", "--added", "--dir", beside.string(), "--node",
                std::to_string(member), "--generation", std::to_string(successor.value_or(0)),
                "--bootstrap", directory.bootstrap_file().string()},
               "Creating the cluster database of " + name,
               "Correct that, then: failsim node start " + name);
    if (!error) fs::remove_all(place / "db", error);
    if (!error) fs::rename(beside / "db", place / "db", error);
  }
  if (error) {
    fail(Code::kWriteFault, place.string() + " cannot be created: " + error.message() + ".",
         "Correct that, then: failsim node start " + name);
  }
  if (successor) {
    remove_computer_records(directory, member);
    directory.set_generation(member, *successor);
  }
  directory.set_evicted(member, false);
  if (is_witness(member)) return;
  if (!description) return;
  description->nodes = std::max(description->nodes, member);
  ClusterNames& names = description->names;
  names.name_node(member, name);
  // A restored backup can bring back an evicted node whose name a later node had taken.
  for (NodeId other = 1; other <= description->nodes; ++other) {
    if (other != member && failsim::folded(names.node(other)) == failsim::folded(name))
      names.name_node(other, "");
  }
  directory.write_description(*description);
}

std::int64_t default_start_time_ns() {
  const auto midnight = std::chrono::ceil<std::chrono::days>(std::chrono::system_clock::now());
  return std::chrono::nanoseconds(midnight.time_since_epoch()).count();
}

ClusterDescription settle_copy(const ClusterDirectory& directory, ClusterDescription description) {
  description.subnet = free_subnet(directory, description);
  replace_file(directory.token_file(), random_hex(32) + "\n");
  remove_file(directory.secret_file());  // it gets another one
  description.place = directory.place();
  directory.write_description(description);
  return description;
}

}  // namespace failsim::cli
