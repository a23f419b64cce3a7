// S41: the bytes that the cluster database records for a live migration and for each of its rounds
// are bytes that its target has received. Only the simulation reports what a target receives, so
// other migrations are not checked.
#pragma once

#include <cstdint>
#include <map>

#include "cluster/base/ids.h"
#include "cluster/proto/state.pb.h"
#include "tools/check/invariants/invariants.h"

namespace failsim::invariants {

class SentBytes {
 public:
  // The pages that follow in post-copy do not count.
  void received(TaskId job, std::uint64_t attempt, std::uint64_t bytes);
  // The source has ended a round. Only the time of this call is used, and none of its figures.
  void round_ended(TaskId job, std::uint64_t attempt, std::uint32_t number);
  // Checks the row of any replica.
  void row(const pb::Task& task, Findings& findings) const;

 private:
  struct Received {
    std::uint64_t attempt = 0;
    std::uint64_t bytes = 0;
    std::uint64_t before_round = 0;
    std::map<std::uint32_t, std::uint64_t> by_round = {};
  };

  std::map<TaskId, Received> jobs_;
};

}  // namespace failsim::invariants
