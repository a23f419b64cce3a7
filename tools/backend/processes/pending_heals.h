// Heals a fault on the nodes that are frozen when it is healed everywhere else.
//
// A node performs its disk and link faults itself, and a frozen node accepts no request. The
// supervisor therefore repeats the request until the node has answered or its process has ended.
#pragma once

#include <cstdint>
#include <future>
#include <list>
#include <stop_token>

#include "tools/backend/client/directory.h"

namespace failsim::cli {

class PendingHeals {
 public:
  PendingHeals(ClusterDirectory directory, ClusterDescription description, node::Secret secret);
  ~PendingHeals() { stop_.request_stop(); }
  PendingHeals(const PendingHeals&) = delete;
  PendingHeals& operator=(const PendingHeals&) = delete;

  // Returns at once.
  void heal_on_frozen_nodes(std::uint64_t fault);

 private:
  const ClusterDirectory directory_;
  const ClusterDescription description_;
  const node::Secret secret_;
  std::stop_source stop_;
  std::list<std::future<void>> requests_;
};

}  // namespace failsim::cli
