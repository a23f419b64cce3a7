// Exchanges the databases of real nodes for the faults that lose synced writes: disk-replace,
// disk-restore and disk-lie. The supervisor calls it, and stops and starts the processes itself.
//
// All state is in files, so that the next supervisor can undo the faults of one that was killed:
//
//   disks/node-K.GENERATION/
//     age-N/db      the database as it was before the N-th most recent start
//     durable/db    what a lying disk has really stored
//     original/db   the node's own database, while another one is in its place
//     blank         This file exists if the other database began empty.
//
// A node that takes over an ID has another generation, so it never gets its predecessor's files.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "cluster/fault/order.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

fs::path disks_folder(const ClusterDirectory& directory);

class NodeDisks {
 public:
  // `warn` receives the errors that must not keep a node from starting or a cluster from stopping.
  // All other errors are thrown as a Failure.
  NodeDisks(ClusterDirectory directory, std::function<void(const std::string&)> warn)
      : directory_(std::move(directory)), warn_(std::move(warn)) {}

  // Undoes the faults that a killed supervisor has left. No node may be running.
  void put_originals_back() const;
  // Does the same, and removes all copies.
  void recover() const;
  // Copies the database of a node that is about to start.
  void keep_copy(NodeId node) const;

  // Rejects a fault that lacks its copy, or after which a quorum could lose writes unnoticed.
  void check(const fault::Order& order, const std::vector<NodeId>& targets) const;
  // Performs the fault. The node's process must be dead, or frozen if the disk only begins to lie.
  void begin(const fault::Order& order, NodeId node) const;
  // Discards what a lying disk has not stored. The node's process must be dead.
  void lose_power(NodeId node) const;
  // Heals the fault. If the original database has to be put back, this first calls `kill`, which
  // must end the node's process.
  void end(NodeId node, const std::function<void()>& kill) const;

 private:
  fs::path folder(NodeId node, const std::string& name) const;
  fs::path copy_of_age(NodeId node, std::int64_t age) const;
  bool is_exchanged(NodeId node) const;
  bool has_joined_since_exchange(NodeId node) const;
  void check_lie(const std::vector<NodeId>& targets) const;
  void check_restore(NodeId node, std::int64_t age, const std::vector<NodeId>& targets) const;
  void prepare_replacement(NodeId node, const fs::path& next) const;
  void exchange(NodeId node, const fs::path& next) const;
  void exchange_for_copy(NodeId node, const fs::path& source) const;
  void or_warn(const std::function<void()>& work) const;

  ClusterDirectory directory_;
  std::function<void(const std::string&)> warn_;
};

}  // namespace failsim::cli
