// Creates a cluster on disk for `failsim up`: its addresses, bootstrap file and token, and each
// node's copy of the cluster database.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/names.h"
#include "cluster/proto/state.pb.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/initial_state.h"

namespace failsim::cli {

struct CreationOptions {
  std::string name;
  std::uint32_t nodes = 3;
  std::uint64_t node_memory_bytes = kDefaultNodeMemory;
  std::vector<std::string> properties;               // NAME=VALUE of the cluster
  std::optional<std::uint32_t> seed = std::nullopt;  // of its identifiers; none: they are random
  // Of node-1, node-2 and so on, where they differ; the others have `node_memory_bytes`.
  std::vector<std::uint64_t> memory_bytes_by_node = {};
  ClusterNames names = {};
  PrepareState prepare = nullptr;  // Without it, the cluster starts empty.
  bool is_virtual = false;         // The folders of its databases stay empty.
  // Adds what only an imported cluster has to the finished bootstrap.
  std::function<void(pb::Bootstrap&)> amend_bootstrap = nullptr;
  // A virtual cluster starts at this Unix time. With a seed, it is then the same at each creation.
  std::optional<std::int64_t> start_time_ns = std::nullopt;
};

// Returns the next midnight in UTC, so that no file on this machine is from the cluster's future.
std::int64_t default_start_time_ns();

// Throws a Failure unless every property is known and in range. Writes nothing.
void check_creation(const CreationOptions& options);
// Also checks that the directory is missing, is empty, or contains an interrupted creation.
void check_creation(const ClusterDirectory& directory, const CreationOptions& options);
// Marks the directory as containing a cluster that is being created, regardless of other files.
void begin_creation(const ClusterDirectory& directory);
fs::path creation_marker(const ClusterDirectory& directory);

// Creates the cluster in an existing directory. An interrupted creation starts over.
ClusterDescription create_cluster(const ClusterDirectory& directory,
                                  const CreationOptions& options);

// Returns the settings of a simulated cluster that has no directory. They depend only on the
// options if these have a seed.
pb::Bootstrap bootstrap_for(const CreationOptions& options);
// Returns the settings that the cluster was created with.
pb::Bootstrap bootstrap_in(const ClusterDirectory& directory);

// Creates the database of an added node or a witness, unless it exists, and records its name.
// With `successor`, the node takes over the ID with that generation, and gets an empty database.
void make_member(const ClusterDirectory& directory, NodeId member, const std::string& name,
                 std::optional<std::uint32_t> successor = std::nullopt);

// Assigns new addresses, a new secret and a new token to a cluster whose directory was copied.
ClusterDescription settle_copy(const ClusterDirectory& directory, ClusterDescription description);

// The first address and port of the cluster that something else uses, as "127.X.Y.1 port 7080";
// nothing if all are free.
std::optional<std::string> port_in_use(const ClusterDescription& description);

// Returns a subnet "127.X.Y" in which all addresses and ports of the cluster are free.
std::string free_subnet(const ClusterDirectory& directory, ClusterDescription description);

// A file in the cluster's directory: the page that `failsim ui` last opened in the browser.
inline constexpr const char* kLinkFile = "open.html";
// A file in the cluster's directory: the names in an imported file, if the cluster cannot use them.
inline constexpr const char* kNamesFile = "names.json";

// Returns the path of failsim-node, which is beside this executable or was installed with it.
fs::path node_executable();
// Returns the path of failsim-remote, which is found in the same way.
fs::path remote_executable();
// Returns the folder that contains the PowerShell modules.
Result<fs::path> powershell_modules();
// Returns the folder share/failsim/NAME of this installation or build, if it exists.
std::optional<fs::path> shared_folder(const std::string& name);

}  // namespace failsim::cli
