#include "tools/analysis/watch/read_only_node.h"

#include <unistd.h>

#include "node/base/timer.h"
#include "tools/backend/simulation/world.h"

namespace failsim::watch {

void ReadOnlyNode::look(const std::vector<Viewpoint>& running) {
  const auto rank = [](const Viewpoint& one) {
    const Member& member = *one.member;
    return std::pair(member.leader() == member.self() && member.has_quorum(one.now),
                     sim::World::how_far(member));
  };
  const auto best = std::ranges::max_element(running, {}, rank);
  leader_ = kNoNode;
  if (best == running.end()) {
    quorum_ = quorum_view(*state_, [](NodeId) { return false; });
    return;
  }
  const auto [leads, reached] = rank(*best);
  self_ = best->member->self();
  if (leads) leader_ = self_;
  quorum_ = best->member->quorum(best->now);
  if (reached_ && reached <= *reached_) return;
  reached_ = reached;
  state_ = std::make_shared<ClusterState>(best->member->state());
}

std::uint64_t ReadOnlyNode::process_id() const {
  return static_cast<std::uint64_t>(::getpid());
}

void ReadOnlyNode::ask(pb::Request, std::function<void(pb::Reply)> answer) {
  pb::Reply reply;
  reply.set_code(static_cast<std::uint32_t>(Code::kInvalidState));
  reply.set_message("A simulated or recorded cluster does not accept this request.");
  reply.set_next("Use its dashboard, or POST /v1/commands.");
  call_after(0, [reply, answer = std::move(answer)] { answer(reply); });
}

void ReadOnlyNode::read(std::function<void(Code)> answer) {
  call_after(0, [answer = std::move(answer)] { answer(Code::kOk); });
}

void ReadOnlyNode::call_after(Duration delay, std::function<void()> call) {
  node::call_after(io_, delay, std::move(call));
}

}  // namespace failsim::watch
