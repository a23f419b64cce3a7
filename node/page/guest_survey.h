// Asks the owner nodes about all guests at intervals, for the problems that Feed sends. The
// replicated state does not show that a guest is frozen, or that its migration does not converge.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <string>

#include "node/api/service.h"

namespace failsim::node {

class GuestSurvey {
 public:
  explicit GuestSurvey(NodeService& node) : node_(node) {}

  // Asks again if the interval has passed, and then calls `on_answer` when the reports arrive.
  void ask_if_due(const std::function<void()>& on_answer);
  // Returns true while a snapshot should wait for the reports. A slow owner delays it only briefly.
  bool is_awaited() const;
  // Returns the latest reports, except those on VMs that have changed since they were requested.
  LiveByVm reports() const;

 private:
  using Clock = std::chrono::steady_clock;
  struct Round {
    Clock::time_point asked_at;
    std::map<std::string, RowPtr<pb::Vm>> vms;
    LiveByVm reports;
  };

  NodeService& node_;
  Clock::time_point asked_at_;
  Round answered_;
};

}  // namespace failsim::node
