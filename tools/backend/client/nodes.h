// Finds the nodes of a local cluster by their names, and polls for conditions.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "tools/backend/client/directory.h"
#include "tools/backend/client/node_process.h"
#include "tools/base/json.h"
#include "tools/control/cluster.h"

namespace failsim::cli {

class Client;  // tools/backend/client/client.h

using control::is_absence;
using control::Start;

inline constexpr std::chrono::hours kNoTimeLimit(24);

// Polls the condition until it is true. Returns false if the time limit expires first.
bool poll_until_true(std::chrono::milliseconds limit, const std::function<bool()>& condition);
// The same for a condition of the cluster, which lets a virtual cluster skip ahead.
bool poll_until_true(Client& client, std::chrono::milliseconds limit,
                     const std::function<bool()>& condition);

// A property of the cluster that is a number.
std::uint64_t cluster_setting(Client& client, const std::string& name);

// Returns the number that a name stands for, or kNoNode. It asks the cluster about a name that the
// directory does not know, because a node may have been added over HTTP.
NodeId find_node(Client& client, const std::string& name);

// The number of a node or of the witness; a Failure (105) if the cluster has no such member.
std::uint32_t node_number(const ClusterDirectory& directory, const std::string& name);

// Sets "pid" of each node of an array, null where no process runs, and "computer" and "service".
void add_process_ids(const ClusterDirectory& directory, json::value& nodes);

// A Failure if the node's directory is gone: an empty one would be another voter, not this node.
void check_node_directory(const ClusterDirectory& directory, std::uint32_t node);

}  // namespace failsim::cli
