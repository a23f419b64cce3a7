// Remembers when each node's process was last known to run. If this member later leads and marks
// the node Down, the outages of the node's VMs begin at that time. No decision depends on it.
//
// All times are Unix times.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/incarnation.h"
#include "cluster/base/time.h"
#include "cluster/proto/command.pb.h"

namespace failsim {

class LastSeen {
 public:
  // This member's process began at `started`, and the last entry that it had applied was proposed
  // at `last_entry`.
  LastSeen(std::int64_t started, std::int64_t last_entry)
      : started_(started), before_start_(last_entry) {}

  void entry_applied(std::int64_t proposed) {
    if (proposed < started_) before_start_ = proposed;
  }

  void message_received(NodeId node, Incarnation process, std::int64_t now) {
    if (node >= nodes_.size()) nodes_.resize(node + 1);
    Node& known = nodes_[node];
    if (process > known.newest.id) known.previous = std::exchange(known.newest, {process});
    if (process == known.newest.id && !known.newest.has_exited) known.newest.seen = now;
  }

  // Follows message_received() for a heartbeat.
  void pause_announced(NodeId node, Incarnation process, std::int64_t unrecorded_ns) {
    if (process == nodes_[node].newest.id) nodes_[node].newest.unrecorded_ns = unrecorded_ns;
  }

  // A process that had already missed a heartbeat may have been frozen before its exit.
  void exit_reported(NodeId node, std::uint32_t instance, std::int64_t now,
                     Duration heartbeat_interval) {
    if (node >= nodes_.size()) return;
    Process& process = nodes_[node].newest;
    if (instance_of(process.id) != instance || process.has_exited) return;
    if (now - process.seen > heartbeat_interval + heartbeat_interval / 2) return;
    process.seen = now;
    process.has_exited = true;
  }

  pb::Command::LastSeen of(NodeId node, Incarnation process) const {
    pb::Command::LastSeen seen;
    seen.set_wall_ns(before_start_);
    if (node >= nodes_.size()) return seen;
    for (const Process& known : {nodes_[node].newest, nodes_[node].previous}) {
      if (known.id != process) continue;
      seen.set_wall_ns(known.seen);
      seen.set_is_exit(known.has_exited);
      seen.set_unrecorded_ns(known.unrecorded_ns);
    }
    return seen;
  }

 private:
  struct Process {
    Incarnation id = 0;
    std::int64_t seen = 0;
    bool has_exited = false;
    std::int64_t unrecorded_ns = 0;
  };
  struct Node {
    Process newest;
    Process previous;
  };

  std::int64_t started_;
  // This stands in for a process that this member has never seen, as after a cold start.
  std::int64_t before_start_;
  std::vector<Node> nodes_;  // by node ID
};

}  // namespace failsim
