#include "tools/backend/simulation/leader_loss_audit.h"

#include <algorithm>
#include <set>
#include <string_view>

#include "cluster/state/votes.h"
#include "tools/backend/simulation/world.h"

namespace failsim::sim {
namespace {

// Every lease that was granted before the loss has been renewed or has ended after this time.
constexpr Duration kJudgedFor = 30 * kSecond;

bool loses_one_node(const incident::Action& action) {
  using enum incident::Action::Kind;
  constexpr std::string_view kFaults[] = {"kill", "power-off", "freeze", "isolate"};
  const std::string kind = action.line.substr(0, action.line.find(' '));
  return action.nodes.size() == 1 &&
         (action.kind == kKill || action.kind == kPowerOff || action.kind == kFreeze ||
          (action.kind == kFault && std::ranges::count(kFaults, kind) != 0));
}

}  // namespace

bool LeaderLossAudit::can_spare(NodeId leader) const {
  if (leader == kNoNode || !world_.actions().is_calm() || !world_.is_built_reliable()) return false;
  const Member& member = world_.member(leader);
  const std::set<NodeId> voters = voters_of(member.state());
  const auto is_well = [this](NodeId one) { return world_.has_quorum(one); };
  // A node that is still on its way back has not renewed its lease.
  const auto is_returning = [this](const auto& node) {
    return world_.is_running(node.first) && node.second->state() != pb::NODE_UP;
  };
  const auto& nodes = member.state().nodes();
  return voters.size() >= 3 && std::ranges::all_of(voters, is_well) &&
         std::none_of(nodes.begin(), nodes.end(), is_returning) &&
         member.quorum(world_.process(leader)->local_now()).is_settled;
}

void LeaderLossAudit::noted(const incident::ActionNote& note) {
  const bool ends_loss = loss_ && note.what != incident::ActionNote::What::kBegan;
  if (ends_loss) return;
  const bool is_loss = spare_ && note.what == incident::ActionNote::What::kBegan &&
                       loses_one_node(note.action) && note.action.nodes.front() == *spare_;
  loss_ = is_loss ? std::optional(Loss{*spare_, world_.now()}) : std::nullopt;
  spare_.reset();
}

void LeaderLossAudit::guest_lost_lease(const std::string& guest, NodeId node) {
  if (!loss_ || node == loss_->leader) return;
  world_.checker().expect("S45", false,
                          "VM " + guest + " was interrupted on " + world_.names().node(node) +
                              ", although only the leader " + world_.names().node(loss_->leader) +
                              " was lost");
  loss_.reset();
}

void LeaderLossAudit::sample() {
  if (loss_ && world_.now() - loss_->at > kJudgedFor) loss_.reset();
  if (loss_) return world_.checker().expect("S45", true, "");
  const NodeId leader = world_.leader(World::Leads::kReady);
  spare_ = can_spare(leader) ? std::optional(leader) : std::nullopt;
}

}  // namespace failsim::sim
