// Turns notes on faults and computers into the actions of an account (evidence.h).
//
// The cluster's events learn of a fault late, or never if there is no quorum. Whoever acts
// therefore writes a note at once: a simulation into its own ActionLog, and the processes of a
// cluster into the journal of its directory (node/journal/action_journal.h).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cluster/fault/order.h"
#include "node/incident/evidence.h"

namespace failsim::incident {

struct ActionNote {
  enum class What : std::uint8_t {
    kBegan,
    kDescribed,  // Its line describes the whole of a fault that several nodes perform.
    kFired,      // A node has passed the failpoint of a fault.
    kHealed,
    kThawed,
    kStarted,    // A Cluster service or the volume process has started.
    kTruncated,  // Older notes have been discarded.
    // An operator has asked for the start of a node. Its line has the option of `node start`.
    kAskedToStart,
  };

  What what = What::kBegan;
  // This is the node that performs a fault, or that the note is about. kNoNode is the supervisor.
  NodeId node = kNoNode;
  Action action = {};            // Its `start_ns` is the time of the note.
  bool is_kept = false;          // The fault that began outlives the process of `node`.
  bool is_by_failpoint = false;  // A failpoint has injected the fault that began.
};

// Returns the note that something was done to a node, or with kNoNode to the whole cluster.
ActionNote action_note(Action::Kind kind, NodeId node = kNoNode, std::string line = "");
ActionNote fault_note(ActionNote::What what, std::uint64_t fault, NodeId node = kNoNode);
// Returns the note that a fault began. Its targets are the nodes that `order` names as "node-K".
ActionNote injection_note(std::uint64_t fault, const fault::Order& order,
                          NodeId performer = kNoNode);
inline ActionNote start_note(NodeId node, const std::string& option) {
  return {ActionNote::What::kAskedToStart, node, {.line = option}};
}
// Returns the note for SIGKILL, SIGTERM, SIGSTOP or SIGCONT from an operator.
ActionNote signal_note(int signal, NodeId node);

class ActionLog {
 public:
  static constexpr std::size_t kMostActions = 10'000;

  void add(const ActionNote& note);
  // Replaces the actions of the evidence, and adds a gap if some are missing.
  void add_to(Evidence& evidence) const;

  // Returns the action that has stopped the cluster, or null if a process has started since.
  const Action* cluster_stop() const;
  // Returns true if every action has ended.
  bool is_calm() const { return open_.empty(); }
  std::int64_t last_note_ns() const { return last_note_ns_; }
  // Returns the notes as they were added. If some are gone, the first one is kTruncated.
  const std::deque<ActionNote>& notes() const { return notes_; }

 private:
  using Performers = std::set<NodeId>;

  void begin(const ActionNote& note);
  // Returns true if an earlier action explains the exit.
  bool take_exit(NodeId node, std::int64_t time_ns);
  Action* open_fault(std::uint64_t fault);
  template <typename Ends>
  void end_if(std::int64_t time_ns, const Ends& ends);

  std::deque<ActionNote> notes_;
  std::map<std::uint64_t, Action> actions_;   // The keys count upwards.
  std::map<std::uint64_t, Performers> open_;  // It has the keys of the actions that still last.
  std::set<std::uint64_t> kept_faults_;
  std::map<NodeId, std::int64_t> exit_expected_until_;
  std::uint64_t last_key_ = 0;
  std::int64_t last_note_ns_ = 0;
  bool is_truncated_ = false;
};

}  // namespace failsim::incident
