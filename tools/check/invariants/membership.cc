#include "tools/check/invariants/membership.h"

#include <algorithm>
#include <iterator>

#include "cluster/base/incarnation.h"

namespace failsim::invariants {
namespace {

// What a view needs on its way beyond the detection times: decisions, writes, elections.
constexpr Duration kOnTheWay = 2 * kSecond;
// Elections are repeated while processes start and disks are slow.
constexpr Duration kSettlingTime = 10 * kSecond;

}  // namespace

// ---- S17 ----------------------------------------------------------------------------------------

void Placements::given(const std::string& vm, NodeId node, const std::string& why,
                       Findings& findings) {
  findings.evaluated("S17");
  const auto found = states_.find(node);
  if (found != states_.end() && found->second == pb::NODE_UP) return;
  findings.add(
      "S17", "VM " + vm + " is assigned to " + node_name(node) + ", which is not Up (" + why + ")");
}

// ---- S19 ----------------------------------------------------------------------------------------

void Silences::formed(std::size_t nodes) {
  formed_.clear();
  for (std::uint32_t place = 1; place <= nodes; ++place) formed_.push_back(nth_node(place));
  ring_ = Ring::of(nodes);
}

void Silences::votes(NodeId leader, const std::vector<NodeId>& voters, bool is_change) {
  auto& [newest, former] = voters_.try_emplace(leader, formed_, formed_).first->second;
  former = is_change ? newest : voters;
  newest = voters;
}

void Silences::unheard(NodeId node, NodeId of, Time since, Time until) {
  const Gap* last = last_gap(node, of);
  if (last != nullptr && since <= last->until) {
    since = std::min(last->since, since);
    until = std::max(last->until, until);
  }
  last_gaps_[std::pair(node, of)] = {since, until};
}

const Silences::Gap* Silences::last_gap(NodeId node, NodeId of) const {
  const auto found = last_gaps_.find(std::pair(node, of));
  return found == last_gaps_.end() ? nullptr : &found->second;
}

// As long as news is believed, twice: the voter's of the node and the leader's of the voter.
Duration Silences::window() const {
  Duration longest = 0;
  for (const auto& [node, length] : detection_times_) longest = std::max(longest, length);
  return 2 * longest + kOnTheWay;
}

// Whether the last news that the leader can have of the voter may say that it does not hear `node`.
bool Silences::may_call_silent(NodeId voter, NodeId node, NodeId leader, Time now) const {
  const Gap* silence = last_gap(voter, node);
  if (silence == nullptr) return false;
  Time from = now - window();
  const Gap* old_news = voter == leader ? nullptr : last_gap(leader, voter);
  if (old_news != nullptr && old_news->until >= from) {
    from = std::min(from, old_news->since - window());
  }
  return silence->until >= from;
}

void Silences::called_down(NodeId leader, NodeId node, Time now, Findings& findings) {
  if (replaced_.contains(node)) return;
  findings.evaluated("S19");
  if (ring_) return called_down_in_ring(leader, node, now, findings);
  const auto votes_among = [&](const std::vector<NodeId>& voters) {
    return static_cast<std::size_t>(std::count_if(voters.begin(), voters.end(), [&](NodeId voter) {
      // The witness is on the side of the leader.
      return voter != node &&
             may_call_silent(is_witness(voter) ? leader : voter, node, leader, now);
    }));
  };
  const auto& [voters, former] = voters_.try_emplace(leader, formed_, formed_).first->second;
  const std::size_t votes = votes_among(voters);
  if (votes * 2 > voters.size() || votes_among(former) * 2 > former.size()) return;
  findings.add("S19", node_name(leader) + " declares " + node_name(node) +
                          " unreachable, but only " + std::to_string(votes) + " of " +
                          std::to_string(voters.size()) + " nodes have missed its heartbeats");
}

void Silences::called_down_in_ring(NodeId leader, NodeId node, Time now, Findings& findings) const {
  const auto [before, after] = ring_->neighbours(node);
  for (const NodeId watcher : {leader, before, after}) {
    const bool is_unheard =
        replaced_.contains(watcher) || may_call_silent(leader, watcher, leader, now);
    if (may_call_silent(watcher, node, leader, now) || (watcher != leader && is_unheard)) continue;
    return findings.add("S19", node_name(leader) + " declares " + node_name(node) +
                                   " unreachable, but " + node_name(watcher) +
                                   " received its heartbeat in time");
  }
}

void Silences::called_cut_off(NodeId leader, NodeId node, NodeId from, Time now,
                              Findings& findings) {
  if (replaced_.contains(node) || replaced_.contains(from)) return;
  findings.evaluated("S35");
  if (may_call_silent(from, node, leader, now) || may_call_silent(node, from, leader, now)) return;
  findings.add("S35", node_name(leader) + " declares " + node_name(node) + " cut off from " +
                          node_name(from) + ", but they received each other's heartbeats in time");
}

void Incarnations::node_row(NodeId replica, const pb::Node& node, Findings& findings) {
  findings.evaluated("S19");
  Incarnation& newest = newest_[std::pair(replica, node.id())];
  if (node.incarnation() < newest) {
    findings.add("S19", "at " + node_name(replica) + " a former process of " +
                            node_name(node.id()) + " takes the place of a later one");
  }
  newest = std::max(newest, node.incarnation());
}

void Incarnations::restarted(NodeId replica) {
  std::erase_if(newest_, [&](const auto& entry) { return entry.first.first == replica; });
}

// ---- S37 ----------------------------------------------------------------------------------------

void Successions::node_row(const pb::Node& node, Findings& findings) {
  if (node.store_id() == 0) return;  // Older histories do not have it.
  const std::uint32_t generation = generation_of(node.incarnation());
  const auto known = generations_.try_emplace({node.id(), node.store_id()}, generation).first;
  if (generation != 0) findings.evaluated("S37");
  if (known->second == generation) return;
  findings.add("S37",
               node_name(node.id()) + " has the database ID of the evicted node that it replaces");
}

// ---- S34 ----------------------------------------------------------------------------------------

void VoteChanges::changed(NodeId leader, const std::vector<NodeId>& voters, bool is_early,
                          Findings& findings) {
  findings.evaluated("S34");
  const std::vector<NodeId> former =
      std::exchange(voters_.try_emplace(leader, formed_).first->second, voters);
  std::vector<NodeId> differ;
  std::set_symmetric_difference(former.begin(), former.end(), voters.begin(), voters.end(),
                                std::back_inserter(differ));
  if (differ.size() > 1) {
    findings.add("S34", node_name(leader) + " changes " + std::to_string(differ.size()) +
                            " votes in one entry");
  } else if (is_early) {
    findings.add("S34",
                 node_name(leader) + " changes a vote before the previous change is committed");
  }
}

// ---- L7 -----------------------------------------------------------------------------------------

void Settling::leads(NodeId node, Term term, Time now, Findings& findings) {
  if (std::exchange(is_handed_over_, is_witness(node))) return;
  if (ended_at_ == kNever || now <= ended_at_ + kSettlingTime) return;
  findings.add("L7", node_name(node) + " is elected in term " + std::to_string(term) + ", " +
                         std::to_string((now - ended_at_) / kMillisecond) +
                         " ms after the faults have ended");
}

void Settling::faults_ended(Time now, Findings& findings) {
  ended_at_ = now;
  findings.evaluated("L7");
}

}  // namespace failsim::invariants
