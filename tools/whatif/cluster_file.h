// A cluster as one file of YAML (docs/how-to/whatif.md): read into the requests that make it, and
// written from a state.
//
// The same requests make it in a rehearsal, on processes and in virtual time. So a file is refused
// for whatever a cluster would refuse, before anything is started.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/proto/command.pb.h"
#include "cluster/state/cluster_state.h"
#include "cluster/units.h"
#include "tools/scenario/problem.h"
#include "tools/whatif/names.h"

namespace failsim::whatif {

inline constexpr std::uint64_t kLongestClusterFile = 8 * kMebibyte;
inline constexpr std::size_t kMostObjects = 20'000;  // VMs, groups and resources together

struct SetupStep {
  pb::Request request;
  scenario::Position position;  // of what asks for it
  bool waits = false;           // until all before it has come to its end
};

struct ClusterFile {
  std::string name = "failsim";
  Names names;
  // Of node-1, node-2 and so on. Where the sites are not of one size some numbers have no name:
  // those nodes are evicted first.
  std::vector<std::uint64_t> node_memory_bytes;
  std::vector<std::pair<std::string, Value>> settings;  // of the cluster, at its birth
  std::vector<SetupStep> steps;
  ClusterState state;  // what comes of them
};

// With problems there is no cluster. The bytes may be UTF-8 or UTF-16.
struct ClusterReading {
  std::optional<ClusterFile> cluster;
  std::vector<scenario::Problem> problems;
};
ClusterReading read_cluster_file(std::string_view bytes);

// As if every node were Up. A VM that waits for room, or was left Failed, is off there.
std::string to_cluster_file(const ClusterState& state, const Names& names);

}  // namespace failsim::whatif
