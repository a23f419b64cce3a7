#include "node/power/shutdown_work.h"

#include <algorithm>

#include "cluster/state/drain_status.h"
#include "cluster/state/votes.h"

namespace failsim::node {

bool ShutdownWork::advance(const Member& member, Time now, const Ask& ask) {
  constexpr Duration kLongestElection = 3 * kSecond;
  without_quorum_since_ =
      member.has_quorum(now) ? std::nullopt : std::optional(without_quorum_since_.value_or(now));
  if (member.is_failed() || now - without_quorum_since_.value_or(now) >= kLongestElection)
    part_ = Part::kDone;
  while (part_ != Part::kDone) {
    if (const std::optional<pb::Request> next = deadline_ ? std::nullopt : request(member)) {
      deadline_ = now + 60 * kSecond * member.state().cluster_dword("ShutdownTimeoutInMinutes");
      reply_ = std::make_shared<std::optional<pb::Reply>>();
      ask(*next, [kept = reply_](const pb::Reply& reply) { *kept = reply; });
      return false;
    }
    if (deadline_ && now < *deadline_ && !has_finished(member)) return false;
    deadline_.reset();
    part_ = part_ == Part::kDrain ? Part::kUnclusteredVms : Part::kDone;
  }
  return true;
}

// Returns nothing if the part has nothing to do.
std::optional<pb::Request> ShutdownWork::request(const Member& member) const {
  const ClusterState& state = member.state();
  if (state.node(member.self()) == nullptr) return std::nullopt;
  pb::Request request;
  request.set_client("shutdown-" + std::to_string(member.self()) + "-" +
                     std::to_string(member.incarnation()));
  request.set_sequence(static_cast<std::uint64_t>(part_) + 1);
  if (part_ == Part::kDrain) {
    if (state.cluster_dword("DrainOnShutdown") == 0) return std::nullopt;
    pb::Request::PauseNode& pause = *request.mutable_pause_node();
    pause.set_node(member.self());
    pause.set_until_start(true);
    pause.set_drain(true);
    pause.set_offline(true);
  } else {
    if (std::ranges::none_of(state.groups_on(member.self()), &pb::Vm::is_unclustered))
      return std::nullopt;
    request.mutable_stop_unclustered_vms()->set_node(member.self());
  }
  return request;
}

// The drain may be one that an operator had begun.
bool ShutdownWork::has_finished(const Member& member) const {
  const std::optional<pb::Reply>& reply = *reply_;
  if (!reply) return false;
  const ClusterState& state = member.state();
  if (part_ == Part::kDrain)
    return !is_draining(*state.node(member.self())) && votes_are_settled(state);
  const pb::Task* const task = state.task(reply->task());
  return task == nullptr || task->complete();
}

}  // namespace failsim::node
