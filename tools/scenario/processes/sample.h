// What polling has found out about a cluster of real processes. This file does no I/O.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "node/model/model.h"
#include "tools/scenario/run/observer.h"

namespace failsim::cli {

// How to interpret a guest that has not written to its disk lately, and whose owner node does not
// report.
struct GuestAssumption {
  Duration stopped_after = kSecond;  // After this time without a write, the guest has stopped.
  bool executes = false;             // This is assumed until then.
};

struct Sample {
  struct Node {
    scenario::NodeStatus status;
    bool has_quorum = false;
    bool reaches_majority = false;
    std::optional<std::uint32_t> service = {};  // This is the instance of the service, if it runs.
  };

  // Clustered guests end with their node's service. If that has ended since the last poll, this
  // forgets what showed them executing, however recent it is.
  void set_node(NodeId id, const Node& polled);
  // Returns the defaults for an unknown node.
  Node node(NodeId id) const;
  NodeId leader() const;
  // Returns the owner node's last report, or null.
  const pb::PeerMessage::LiveReply* report_on(const std::string& vm) const;
  bool executes(const pb::Vm& vm, const GuestAssumption& assumption) const;
  // This implements Observer::measured_downtime().
  std::optional<Duration> measured_downtime(const pb::Vm& vm,
                                            const GuestAssumption& assumption) const;

  Time taken_at = 0;
  Time as_of = 0;               // Every source was asked after this time.
  std::vector<NodeId> members;  // The witnesses and evicted nodes are left out.
  std::map<NodeId, Node> nodes;
  // These two are from the last read that succeeded, so they remain when quorum is lost.
  std::shared_ptr<const ClusterState> state;
  model::LiveReports live;
  bool is_state_current = false;
  // The read before that did not show these VMs executing. A process that has just been thawed may
  // answer before it has measured the pause.
  std::set<std::string> just_resumed;
  // These two are keyed by the name of the guest.
  std::map<std::string, Time> last_executed_at;
  std::map<std::string, std::uint64_t> last_counter;
};

}  // namespace failsim::cli
