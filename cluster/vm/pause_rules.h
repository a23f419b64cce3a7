// What a member and its hypervisor tell each other about waits.
#pragma once

#include <cstdint>

#include "cluster/base/time.h"

namespace failsim {

// How a hypervisor dates and judges the pauses of its guests.
struct PauseRules {
  std::int64_t origin_ns = 0;   // Adding this turns the node's time into that of an outage.
  Duration wait_threshold = 0;  // A wait of this length is an outage. With 0, none is.

  bool operator==(const PauseRules&) const = default;
};

// The Cluster Shared Volumes have ceased or begun to answer this node (storage_watch.h).
struct StorageSilence {
  std::int64_t since_ns = 0;  // It is in the time of an outage, and 0 if they answer.
};

}  // namespace failsim
