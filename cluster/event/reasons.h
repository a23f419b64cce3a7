// The texts that events store in their field `reason`, and their readable form.
//
// Programs and pinned scenarios compare the stored texts, so these must not change. People see
// reason_clause() instead, whose wording is in reasons.cc. A reason needs no constant here if no
// code compares it and it reads well as it is stored.
#pragma once

#include <string>
#include <string_view>

namespace failsim {

// These are the reasons of an "owner" event that is a planned move rather than a failover.
inline constexpr std::string_view kLiveMigration = "live migration";
inline constexpr std::string_view kQuickMigration = "quick migration";
inline constexpr std::string_view kMovedWhileOff = "moved while it was off";
inline constexpr std::string_view kMovedWithoutVm = "moved";

constexpr bool is_failover(std::string_view reason) {
  return reason != kLiveMigration && reason != kQuickMigration && reason != kMovedWhileOff &&
         reason != kMovedWithoutVm;
}

// These are the other reasons for a new owner. The error of a failed guest is one, too. A text that
// begins or ends with a space is joined with a name, an amount or another reason.
inline constexpr std::string_view kOwnerGone = "its owner is gone";
inline constexpr std::string_view kMayRunAgain = "it was off and may run again";
inline constexpr std::string_view kIsNotUp = " is not Up";
inline constexpr std::string_view kLacksStorage = " cannot reach the Cluster Shared Volume";
inline constexpr std::string_view kResourceFailedThere = "a resource failed too often there";
inline constexpr std::string_view kRestoredFromSnapshot = "restored from a snapshot";
inline constexpr std::string_view kRestartedInPlace = ", restarted in place";

// These explain why a group starts to move, or cannot.
inline constexpr std::string_view kWasResumed = " was drained and takes VMs again";
inline constexpr std::string_view kByFailbackPolicy = " (AutoFailbackType)";
inline constexpr std::string_view kIsDrained = " is drained";
inline constexpr std::string_view kIsDrainedByForce = " is drained, and: ";
inline constexpr std::string_view kNoOtherNode = "No other node will do for it.";
inline constexpr std::string_view kNoNodeMayOwnIt = "no node that is Up may own it and has ";
inline constexpr std::string_view kOfMemoryFree = " of memory free.";
inline constexpr std::string_view kNoNodeCanTakeIt = "no node can take it: ";

// These explain a change of a node's state, isolation or vote.
inline constexpr std::string_view kProcessJoined = "a process joined";
inline constexpr std::string_view kNextProcessJoined = "its next process joined";
inline constexpr std::string_view kProcessDead = "its process is dead";
inline constexpr std::string_view kSilentFor = "silent for ";
inline constexpr std::string_view kWithoutLeaseFor = "heard, but without a lease for ";
inline constexpr std::string_view kCutOffFrom = "cut off from ";
inline constexpr std::string_view kHeardAgain = "heard again";
inline constexpr std::string_view kIsolationExpired = "not heard for as long as it may be isolated";
inline constexpr std::string_view kQuorumWasForced = "the quorum was forced";
inline constexpr std::string_view kWitnessReplaced = "it is the witness no more";
inline constexpr std::string_view kOddVoters = "an odd number of nodes votes";
inline constexpr std::string_view kEvenVoters = "an even number of nodes votes";

// These explain a change of a resource's or a volume's state.
inline constexpr std::string_view kFailedByClient = "A client let it fail.";
inline constexpr std::string_view kIsAliveFailed = "IsAlive said no.";
inline constexpr std::string_view kOnlineDeadlock =
    "It did not answer when it was to come online (DeadlockTimeout).";
inline constexpr std::string_view kResourceStranded =
    "Its node is gone, and no other will do for its group.";
inline constexpr std::string_view kVolumeReturns = "it comes back";

// Returns a stored reason as a clause that can follow a colon, without a final period. An unknown
// reason, such as the error of a guest, keeps its words.
std::string reason_clause(std::string_view reason);

}  // namespace failsim
