#include "tools/scenario/processes/sample.h"

#include <utility>

#include "cluster/vm/vm_state.h"

namespace failsim::cli {

void Sample::set_node(NodeId id, const Node& polled) {
  Node& known = nodes.try_emplace(id, polled).first->second;
  if (std::exchange(known, polled).service == polled.service || !state) return;
  for (const pb::Vm* vm : state->groups_on(id)) {
    if (vm->is_unclustered()) continue;
    live.erase(vm->name());
    last_executed_at.erase(guest_name_of(*vm));
  }
}

Sample::Node Sample::node(NodeId id) const {
  const auto found = nodes.find(id);
  return found == nodes.end() ? Node() : found->second;
}

// A deposed leader may still claim to lead, but it has no quorum.
NodeId Sample::leader() const {
  for (const auto& [id, node] : nodes) {
    if (node.has_quorum && node.status.claims_leadership) return id;
  }
  return kNoNode;
}

const pb::PeerMessage::LiveReply* Sample::report_on(const std::string& vm) const {
  const auto found = live.find(vm);
  return found == live.end() || !found->second ? nullptr : &*found->second;
}

bool Sample::executes(const pb::Vm& vm, const GuestAssumption& assumption) const {
  constexpr Duration kWritesWithin = 400 * kMillisecond;
  // Without the Cluster service, only the journal shows that an unclustered VM executes.
  const bool has_service = node(vm.owner()).status.is_running;
  if (!has_service && !vm.is_unclustered()) return false;
  const pb::PeerMessage::LiveReply* report = has_service ? report_on(vm.name()) : nullptr;
  if (is_state_current && report != nullptr && report->has_guest()) return report->executing();
  const std::optional<VmState> vm_state = vm_state_of(vm.state());
  if (vm_state == VmState::kTurnedOff || vm_state == VmState::kSaved) return false;
  const auto last = last_executed_at.find(guest_name_of(vm));
  if (last == last_executed_at.end()) return false;
  const Duration quiet_for = taken_at - last->second;
  return quiet_for < kWritesWithin || (assumption.executes && quiet_for < assumption.stopped_after);
}

std::optional<Duration> Sample::measured_downtime(const pb::Vm& vm,
                                                  const GuestAssumption& assumption) const {
  const pb::PeerMessage::LiveReply* report = is_state_current ? report_on(vm.name()) : nullptr;
  if (report != nullptr && report->has_guest()) {
    const bool is_certain = report->executing() && !just_resumed.contains(vm.name());
    return is_certain || assumption.executes ? std::optional(report->downtime_ns()) : std::nullopt;
  }
  const bool trusts_journal = assumption.executes || vm.is_unclustered();
  return trusts_journal && executes(vm, assumption) ? std::optional<Duration>(0) : std::nullopt;
}

}  // namespace failsim::cli
