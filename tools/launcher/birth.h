// Creating a cluster: its addresses, its bootstrap, its token and the store of every node.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cluster/layout.h"
#include "cluster/proto/state.pb.h"
#include "tools/client/directory.h"

namespace failsim::cli {

struct BirthOptions {
  std::string name;
  std::uint32_t nodes = 3;
  std::uint64_t node_memory_bytes = kDefaultNodeMemory;
  std::vector<std::string> properties;               // NAME=VALUE of the cluster
  std::optional<std::uint32_t> seed = std::nullopt;  // of its identifiers; none: they are random
  // Of node-1, node-2 and so on, where they differ; the others have `node_memory_bytes`.
  std::vector<std::uint64_t> memory_bytes_by_node = {};
};

// A Failure unless every property is known and in its range. Writes nothing.
void check_birth(const BirthOptions& options);
// The same, and the directory has to be one that a cluster may be created in: missing, empty, or
// holding a birth that has begun.
void check_birth(const ClusterDirectory& directory, const BirthOptions& options);
// From now on the directory holds a birth that has begun, whatever else lies there.
void begin_birth(const ClusterDirectory& directory);

// Creates the cluster; a birth that was interrupted is begun anew. The directory exists.
ClusterDescription create_cluster(const ClusterDirectory& directory, const BirthOptions& options);

// What the cluster was created with.
pb::Bootstrap bootstrap_in(const ClusterDirectory& directory);
Layout layout_in(const ClusterDirectory& directory);

// Makes the store of a node that was added or of a witness, unless it has one.
void make_member(const ClusterDirectory& directory, NodeId member);

// Gives a cluster whose directory was copied addresses, a secret and a token of its own.
ClusterDescription settle_copy(const ClusterDirectory& directory, ClusterDescription description);

// The first address and port of the cluster that something else uses, as "127.X.Y.1 port 7080";
// nothing if all are free.
std::optional<std::string> port_in_use(const ClusterDescription& description);

// "127.X.Y", where all addresses and ports of such a cluster are free.
std::string free_subnet(const ClusterDirectory& directory, ClusterDescription description);

// In the directory of a cluster: what `failsim ui` gave to the browser last.
inline constexpr const char* kLinkFile = "open.html";
// There, too: what its nodes, sites and networks were called in the file that was imported.
inline constexpr const char* kNamesFile = "names.json";

// The failsim-node that lies beside this executable, or was installed with it.
fs::path node_executable();
// The same of failsim-remote.
fs::path remote_executable();

}  // namespace failsim::cli
