// What a node asks of its cluster before its computer goes off: to drain it if `DrainOnShutdown` is
// set, and to perform the stop actions of its unclustered VMs.
//
// Nothing here can prevent the shutdown. The work ends early without quorum, and each of its two
// parts ends after `ShutdownTimeoutInMinutes`.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>

#include "cluster/member.h"
#include "cluster/proto/command.pb.h"

namespace failsim::node {

class ShutdownWork {
 public:
  using Ask = std::function<void(const pb::Request&, std::function<void(const pb::Reply&)>)>;

  explicit ShutdownWork(bool drains) : part_(drains ? Part::kDrain : Part::kUnclusteredVms) {}

  // Call it until it returns true. `now` is the Member's time, and `ask` sends it a request.
  bool advance(const Member& member, Time now, const Ask& ask);

 private:
  enum class Part : std::uint8_t { kDrain, kUnclusteredVms, kDone };

  std::optional<pb::Request> request(const Member& member) const;
  bool has_finished(const Member& member) const;

  Part part_;
  std::optional<Time> deadline_;  // It is set while the request of the part is in progress.
  std::shared_ptr<std::optional<pb::Reply>> reply_;
  std::optional<Time> without_quorum_since_;
};

}  // namespace failsim::node
