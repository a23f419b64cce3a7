// Follows one VM on all nodes of a cluster of real processes (node/runtime/guest_feed.h).
//
// It goes by what the nodes report, by the deadlines of their leases, and by whether their
// processes are dead or stopped. Silence means nothing, so a busy machine cannot stop a program.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include <boost/asio/steady_timer.hpp>

#include "node/faults/switchboard.h"
#include "tools/backend/client/directory.h"
#include "tools/guest/keeper_rules.h"
#include "tools/guest/readable.h"

namespace failsim::cli::guest {

class VmFeed {
 public:
  // Throws a Failure unless the cluster runs. `changed` is called after each report, in the order
  // of the Raft log, because a shutdown can be over within a few reports. A client of `guest exec`
  // has a node, and is followed as a VM that always runs there.
  VmFeed(boost::asio::io_context& io, ClusterDirectory directory, ClusterDescription description,
         std::string vm_id, NodeId client_node, std::function<void()> changed);

  // Call it when the supervisor says that a process has started, stopped, continued or ended.
  void follow_processes();
  // Takes the reports that have arrived, without waiting for the event loop.
  void take_reports();
  // Forgets all reports, because the nodes start again with a shorter log.
  void start_over();

  bool has_cluster_ended() const { return !supervisor_end_; }
  // If two guests make progress, the later epoch wins. The result is valid until the next report.
  Sight sight() const;
  // Returns the node on which a guest has last made progress.
  NodeId host() const { return host_; }
  // Returns a copy of the faults that the node performs, or null if it has no process.
  node::Switchboard* faults_of(NodeId node) const;
  bool has_faults() const;
  bool is_running(NodeId node) const { return hosts_.contains(node) && hosts_.at(node).can_run; }
  bool does_volume_run() const { return does_volume_run_; }

 private:
  struct Host {
    ProcessMark process;
    bool can_run = true;
    std::optional<Readable> socket = {};
    pb::HostReport report = {};
    std::unique_ptr<node::Switchboard> faults = {};
  };

  void take(NodeId node, pb::HostReport report);
  void lose(NodeId node);

  boost::asio::io_context& io_;
  const ClusterDirectory directory_;
  const ClusterDescription description_;
  const std::string vm_id_;
  const bool is_client_;
  const std::function<void()> changed_;
  Time awaits_reports_until_;
  ProcessMark supervisor_;
  std::optional<Readable> supervisor_end_;
  boost::asio::steady_timer retry_;
  std::map<NodeId, Host> hosts_;
  bool does_volume_run_ = false;
  pb::HostReport newest_;
  NodeId host_;
  std::set<NodeId> died_with_memory_;
};

}  // namespace failsim::cli::guest
