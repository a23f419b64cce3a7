// Lets another part of the node follow whether one guest makes progress.
#pragma once

#include <optional>

#include "node/hypervisor/guest_feed.pb.h"

namespace failsim::node {

class ActivityListener {
 public:
  virtual ~ActivityListener() = default;

  // The guest thread calls this after each of its turns, so it must not wait. There is no activity
  // while the guest is absent, stopped, or in a wait that is an outage.
  virtual void take(const std::optional<pb::GuestActivity>& activity) = 0;
};

}  // namespace failsim::node
