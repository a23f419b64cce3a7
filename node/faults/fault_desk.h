// The faults of this node as its interface sees them: ordered, listed, healed, and ended when their
// leases are over; each beginning and end is logged and told to the cluster as an event.
//
// The event is a request like any other: it waits for a quorum as long as the process lives, and
// the fault waits for nothing. Everything happens on the loop's thread.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/proto/command.pb.h"
#include "node/faults/fault_files.h"
#include "node/faults/switchboard.h"
#include "node/incident/action_log.h"
#include "storage/observations.h"

namespace failsim::node {

class FaultDesk {
 public:
  struct Outside {
    std::function<void(pb::Request, std::function<void(pb::Reply)>)> ask;
    std::function<void(Duration, std::function<void()>)> call_after;
    std::function<void()> changed;           // a fault has begun or ended
    ObservationLog* observations = nullptr;  // null: nobody watches
    std::function<void(const incident::ActionNote&)> note_action = [](const incident::ActionNote&) {};
    std::optional<FaultFiles> files;  // Without them, the faults end with the process.
  };

  FaultDesk(NodeId self, Incarnation incarnation, Switchboard& switchboard, Outside outside);

  // `id` 0: the desk chooses one. See Switchboard::inject.
  Result<FaultInForce> inject(const std::string& order_line, std::uint64_t id,
                              const std::string& by);
  std::vector<FaultInForce> in_force() const { return switchboard_.in_force(); }
  // kNotFound if no such fault is in force here.
  Result<FaultInForce> heal(std::uint64_t id);
  std::vector<FaultInForce> heal_all();
  // Takes over the faults of earlier processes, and what the supervisor has injected or healed.
  void follow_files();

 private:
  std::uint64_t own_id() const;
  void began();
  void look();
  void note(pb::Request::NoteFault::What what, const FaultInForce& fault);
  void record(pb::Request::NoteFault::What what, const FaultInForce& fault) const;
  void observe(pb::Request::NoteFault::What what, const FaultInForce& fault) const;
  void tell_next();

  const NodeId self_;
  const std::string client_;
  Switchboard& switchboard_;
  const Outside outside_;
  std::uint64_t sequence_ = 0;
  std::deque<pb::Request> untold_;
  bool is_telling_ = false;
  bool is_looking_ = false;
  bool will_read_again_ = false;
};

}  // namespace failsim::node
