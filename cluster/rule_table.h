// Declares every invariant. The checkers (*invariants.h) refer to the invariants by label, and
// tools/report feeds the checkers with the facts of a run. docs/reference/invariants.md is
// generated from this table.
#pragma once

#include <cstddef>
#include <span>
#include <string_view>

namespace failsim::invariants {

struct Rule {
  std::string_view label;
  std::string_view text;
  // What a recorded cluster of processes is held to, if it is not the same.
  std::string_view on_processes = {};
};

inline constexpr Rule kRules[] = {
    {"raft",
     "Each term has at most one leader, Raft logs match, and committed entries are never lost"},
    {"S1", "A VM runs on at most one node at a time"},
    {"S2", "Without quorum, no guest runs for longer than one lease period",
     "the check measures from the time that a link cut is injected, not from the time that the cut "
     "takes effect"},
    {"S3", "The epoch of a VM only increases, and each epoch has one owner"},
    {"S4", "MigrationState changes only by its documented transitions"},
    {"S5",
     "The MigrationState values Failure and Canceled persist until a client resets them or the "
     "next migration starts"},
    {"S6",
     "A VM has at most one migration at a time. `MigrationState` reports a migration if and only "
     "if a migration is in progress"},
    {"S7", "A change that was acknowledged to a client is never lost"},
    {"S8", "A reopened cluster database contains everything that was synced"},
    {"S9", "Replicas that have applied the same entries have the same state"},
    {"S10", "A guest resumes with the same memory contents that it had when it was paused"},
    {"S11", "The counter that a guest writes to disk never skips, forks or repeats"},
    {"S12", "Only one process writes in each epoch, and epochs on shared storage only increase"},
    {"S13",
     "A migration ends as canceled if a cancel request was accepted. An unsuccessful migration "
     "leaves the VM on its source node"},
    {"S14", "A finished migration leaves no resources behind",
     "checked only at the end of a scenario, and only if the cluster recovered"},
    {"S15", "The VMs on a node fit into the node's memory",
     "the check uses the memory sizes in the cluster database"},
    {"S16",
     "When no operation is in progress, the state of a VM matches the desired state of its guest"},
    {"S17", "A VM is assigned only to a node that is Up"},
    {"S18", "A group fails over no more often than its FailoverThreshold allows"},
    {"S19", "A node is declared unreachable only after a quorum has missed its heartbeats",
     "a heartbeat counts as received when the event loop reads it"},
    {"S20",
     "A job ends exactly once, and its progress never decreases. Each request to change a job's "
     "state has one outcome"},
    {"S21", "A frame that was corrupted in transit is discarded",
     "checked for messages between cluster members while the fault `link-corrupt` is active"},
    {"S22",
     "Cluster events have no gaps, are the same on every node, and agree with the cluster "
     "database"},
    {"S23", "No process exits unexpectedly unless its disk fails",
     "unexpected exits are detected from the node log and from failed assertions (reported as "
     "`crash`)"},
    {"S25", "The status reported to clients is true, or was true a moment earlier",
     "checked only in scenarios"},
    {"S26", "A VM is assigned only to a possible owner"},
    {"S27",
     "With ClusterEnforcedAntiAffinity, a VM is never assigned to a node that hosts a VM of the "
     "same anti-affinity class"},
    {"S28", "Nothing is placed on a paused node, and no VM runs on a drained node"},
    {"S29", "A resource is online only while its dependencies are online"},
    {"S30", "A failed resource is restarted no more often than its RestartThreshold allows"},
    {"S31", "A VM is preempted only by a VM with a higher Priority"},
    {"S32",
     "A quarantined node is never Up. At most a quarter of the nodes are quarantined, or one node "
     "in a cluster of fewer than four"},
    {"S33", "The VMs of an isolated node do not fail over"},
    {"S34", "A leader changes one vote at a time, and only after the previous change is committed"},
    {"S35",
     "In a partial partition, a node is removed only if it cannot communicate with one of the "
     "nodes that remain"},
    {"slots", "A node takes part in no more migrations than MaximumParallelMigrations allows"},
    {"handover", "Ownership of a VM changes only by the steps of the handover protocol"},
    {"L1", "After all faults are healed, there is one leader and every node is Up",
     "checked only in scenarios"},
    {"L2", "After all faults are healed, every VM that should be running is running",
     "checked only in scenarios"},
    {"L3", "After all faults are healed, every task finishes", "checked only in scenarios"},
    {"L4", "After all faults are healed, every client gets a response",
     "checked only in scenarios"},
    {"L5", "The VMs of a failed node run on another node within the time limit"},
    {"L7",
     "After fault injection stops, the cluster keeps a stable leader, even if some faults remain",
     "not checked: overload of the machine can also cause a leader change, and the recordings do "
     "not show the cause of a change"},
    {"L8", "After all faults are healed, every node catches up with the Raft log",
     "checked only in scenarios"},
    {"L9",
     "If pre-copy does not converge, the migration reports the problem and ends within its "
     "configured limits"},
    {"L10",
     "After all faults are healed, every group is on a node that is Up, and no resource has a "
     "pending transition",
     "not checked: the run may end just before the cluster settles"},
    {"L11", "After all faults are healed, the votes match the quorum settings",
     "not checked: the run may end just before the cluster settles"},
    {"L12", "After all faults are healed, every network and interface is Up",
     "not checked: the run may end just before the cluster settles"},
};

constexpr std::span<const Rule> rules() {
  return kRules;
}

// Null if there is none.
constexpr const Rule* find_rule(std::string_view label) {
  for (const Rule& rule : kRules) {
    if (rule.label == label) return &rule;
  }
  return nullptr;
}

// The label of a rule. One that is written in the code is looked up by the compiler.
struct RuleLabel {
  consteval RuleLabel(const char* label) {  // NOLINT: implicit by design
    while (row < std::size(kRules) && kRules[row].label != label) ++row;
    if (row == std::size(kRules)) throw "There is no such rule.";
  }
  explicit constexpr RuleLabel(const Rule& rule) : row(static_cast<std::size_t>(&rule - kRules)) {}
  std::size_t row = 0;  // of kRules
};

}  // namespace failsim::invariants
