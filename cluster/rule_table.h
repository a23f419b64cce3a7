// The rules that a run is held to, declared once. The checkers (*invariants.h) name them, the judge
// (tools/report/judge.h) hands them the facts, and docs/reference/invariants.md is made from this
// table.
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
    {"raft", "One leader a term; logs that match; what is committed stays"},
    {"S1", "At most one node executes a VM"},
    {"S2", "Without a quorum no guest executes for longer than a lease",
     "cuts are known as they were ordered, not as they were felt"},
    {"S3", "Epochs of a VM only rise, and each has one owner"},
    {"S4", "MigrationState moves along its documented edges"},
    {"S5", "A failure and a cancellation stay until reset or the next start"},
    {"S6", "One migration a VM, and it is there exactly while MigrationState says so"},
    {"S7", "What was acknowledged to a client is kept"},
    {"S8", "A store that is opened again holds what was synced"},
    {"S9", "Replicas at the same entry have the same state"},
    {"S10", "The memory at the resume is the memory at the pause"},
    {"S11", "The counter of a guest has no gap, no fork and no repetition"},
    {"S12", "One process writes an epoch, and epochs at the volume only rise"},
    {"S13",
     "An accepted cancel ends as one; a migration that has not succeeded leaves the VM where it "
     "was"},
    {"S14", "Nothing is left of a migration that has ended",
     "only in scenarios, once, at the end of a run that was whole"},
    {"S15", "What a node holds fits its memory", "the memory that the agreed rows say"},
    {"S16", "The state of a VM at rest is what its guest is wanted to be"},
    {"S17", "A VM is given only to a node that is Up"},
    {"S18", "A group fails over no more often than its FailoverThreshold allows"},
    {"S19", "A node is called silent only when a quorum has not heard it in time",
     "a heartbeat is heard when the loop of the process takes it"},
    {"S20", "Jobs end once, progress never falls, a request has one outcome"},
    {"S21", "A frame that was damaged on the way is thrown away",
     "messages between members, under a `link-corrupt`"},
    {"S22", "Events of record have no gap, are the same everywhere and tell what the rows say"},
    {"S23", "No process ends by itself, unless its disk fails",
     "by its log, and by an end with an assertion (`crash`)"},
    {"S25", "What people are told of the cluster is so, or was a moment ago", "only in scenarios"},
    {"S26", "A VM is given only to a possible owner"},
    {"S27",
     "With ClusterEnforcedAntiAffinity no VM is given to a node beside one it is kept apart from"},
    {"S28", "Nothing is placed on a paused node, and no VM runs on one that is drained"},
    {"S29", "A resource is online only while those that it depends on are"},
    {"S30",
     "A resource that fails is started again no more often than its RestartThreshold allows"},
    {"S31", "A VM is stopped for another only if that one has a higher Priority"},
    {"S32",
     "A node in quarantine is not Up, and no more than a quarter of the nodes, but always one, are "
     "in it"},
    {"S33", "The VMs of an isolated node are left alone"},
    {"S34", "A leader changes one vote at a time, and the next when that is committed"},
    {"S35",
     "A node is left out of the connected set only if it and one inside do not hear each other"},
    {"slots", "A node takes part in no more migrations than MaximumParallelMigrations allows"},
    {"handover", "An ownership changes only by steps that are declared and allowed"},
    {"L1", "After the faults: one leader, every node Up", "only in scenarios"},
    {"L2", "After the faults: every VM that should run does", "only in scenarios"},
    {"L3", "After the faults: every task has ended", "only in scenarios"},
    {"L4", "After the faults: every client was answered", "only in scenarios"},
    {"L5", "The VMs of a node that died execute elsewhere in time"},
    {"L7", "After the faults: a leader is kept, whatever is left broken",
     "never: a busy machine loses leaders, too, and no recording tells why"},
    {"L8", "After the faults: every node has caught up", "only in scenarios"},
    {"L9", "Pre-copy that does not converge is bounded, and told"},
    {"L10",
     "After the faults: every group has a node that is Up, and no resource waits for its turn",
     "never: a look at the end would come a moment too early"},
    {"L11", "After the faults: the votes are where the settings want them",
     "never: a look at the end would come a moment too early"},
    {"L12", "After the faults: every network and interface is Up",
     "never: a look at the end would come a moment too early"},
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
