// Says what each kind of fault or action can do, and how an account words it.
#pragma once

#include <cstdint>
#include <string_view>

#include "cluster/fault/kind.h"
#include "node/incident/evidence.h"

namespace failsim::incident {

enum class Harm : std::uint8_t {
  kNone,
  kEndsProcess,
  kFreezes,
  kDisconnects,  // The node runs, but cannot take part in the cluster.
  kSlows,        // It may or may not be enough for a timeout.
  kDelaysReturn,
  kCrashesGuest,
  kFailsOperation,
  kTakesMemory,
  kDirtiesMemory,
  kLosesPage,
  kStallsVolume,
};

struct Nature {
  Harm harm;
  std::string_view sentence;  // "@" stands for the target, and a leading "%" for the operator.
};

Nature nature_of(fault::Effect effect);
Nature nature_of(Action::Kind kind);

}  // namespace failsim::incident
