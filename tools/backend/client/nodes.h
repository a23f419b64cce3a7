// Starts, stops and waits for the node processes of a local cluster. Commands such as `failsim node
// start` use these functions; starting and stopping a process works without quorum.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "tools/backend/client/directory.h"
#include "tools/backend/client/node_process.h"
#include "tools/base/json.h"

namespace failsim::cli {

class Client;  // tools/backend/client/client.h

inline constexpr std::chrono::hours kNoTimeLimit(24);

// Polls the condition until it is true. Returns false if the time limit expires first.
bool poll_until_true(std::chrono::milliseconds limit, const std::function<bool()>& condition);
// The same for a condition of the cluster, which lets a virtual cluster skip ahead.
bool poll_until_true(Client& client, std::chrono::milliseconds limit,
                     const std::function<bool()>& condition);

// A property of the cluster that is a number.
std::uint64_t cluster_setting(Client& client, const std::string& name);

// Returns true if stopping this member would lose quorum.
bool is_needed_for_quorum(Client& client, const std::string& member);

// Returns the number that a name stands for, or kNoNode. It asks the cluster about a name that the
// directory does not know, because a node may have been added over HTTP.
NodeId find_node(Client& client, const std::string& name);

// The number of a node or of the witness; a Failure (105) if the cluster has no such member.
std::uint32_t node_number(const ClusterDirectory& directory, const std::string& name);

// Sets "pid" of each node of an array, null where no process runs, and "computer" and "service".
void add_process_ids(const ClusterDirectory& directory, json::value& nodes);

// A Failure if the node's directory is gone: an empty one would be another voter, not this node.
void check_node_directory(const ClusterDirectory& directory, std::uint32_t node);

// Drains a node that is about to stop, if DrainOnShutdown is set and there is quorum. Groups that
// cannot leave are taken offline. It waits no longer than ShutdownTimeoutInMinutes or `limit`.
// Returns why VMs remain, or an empty string.
std::string drain_for_stop(Client& client, const std::string& node,
                           std::chrono::milliseconds limit);
// The same for a node that is about to restart. It is always drained, and no group goes offline.
std::string drain_for_restart(Client& client, const std::string& node);
// Takes all groups offline until their nodes have restarted. Throws a Failure if a group remains.
// Unless the computers stay on, their unclustered VMs perform their stop actions.
void take_groups_offline(Client& client, bool computers_stay_on = false);

// Sends the signal to the node's process and returns its id when the process is gone; a Failure if
// it does not run or does not end.
pid_t end_node(const ClusterDirectory& directory, const std::string& name, int signal);

// Returns when no vote is about to change, or there is no quorum that could change one; false if
// the client's limit is over first.
bool wait_for_votes(Client& client);

// Waits until the member is reachable and has its intended vote. Throws a Failure on timeout.
void wait_until_counted(Client& client, const std::string& member);

enum class Start {
  kAsUsual,
  kForcingQuorum,
  kPreventingQuorum,
  kFromBackup,   // the quorum is forced with what ClusterDirectory::backup_file() holds
  kCampaigning,  // it starts an election at once; no earlier process of the cluster may run
  kWithOthers,   // it loads its database, and waits for Children::release_together()
  kWithoutService,
};

// Starts the node's process again and returns its id when its interface answers, quorum or not.
// Unless it is started as usual, one that runs is ended first. If the process runs without its
// Cluster service, only that is started.
pid_t start_node(const ClusterDirectory& directory, const ClusterDescription& description,
                 std::uint32_t node, std::chrono::milliseconds limit, Start how = Start::kAsUsual);
// These are the two halves of start_node(). With `boots`, a computer that is off takes `RebootTime`.
void begin_start(const ClusterDirectory& directory, const ClusterDescription& description,
                 NodeId node, Start how, bool boots);
pid_t wait_until_served(Client& client, NodeId node);

// Returns when the node has a leader; a Failure if it has none in time.
void wait_for_known_leader(Client& client, NodeId node);

// Returns when this process of the node is Up, or at once if there is no quorum that could say so;
// a Failure if it ends, or is not Up in time. With `or_joining`, the state Joining is enough.
void wait_until_up(Client& client, const std::string& node, bool or_joining = false);

}  // namespace failsim::cli
