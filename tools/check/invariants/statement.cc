#include "tools/check/invariants/statement.h"

#include <algorithm>
#include <utility>

#include "cluster/proto/state.pb.h"
#include "cluster/vm/vm_state.h"

namespace failsim::invariants {
namespace {

// Beside the detection time: to elect a leader, to let leases end and to write what follows.
constexpr Duration kPatience = 10 * kSecond;
// What was not said for so long is another statement when it is said again.
constexpr Duration kForgotten = 2 * kSecond;

}  // namespace

void Statements::formed(const std::vector<NodeId>& nodes) {
  formed_ = nodes;
}

void Statements::times(Duration detection, Duration lease) {
  detection_time_ = std::max(detection_time_, detection);
  lease_ = std::max(lease_, lease);
}

void Statements::runs(NodeId node, bool runs) {
  if (runs) {
    running_.insert(node);
  } else {
    running_.erase(node);
  }
}

void Statements::died(NodeId node, bool computer_is_on) {
  running_.erase(node);
  leased_until_.erase(node);
  if (computer_is_on) return;
  for (auto& [vm, places] : until_) places.erase(node);
}

void Statements::stops(const std::string& vm, NodeId node) {
  until_[vm].erase(node);
}

NodeId Statements::place_of(const std::string& vm, Time now) const {
  const auto places = until_.find(vm);
  if (places == until_.end()) return kNoNode;
  for (const auto& [node, until] : places->second) {
    if (until > now && is_running(node)) return node;
  }
  return kNoNode;
}

void Statements::judge(const std::string& sentence, bool is_so, const std::string& text, Time now,
                       Findings& findings) {
  findings.evaluated("S25");
  if (is_so) {
    doubts_.erase(sentence);
    return;
  }
  Doubt& doubt = doubts_.try_emplace(sentence, Doubt{now, now}).first->second;
  if (now - doubt.last > kForgotten) doubt = {now, now};
  doubt.last = now;
  if (doubt.is_reported || now - doubt.since <= detection_time_ + lease_ + kPatience) return;
  doubt.is_reported = true;
  findings.add("S25", "clients are told that " + sentence + ", but " + text);
}

void Statements::judge_node(const Statement::Node& node, Time now, Findings& findings) {
  const std::string name = node_name(node.id);
  const auto lease = leased_until_.find(node.id);
  const bool is_leased = lease != leased_until_.end() && lease->second > now;
  judge(name + " is Up", node.state != pb::NODE_UP || is_running(node.id),
        "its process has ended or is stopped", now, findings);
  judge(name + " is Down", node.state != pb::NODE_DOWN || !is_leased || !is_running(node.id),
        "it holds a lease", now, findings);
}

bool Statements::judge_vm(const Statement::Vm& vm, Time now, Findings& findings) {
  const NodeId place = place_of(vm.name, now);
  const bool runs = vm.state == static_cast<std::uint32_t>(VmState::kRunning) && !vm.stands_still;
  // A guest executes while it boots, and while it shuts down.
  const bool may_run = runs || vm.state == static_cast<std::uint32_t>(VmState::kTurningOn) ||
                       vm.state == static_cast<std::uint32_t>(VmState::kTurningOff);
  const bool is_missing = runs && place == kNoNode;
  const bool is_elsewhere = runs && place != kNoNode && place != vm.owner;
  const bool is_unexpected = !may_run && place != kNoNode;
  const bool is_correct = !is_missing && !is_elsewhere && !is_unexpected;
  if (is_correct && doubts_.empty()) {
    findings.evaluated("S25");
    return true;
  }
  const std::string of_vm = "VM " + vm.name;
  const std::string actual = "it executes on " + node_name(place);
  judge(of_vm + " runs", !is_missing, "it executes nowhere", now, findings);
  judge(of_vm + " runs on " + node_name(vm.owner), !is_elsewhere, actual, now, findings);
  judge(of_vm + " does not run", !is_unexpected, actual, now, findings);
  return is_correct;
}

bool Statements::is_vm_list_confirmed(Time now) const {
  return vms_confirmed_at_ && std::ranges::none_of(leased_until_, [&](const auto& lease) {
           return *vms_confirmed_at_ < lease.second && lease.second <= now;
         });
}

void Statements::told(const Statement& statement, Time now, Findings& findings) {
  // A new leader needs its time to see who is there.
  if (std::exchange(leader_, statement.leader) != statement.leader) doubts_.clear();
  const std::vector<NodeId>& voters = voters_.contains(leader_) ? voters_[leader_] : formed_;
  const auto running = static_cast<std::size_t>(
      std::count_if(voters.begin(), voters.end(), [this](NodeId one) { return is_running(one); }));
  const bool has_majority = 2 * running > voters.size();
  const bool has_leases = std::any_of(leased_until_.begin(), leased_until_.end(),
                                      [now](const auto& lease) { return lease.second > now; });
  judge("there is a quorum", !statement.has_quorum || has_majority,
        std::to_string(running) + " of " + std::to_string(voters.size()) + " nodes run", now,
        findings);
  judge("there is no quorum", statement.has_quorum || !has_leases, "nodes are given leases", now,
        findings);
  judge("a node that has stopped is the leader",
        statement.leader == kNoNode || is_running(statement.leader),
        node_name(statement.leader) + " does not run", now, findings);
  for (const Statement::Node& node : statement.nodes) judge_node(node, now, findings);
  if (!statement.vms.empty()) vms_confirmed_at_ = now;
  for (const Statement::Vm& vm : statement.vms) {
    if (!judge_vm(vm, now, findings)) vms_confirmed_at_.reset();
  }
}

}  // namespace failsim::invariants
