// Groups the effects of faults by what they do to a node.
#pragma once

#include "cluster/fault/kind.h"

namespace failsim::fault {

// Returns true if the process dies and its unsynced writes are lost.
constexpr bool cuts_power(Effect effect) {
  return effect == Effect::kPowerOff || effect == Effect::kReplaceStore ||
         effect == Effect::kRestoreStore;
}

// Returns true if the node may run on a database that lacks writes which the node has synced.
constexpr bool loses_synced_writes(Effect effect) {
  return effect == Effect::kLieAboutSyncs || effect == Effect::kReplaceStore ||
         effect == Effect::kRestoreStore;
}

// Returns true if the fault does nothing until the node attempts a certain operation on a guest.
constexpr bool waits_for_operation(Effect effect) {
  return effect == Effect::kFailStep || effect == Effect::kForgetPage;
}

// Returns true if only the keeper of a guest program performs the fault. A simulation has none.
constexpr bool needs_program(Effect effect) {
  return effect == Effect::kCrashAtSync;
}

// Returns true if the fault acts on how a computer or its Cluster service starts and stops.
constexpr bool acts_on_power(Effect effect) {
  return effect >= Effect::kBootSlowly && effect <= Effect::kBlockService;
}

// Returns true if the fault can also be injected into a computer that is off.
constexpr bool acts_on_boot(Effect effect) {
  return effect == Effect::kBootSlowly || effect == Effect::kHangBoot ||
         effect == Effect::kBlockService;
}

}  // namespace failsim::fault
