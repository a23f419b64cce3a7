// Reads and writes the YAML cluster file (docs/how-to/whatif.md). Reading yields the requests that
// create the cluster; writing starts from a cluster state.
//
// The same requests create the state for a what-if analysis, for real processes and in a
// simulation. A file is therefore rejected for anything that a cluster would reject, before
// anything is started.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/base/units.h"
#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"
#include "node/model/records/changes.h"
#include "tools/backend/cluster_file/names.h"
#include "tools/base/problem.h"

namespace failsim::whatif {

class DryRun;  // tools/backend/cluster_file/dry_run.h

inline constexpr std::uint64_t kLongestClusterFile = 8 * kMebibyte;
inline constexpr std::size_t kMostObjects = 20'000;  // VMs, groups and resources together

struct SetupStep {
  pb::Request request;
  scenario::Position position;  // of what asks for it
  bool waits = false;           // until all before it has come to its end
};

// The optional parts that a file describes. A cluster gets a default for each of the others, about
// which a what-if analysis must give no verdict.
struct DescribedParts {
  bool networks = true;
  bool volumes = true;
  bool witness = true;
  bool vm_sizes = true;  // It is false if the file lacks the VM of a role.
};

// What the caller says about the profile of a file.
struct ProfileChoice {
  const Profile* given = nullptr;  // It replaces the file's profile.
  bool is_realistic = false;       // A file that names no profile gets the newest one.
};

struct ClusterFile {
  std::string name = "failsim";
  Names names;
  // The memory of node-1, node-2 and so on. If the sites differ in size, some node numbers have no
  // name; those are vacant.
  std::vector<std::uint64_t> node_memory_bytes;
  std::map<NodeId, SiteId> chosen_sites;  // where a node's site does not follow from its number
  std::string first_volume;               // empty = Volume1
  bool uses_node_memory = false;  // A node has the memory that the caller gave for such nodes.
  DescribedParts described;
  std::uint64_t assumed_reserve_bytes = 0;  // A step sets RootMemoryReserved, which the file lacks.
  std::vector<std::pair<std::string, Value>> settings;  // of the cluster, at its birth
  std::vector<SetupStep> steps;
  std::map<NodeId, std::vector<records::Change>> records;  // Only `up --import` uses them.
  // The steps only pause these nodes. They are Down in `state`.
  std::vector<NodeId> down_nodes;
  ClusterState state;  // what comes of them
  // The file's own list of warnings, and what it says that could not be taken as it is.
  std::vector<scenario::Problem> warnings;
};

// `cluster` is empty if there are problems.
struct ClusterReading {
  std::optional<ClusterFile> cluster;
  std::vector<scenario::Problem> problems;
};
// `node_memory_bytes` is the memory of the nodes for which the file gives none, or 0.
ClusterReading read_cluster_file(std::string_view bytes, std::uint64_t node_memory_bytes = 0,
                                 const ProfileChoice& profile = {});
// Adds the vacant node numbers, the chosen sites and the first volume to a bootstrap that has a
// node for each entry of `node_memory_bytes`. The steps expect a cluster that was created from it.
void add_layout(const ClusterFile& file, pb::Bootstrap& bootstrap);
// Applies the file's steps in a dry run, and returns a problem for each step that is rejected.
std::vector<scenario::Problem> perform_steps(const ClusterFile& file, DryRun& dry_run);

// Writes every node as Up. A VM that is waiting for free memory, or was left Failed, is written as
// off.
std::string to_cluster_file(const ClusterState& state, const Names& names);

}  // namespace failsim::whatif
