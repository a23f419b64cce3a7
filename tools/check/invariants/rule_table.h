// Declares every invariant. The checkers of this folder refer to the invariants by label, and
// tools/check feeds the checkers with the facts of a run. docs/reference/invariants.md is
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
     "Each Raft term has at most one leader. The logs satisfy Raft's Log Matching Property. "
     "Committed log entries are never lost"},
    {"S1", "A VM runs on at most one node at a time"},
    {"S2",
     "A node that loses contact with a majority of the voters stops running its clustered VMs "
     "within one lease period",
     "The lease period is counted from the moment when a link cut is injected, even if the cut "
     "takes effect later"},
    {"S3",
     "The ownership epoch of a VM only increases, and the VM has one owner node in each epoch"},
    {"S4", "The `MigrationState` of a VM changes only by the documented state transitions"},
    {"S5",
     "A `MigrationState` of `Failure` or `Canceled` persists until a client resets the state or "
     "the next migration starts"},
    {"S6",
     "A VM has at most one migration at a time. `MigrationState` reports a migration if and only "
     "if a migration is in progress"},
    {"S7", "A change that was acknowledged to a client is never lost"},
    {"S8",
     "When a node reopens its cluster database, the database contains every write that was synced "
     "to disk"},
    {"S9", "Replicas that have applied the same Raft log entries have the same state"},
    {"S10", "A guest resumes with the same memory contents that it had when it was paused"},
    {"S11",
     "Each guest writes an increasing counter to shared storage. The stored counter values form a "
     "single sequence without gaps or duplicates"},
    {"S12",
     "In each ownership epoch of a VM, only one process writes the VM's data to shared storage. "
     "The epoch recorded on shared storage never decreases"},
    {"S13",
     "A migration ends as canceled if a cancel request was accepted. An unsuccessful migration "
     "leaves the VM on its source node"},
    {"S14",
     "A finished migration leaves no transfer, extra guest or reserved memory behind on any node",
     "This invariant is checked only at the end of a scenario, and only if the cluster has "
     "recovered from all faults"},
    {"S15", "The VMs on a node fit into the node's memory",
     "The check uses the memory sizes that are recorded in the cluster database"},
    {"S16",
     "When no operation on a VM is in progress, the VM's state is the state that the cluster has "
     "requested for the guest"},
    {"S17", "A VM is assigned only to a node that is Up"},
    {"S18", "A group fails over no more often than its `FailoverThreshold` allows"},
    {"S19", "A node is declared unreachable only after a quorum has missed its heartbeats",
     "A heartbeat counts as received when the event loop of the receiving node reads it"},
    {"S20",
     "A job ends exactly once, and its progress never decreases. Each request to change a job's "
     "state has one outcome"},
    {"S21", "A message that was corrupted in transit is discarded",
     "This invariant is checked for messages between nodes while the fault `link-corrupt` is "
     "active"},
    {"S22",
     "The sequence of cluster events has no gaps and is the same on every node. The events agree "
     "with the cluster database"},
    {"S23", "No process exits unexpectedly unless its disk fails",
     "The check finds unexpected exits in the node log. A failed assertion is reported as `crash`"},
    {"S25",
     "The status that clients see matches the actual state of the cluster, apart from a short "
     "delay",
     "This invariant is checked only in scenarios"},
    {"S26", "A VM is assigned only to a node that is one of the VM's possible owners"},
    {"S27",
     "If `ClusterEnforcedAntiAffinity` is set, a VM is never assigned to a node that hosts a VM of "
     "the same anti-affinity class"},
    {"S28", "No group is placed on a paused node, and no VM runs on a drained node"},
    {"S29", "A resource is online only while its dependencies are online"},
    {"S30", "A failed resource is restarted no more often than its `RestartThreshold` allows"},
    {"S31", "A VM is preempted only by a VM with a higher `Priority`"},
    {"S32",
     "A quarantined node is never Up. At most a quarter of the nodes are quarantined at the same "
     "time. In a cluster of fewer than four nodes, at most one node is quarantined"},
    {"S33", "The VMs of an isolated node do not fail over"},
    {"S34",
     "The Raft leader adds or removes only one voter at a time. The leader starts such a change "
     "only after the previous change is committed"},
    {"S35",
     "In a partial partition, a node is removed only if it cannot communicate with one of the "
     "nodes that remain"},
    {"S36", "A new leader would make the same plan as the current leader",
     "This invariant is checked only in the simulation"},
    {"S37",
     "A node that takes over the ID of an evicted node has a new database ID, so it cannot vote in "
     "place of the evicted node"},
    {"S38",
     "Nothing stays healthy while a host, volume, local disk, switch, network or witness that it "
     "needs is gone. The cluster has the detection time, any lease and a few seconds to react, "
     "counted while it has quorum",
     "This invariant is checked only in simulations of up to 64 nodes"},
    {"S39",
     "A group without a VM fails over from an unreachable node only after that node has stopped "
     "treating the group as online",
     "This invariant is checked only in the simulation"},
    {"S40",
     "A migration that does not succeed reports a restart if its guest was lost before the end and "
     "has booted again. It reports no restart of a guest that is still running",
     "This invariant is checked only in the simulation"},
    {"S41",
     "The bytes that a live migration records as sent, in total and for each round, are bytes that "
     "its target has received. A successful migration lists its last round",
     "This invariant is checked only in the simulation"},
    {"S42",
     "The outages of a VM cover every gap in its guest's completed writes that is longer than "
     "`GuestWaitThreshold`, within one write interval and 100 ms for each. An outage that is no "
     "estimate lies "
     "within such gaps",
     "This invariant is checked only in the simulation, until a wall clock is wrong"},
    {"S43",
     "If no problem is listed, every VM that should run completes its writes and has correct "
     "memory, "
     "or the cluster has not had time to learn otherwise",
     "This invariant is checked only in the simulation, until a wall clock is wrong"},
    {"S44",
     "A stop or restart of a node that is not forced leaves a majority of the voters running",
     "This invariant is checked only in simulated scenarios, while the leader reaches every voter "
     "that runs"},
    {"S45", "The loss of only the leader interrupts no VM on another node",
     "This invariant is checked only in the simulation, if no message is lost and nothing is slow"},
    {"S46",
     "If the account says that a VM was restarted, its guest booted during that outage. If it says "
     "that the VM resumed, the same guest ran on. If it says that the VM is still down, no guest "
     "runs",
     "This invariant is checked only in the simulation, until a wall clock is wrong or quorum is "
     "forced"},
    {"S47",
     "The guest of a VM was on the nodes that the account names for the start and the end of its "
     "outage",
     "This invariant is checked only in the simulation, until a wall clock is wrong or quorum is "
     "forced"},
    {"S48",
     "If a guest runs until a fault or an operator ends it, the account names that as the cause of "
     "its outage. It blames a loss of quorum only if a node has lacked quorum",
     "This invariant is checked only in the simulation, until a wall clock is wrong or quorum is "
     "forced"},
    {"S49",
     "The account gives no all-clear while a node is not running, or while a VM that died with its "
     "host has been neither started nor dealt with",
     "This invariant is checked only in the simulation, until a wall clock is wrong or quorum is "
     "forced"},
    {"slots", "A node takes part in no more migrations than `MaximumParallelMigrations` allows"},
    {"handover", "Ownership of a VM changes only by the steps of the handover protocol"},
    {"L1", "After all faults are healed, there is one leader and every node is Up",
     "This invariant is checked only in scenarios"},
    {"L2",
     "After all faults are healed, every VM that should be running is running, if any node can run "
     "it",
     "This invariant is checked only in scenarios"},
    {"L3", "After all faults are healed, every task finishes",
     "This invariant is checked only in scenarios"},
    {"L4", "After all faults are healed, every client gets a response",
     "This invariant is checked only in scenarios"},
    {"L5",
     "When a node dies, its VMs run on another node within a time limit. The limit is the sum of "
     "the failure detection time, one lease period, and the time to elect a leader and start the "
     "VMs"},
    {"L7",
     "After fault injection stops, the cluster keeps a stable leader, even if some faults remain",
     "This invariant is not checked, because an overloaded machine can also cause a leader change. "
     "The recordings do not show why the leader changed"},
    {"L8", "After all faults are healed, every node catches up with the Raft log",
     "This invariant is checked only in scenarios"},
    {"L9",
     "If pre-copy does not converge, the migration reports that it is not converging, and ends "
     "within its configured limits"},
    {"L10",
     "After all faults are healed, every group is on a node that is Up, and no resource is in a "
     "pending state",
     "This invariant is checked only in scenarios"},
    {"L11",
     "After all faults are healed, the nodes and the witness have the votes that the quorum "
     "settings require",
     "This invariant is checked only in scenarios"},
    {"L12", "After all faults are healed, every network and interface is Up",
     "This invariant is checked only in scenarios"},
    {"L13",
     "After all faults are healed and the last request has ended, no group keeps moving, "
     "stopping or starting. Even during a fault, no VM is preempted again and again in vain",
     "Outside scenarios, only the preemptions are checked"},
    {"L14", "No clustered VM is shown as running on a node that is Down and whose lease has ended",
     "This invariant is checked only in scenarios"},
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
