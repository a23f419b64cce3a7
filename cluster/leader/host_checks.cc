#include "cluster/leader/host_checks.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "cluster/apply/operation_needs.h"
#include "cluster/state/storage_silence.h"

namespace failsim {

bool HostChecks::hold(const ClusterState& state, const pb::Request& request, Time now) {
  if (acknowledging_hosts(state, request).empty()) return false;
  held_.try_emplace("request/" + request.client() + ":" + std::to_string(request.sequence()),
                    Held{request, now + kHostAnswerLimit});
  return true;
}

void HostChecks::take(NodeId from, const pb::PeerMessage::StorageProbeReply& reply) {
  for (auto& [key, held] : held_) {
    for (StorageCheck& check : held.checks) check.take(from, reply);
  }
}

void HostChecks::decide(Decision& decision, ProbeRequests& requests) {
  for (auto one = held_.begin(); one != held_.end();)
    one = settle(one->first, one->second, decision, requests) ? held_.erase(one) : std::next(one);
}

// The hosts are determined each time, because the VM may move meanwhile.
bool HostChecks::settle(const std::string& key, Held& held, Decision& decision,
                        ProbeRequests& requests) {
  if (decision.is_on_its_way(key)) return true;
  const LeaderView& view = decision.view();
  NodeId missing = kNoNode;
  for (const NodeId host : acknowledging_hosts(view.state, held.request)) {
    auto check = std::ranges::find(held.checks, host, &StorageCheck::node);
    if (check == held.checks.end()) check = held.checks.emplace(check, host, view.now);
    check->advance(decision, requests);
    if (!check->has_succeeded()) missing = host;
  }
  if (missing != kNoNode && view.now < held.deadline &&
      !is_storage_silent(*view.state.node(missing))) {
    decision.look_again_at(held.deadline);
    return false;
  }
  pb::Command command;
  *command.mutable_request() = std::move(held.request);
  command.set_unacknowledged_by(missing);
  decision.propose(key, std::move(command));
  return true;
}

}  // namespace failsim
