// Decides which names nodes, sites and networks may have. `failsim up`, scenarios, cluster files
// and the request that adds a node all use these checks.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/names.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

inline constexpr std::size_t kLongestNodeName = 63;  // as a DNS label

// Returns why node `id` cannot have this name in a cluster with the sites of `names`. The caller
// checks whether another node has the name.
std::optional<Error> node_name_refused(std::string_view name, NodeId id, const ClusterNames& names);

// Gives the objects of a new cluster these names, in the order of their numbers. Sites must be
// named before nodes. After an error, `names` is unchanged.
using NameObjects = std::optional<Error> (*)(ClusterNames&, const std::vector<std::string>&);
std::optional<Error> name_sites(ClusterNames& names, const std::vector<std::string>& list);
std::optional<Error> name_networks(ClusterNames& names, const std::vector<std::string>& list);
std::optional<Error> name_nodes(ClusterNames& names, const std::vector<std::string>& list);

// Writes the names into a bootstrap that already has its nodes.
void add_names(pb::Bootstrap& bootstrap, const ClusterNames& names);

}  // namespace failsim
