// Well-known protocol bugs that can be planted on purpose, to show that the simulation finds them.
//
// The planted bug travels in the configurations of members and simulations, never in a global. It
// can only be chosen by name from a table, and the table (tests/planted/table.cc) is linked only
// into failsim-planted and the tests. So the installed programs cannot plant a bug, and the code
// in which the tests plant one is the very code that is installed.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace failsim {

enum class Mistake : std::uint8_t {
  // The log.
  kCommitOldTerm,
  kAcknowledgeBeforeSync,
  kVoteBeforeSync,
  kCountOwnUnsynced,
  kAcknowledgeOwnEnd,
  kCommitBeyondMatch,
  kVoteWithBlankStore,
  kReadWithoutProof,
  // Leases and failover.
  kSkipLeaseWait,
  kLeaseByCommitIndex,
  kLeaseWithoutProof,
  kShortLease,
  kNewLeaderReassignsAtOnce,
  kInheritOwnership,
  kReuseEpoch,
  kRegisterAtFirstWrite,
  // Migrations.
  kCompleteBeforeHeld,
  kCompleteWithoutIncarnation,
  kResumeSourceByTimer,
  kForgetDirtyPage,
  kDropLastRound,
  kLoseCancel,
  kIgnoreTargetSlot,
  kCountUnacknowledged,
  // Commands.
  kApplyUnguarded,
  kForgetReplies,
  // Groups.
  kLosePossibleOwners,
  kLoseAntiAffinity,
  kLoseFailoverThreshold,
  kForgetPause,
  kForgetDependency,
  kForgetRestarts,
  kForgetGroup,
  kForgetQuarantine,
  // The planner.
  kForgetAttempts,
  kShowDeadVmOnline,
  kForgetColdStart,
  kForgetWaitingVm,
  // Votes.
  kChangeVotesTogether,
  kWitnessForgets,
  kKeepVoteAway,
  kForceInOldEpoch,
  kReuseStoreId,
  // Unclustered VMs.
  kClusterWithoutAcknowledgement,
  // Dependencies.
  kForgetDataDisks,
  // Reports.
  kHideRestart,
  kDateOutageLate,
  kIgnoreWaits,
  kClaimResumption,
  kNameFormerHost,
  kOverlookLostHost,
  kClearOpenIncident,
  // Operations.
  kCountStoppingVote,
};

struct PlantedMistake {
  Mistake mistake;
  std::string_view name;       // for --plant
  std::string_view what;       // what is done wrong, one sentence
  std::string_view rule;       // the rule of the protocol that the bug breaks
  std::string_view caught_by;  // labels of the invariants expected to find it
};

// The table, in the order of the enumeration. It is empty in a program that cannot plant bugs.
const std::vector<PlantedMistake>& planted_mistakes();

// No bug, or the one that is planted.
class Mistakes {
 public:
  // Returns nothing if the table has no bug of this name.
  static std::optional<Mistakes> named(std::string_view name);

  constexpr bool has(Mistake mistake) const { return planted_ == mistake; }

 private:
  std::optional<Mistake> planted_;
};

}  // namespace failsim
