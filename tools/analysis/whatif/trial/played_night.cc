#include <algorithm>
#include <stdexcept>

#include "cluster/state/drain_status.h"
#include "cluster/state/homes.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/votes.h"
#include "tools/analysis/whatif/trial/played.h"

namespace failsim::whatif {

SimulatedCluster::Played SimulatedCluster::play_night(const std::vector<NodeId>& nodes,
                                                      Duration reboot_time) {
  const Time begin = world_.now();
  Duration joining = 0;  // The reboot time of a prediction includes it.
  const auto await = [this](const std::string& what, const std::function<bool()>& is_done) {
    for (const Time limit = world_.now() + kHour; answered_ < asked_ || !is_done();) {
      if (world_.now() > limit) throw std::runtime_error(what + " does not end.");
      world_.run_for(50 * kMillisecond);
    }
  };
  const auto is_moving = [](const pb::Vm* group) {
    return wants_to_return(*group) || group->job() != 0 || group->has_operation();
  };
  for (const NodeId node : nodes) {
    ask(drain_request(node));
    await("A drain", [&] {
      return drain_status(*state().node(node)) == DrainStatus::kCompleted &&
             votes_are_settled(state());
    });
    world_.leave(node);
    world_.run_for(reboot_time);
    world_.start(node);
    const Time started = world_.now();
    await("A reboot", [&] { return state().node(node)->state() == pb::NODE_UP; });
    joining += world_.now() - started;
    pb::Request request;
    request.mutable_resume_node()->set_node(node);
    request.mutable_resume_node()->set_failback(pb::FAILBACK_IMMEDIATE);
    ask(request);
    await("A failback or a repair", [&] {
      return !repairs_end_at(state()) && std::ranges::none_of(state().groups(), is_moving);
    });
  }
  if (!world_.checker().violations().empty()) throw std::runtime_error("An invariant is violated.");
  return {places_in(state()), world_.now() - begin - joining};
}

std::map<std::string, std::vector<pb::Outage>> SimulatedCluster::interruptions() const {
  std::map<std::string, std::vector<pb::Outage>> all;
  for (const auto& [name, vm] : state().vms()) {
    for (const pb::Outage& outage : vm->outages()) {
      const bool is_brief =
          outage.cause() == pb::Outage::LIVE_MIGRATION || outage.cause() == pb::Outage::STORAGE;
      if (!is_brief && outage.end_ns() != 0) all[name].push_back(outage);
    }
  }
  return all;
}

}  // namespace failsim::whatif
