#include "node/incident/harm.h"

namespace failsim::incident {

Nature nature_of(fault::Effect effect) {
  using enum fault::Effect;
  switch (effect) {
    case kKill:
      return {Harm::kEndsProcess, "@ crashed"};
    case kPowerOff:
      return {Harm::kEndsProcess, "@ lost power"};
    case kTerminate:
      return {Harm::kEndsProcess, "@ stopped without a drain"};
    case kFreeze:
      return {Harm::kFreezes, "@ froze"};
    case kGrey:
      return {Harm::kDisconnects, "@ hung, but kept sending heartbeats"};
    case kStopSlowly:
      return {Harm::kDelaysReturn, "@ became slow to stop"};
    case kOpenNothing:
      return {Harm::kSlows, "@ ran out of file descriptors"};
    case kOtherVersion:
      return {Harm::kDisconnects, "@ changed to an incompatible protocol version"};
    case kCutClients:
      return {Harm::kNone, "Clients could not reach @"};
    case kBootSlowly:
      return {Harm::kDelaysReturn, "@ became slow to boot"};
    case kHangBoot:
      return {Harm::kDelaysReturn, "@ became unable to boot"};
    case kHangShutdown:
      return {Harm::kDelaysReturn, "@ became unable to finish a shutdown"};
    case kCrashService:
      return {Harm::kEndsProcess, "The Cluster service crashed on @"};
    case kBlockService:
      return {Harm::kDelaysReturn, "The Cluster service became unable to start on @"};
    case kCut:
      return {Harm::kDisconnects, "Traffic @ was cut"};
    case kHold:
      return {Harm::kDisconnects, "Traffic @ was held back"};
    case kDelay:
      return {Harm::kSlows, "Traffic @ was delayed"};
    case kLoss:
      return {Harm::kSlows, "Packets @ were lost"};
    case kDuplicate:
      return {Harm::kNone, "Heartbeats @ were duplicated"};
    case kReorder:
      return {Harm::kSlows, "Heartbeats @ were reordered"};
    case kCorrupt:
      return {Harm::kSlows, "Messages @ were corrupted"};
    case kRate:
      return {Harm::kSlows, "The bandwidth @ was limited"};
    case kReset:
      return {Harm::kSlows, "The connections @ were reset"};
    case kJumpClock:
      return {Harm::kNone, "The wall clock of @ jumped"};
    case kDriftClock:
      return {Harm::kSlows, "The clock of @ began to drift"};
    case kDelayTimers:
      return {Harm::kSlows, "The timers of @ began to fire late"};
    case kStall:
      return {Harm::kDisconnects, "The disk of @ stalled"};
    case kSlowSyncs:
      return {Harm::kSlows, "The disk of @ became slow"};
    case kFailWrites:
      return {Harm::kDisconnects, "Writes to the disk of @ began to fail"};
    case kLieAboutSyncs:
      return {Harm::kDelaysReturn, "The disk of @ began to skip syncs"};
    case kReplaceStore:
      return {Harm::kEndsProcess, "@ lost power and got an empty disk"};
    case kTearStore:
      return {Harm::kEndsProcess, "@ crashed in the middle of a write"};
    case kFlipBit:
      return {Harm::kEndsProcess, "@ crashed with a corrupt cluster database"};
    case kRestoreStore:
      return {Harm::kEndsProcess, "@ lost power and got an outdated cluster database"};
    case kSwapStores:
      return {Harm::kEndsProcess, "@ crashed and got each other's disks"};
    case kFailStep:
      return {Harm::kFailsOperation, "A VM operation on @ was set to fail"};
    case kCrashGuest:
      return {Harm::kCrashesGuest, "The guest of @ crashed"};
    case kCrashAtSync:
      return {Harm::kNone, "The guest of @ was set to crash before a sync"};
    case kDirtyRate:
      return {Harm::kDirtiesMemory, "The dirty rate of @ changed"};
    case kForgetPage:
      return {Harm::kLosesPage, "The next migration from @ was set to skip a page"};
    case kTakeMemory:
      return {Harm::kTakesMemory, "Another process took memory on @"};
    case kArm:
      break;
  }
  return {Harm::kNone, "A fault was set at @"};
}

Nature nature_of(Action::Kind kind) {
  using enum Action::Kind;
  switch (kind) {
    case kKill:
      return {Harm::kEndsProcess, "% killed @"};
    case kPowerOff:
      return {Harm::kEndsProcess, "% turned off @"};
    case kFreeze:
      return {Harm::kFreezes, "% froze @"};
    case kStop:
      return {Harm::kEndsProcess, "% stopped @"};
    case kRestart:
      return {Harm::kEndsProcess, "% restarted @"};
    case kStopService:
      return {Harm::kEndsProcess, "% stopped the Cluster service on @"};
    case kStopCluster:
      return {Harm::kEndsProcess, "% stopped the cluster"};
    case kExit:
      return {Harm::kEndsProcess, "The process of @"};
    case kClusterLost:
      return {Harm::kEndsProcess, "All processes of the cluster ended unexpectedly"};
    case kRestore:
      return {Harm::kEndsProcess, "% restored the snapshot @, which was saved at this time"};
    case kFault:
      break;
  }
  return {Harm::kNone, "A fault of an unknown kind was injected"};
}

}  // namespace failsim::incident
