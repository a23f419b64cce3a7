// Checks that the status which nodes report to clients matches the actual state of the cluster.
// invariants.h describes how checkers are used.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/base/time.h"
#include "tools/check/invariants/invariants.h"

namespace failsim::invariants {

// What `failsim status` and `failsim vm list` say at one moment.
struct Statement {
  struct Node {
    NodeId id = kNoNode;
    std::uint32_t state = 0;  // pb::NodeState
  };
  struct Vm {
    std::string name;
    std::uint32_t state = 0;  // VmState
    NodeId owner = kNoNode;
    bool stands_still = false;  // as its owner says
  };

  bool has_quorum = false;
  NodeId leader = kNoNode;
  // None while nobody can tell.
  std::vector<Node> nodes;
  std::vector<Vm> vms;  // without those that are to run and whose owner does not answer
};

// S25: what people are told of the cluster is so, or was so a moment ago. A statement that is not
// so may be repeated for as long as the cluster needs to notice, and no longer.
class Statements {
 public:
  void formed(const std::vector<NodeId>& nodes);
  void votes(NodeId leader, const std::vector<NodeId>& voters) { voters_[leader] = voters; }
  void times(Duration detection, Duration lease);
  void runs(NodeId node, bool runs);
  void died(NodeId node, bool computer_is_on = false);
  void leased(NodeId node, Time until) { leased_until_[node] = until; }
  void executes(const std::string& vm, NodeId node, const Until& until) {
    until_[vm][node] = until;
  }
  void stops(const std::string& vm, NodeId node);
  void told(const Statement& statement, Time now, Findings& findings);
  void cluster_changed() { vms_confirmed_at_.reset(); }
  // Returns true if the last list of VMs was correct, and since then the cluster has not changed
  // and no lease has expired.
  bool is_vm_list_confirmed(Time now) const;

 private:
  struct Doubt {
    Time since = 0;
    Time last = 0;
    bool is_reported = false;
  };
  // One sentence of what was told: `text` says what is wrong with it.
  void judge(const std::string& sentence, bool is_so, const std::string& text, Time now,
             Findings& findings);
  void judge_node(const Statement::Node& node, Time now, Findings& findings);
  // Returns true if everything that is stated about the VM is correct.
  bool judge_vm(const Statement::Vm& vm, Time now, Findings& findings);
  bool is_running(NodeId node) const { return running_.contains(node); }
  // Where the VM executes; kNoNode if nowhere.
  NodeId place_of(const std::string& vm, Time now) const;

  std::vector<NodeId> formed_;
  std::map<NodeId, std::vector<NodeId>> voters_;  // of each leader, if they are others than these
  Duration detection_time_ = 0;                   // the longest of all that were told
  Duration lease_ = 0;                            // likewise
  std::set<NodeId> running_;                      // processes that live and are not stopped
  std::map<NodeId, Time> leased_until_;
  std::map<std::string, std::map<NodeId, Until>> until_;  // by the VM: who may execute it, how long
  std::map<std::string, Doubt> doubts_;                   // by the sentence that is not so
  NodeId leader_ = kNoNode;                               // as it was told last
  std::optional<Time> vms_confirmed_at_;
};

}  // namespace failsim::invariants
