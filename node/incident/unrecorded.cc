// Adds the outages that the replicated state does not show yet. It still says Running while a dead
// node has not been detected, and for as long as the cluster has no quorum.
#include <algorithm>
#include <ranges>

#include "cluster/state/outages.h"
#include "cluster/state/vm_row.h"
#include "node/incident/inquiry.h"
#include "node/incident/phrases.h"

namespace failsim::incident {

// Stopping the cluster ends all faults, so a stopped cluster is judged by the moment before that.
std::int64_t Inquiry::last_moment() const {
  return cluster_stop_ == nullptr ? now_ : history_.event_time(cluster_stop_->start) - 1;
}

Inquiry::Stoppage Inquiry::stoppage_without_quorum(NodeId node) {
  if (state_.events().empty()) return {};  // A cluster that has never formed has lost nothing.
  const std::int64_t last_entry = history_.event_time(state_.cluster().wall_ns());
  Verdict verdict = blame_.for_lost_quorum(last_moment());
  std::int64_t lost = std::min(last_entry, now_);
  if (verdict.causes.empty()) {
    if (evidence_.condition != Condition::kNoQuorum) return {};
    // The nodes that the answering node cannot reach may have quorum without it.
    const auto is_out_of_view = [node](const QuorumView::Seat& seat) {
      return seat.id == node && !seat.is_present;
    };
    if (evidence_.view && std::ranges::any_of(evidence_.view->votes.seats, is_out_of_view))
      return {};
    verdict = blame_.for_lost_lease(node, now_);
    // A fault that is over may have left nodes dead.
    for (const NodeId dead : evidence_.dead_nodes) {
      if (verdict.is_empty()) verdict = blame_.for_exit(dead, lost, now_);
    }
  } else if (evidence_.condition == Condition::kRunning) {
    return {};
  }
  if (!verdict.causes.empty()) {
    lost = std::max(lost, history_.event_time(verdict.causes.back()->start));
  } else if (const auto local = evidence_.local_events.find(node);
             local != evidence_.local_events.end()) {
    for (const LocalEvent& event : local->second) {
      if (event.id == kQuorumLost)
        lost = std::max(lost, blame_.before(event.wall_time_ns, history_.detection_time(now_)));
    }
  }

  Draft& draft = draft_for(verdict, kQuorumSymptom, lost);
  draft.is_unresolved = draft.has_failure = true;
  return {&draft,
          end_of_lease(lost),
          pb::Outage::LEASE_EXPIRED,
          true,
          true,
          "A node without quorum cannot run clustered roles."};
}

Inquiry::Stoppage Inquiry::stoppage_of(const pb::Node& node) {
  Stoppage without_quorum = stoppage_without_quorum(node.id());
  Stoppage own;
  for (const Suspect* suspect : blame_.active(last_moment(), last_moment())) {
    const bool is_frozen = suspect->harm == Harm::kFreezes;
    // A repeated freeze takes the first half of each period.
    const Duration elapsed = history_.plain_time(last_moment()) - suspect->start;
    const Duration phase = suspect->repeats() ? elapsed % suspect->period : elapsed;
    if (suspect->repeats() && (!is_frozen || phase >= suspect->period / 2)) continue;
    const bool stops = (is_frozen || suspect->harm == Harm::kEndsProcess) &&
                       !suspect->is_graceful && !suspect->stops_cluster;
    if (!stops || !suspect->affects(node.id(), history_.plain_time(last_moment()) + 1)) continue;
    own = {&draft_of(*suspect), history_.event_time(suspect->start + elapsed - phase),
           is_frozen ? pb::Outage::HOST_FROZEN : pb::Outage::HOST_LOST, !suspect->stops_guests(),
           suspect->spares_computer};
    break;
  }
  if (own.draft == nullptr && node.state() == pb::NODE_UP &&
      std::ranges::count(evidence_.dead_nodes, node.id()) != 0) {
    own.since = std::min(history_.event_time(state_.cluster().wall_ns()), now_);
    // With quorum, the cluster would have noticed an earlier failure.
    if (evidence_.condition == Condition::kRunning)
      own.since = std::max(own.since, blame_.before(now_, history_.detection_time(now_)));
    own.draft = &draft_for(blame_.for_exit(node.id(), own.since, now_),
                           "The process of " + node.name() + " ended.", own.since);
    own.since = std::max(own.since, own.draft->incident.start_ns);
  }
  if (own.draft == nullptr) return without_quorum;
  own.draft->is_unresolved = true;
  if (without_quorum.draft != nullptr && without_quorum.since < own.since) return without_quorum;
  if (evidence_.condition == Condition::kStopped) {
    own.why = "The cluster stopped before any failover.";
  } else if (evidence_.condition == Condition::kNoQuorum) {
    own.why = "Nothing can fail over without quorum.";
  } else if (node.state() == pb::NODE_UP) {
    own.why = "The cluster has not noticed the failure yet. That takes up to " +
              span_text(history_.detection_time(now_)) + " (" + lease_settings(now_).front().name +
              ").";
  }
  return own;
}

// The cluster records the crash of a guest only when it restarts the VM.
Inquiry::Stoppage Inquiry::crash_of(const Role& vm) {
  const auto crash = last_crashes_.find(&vm);
  if (crash == last_crashes_.end()) return {};
  const auto later = between(vm.events, history_.event_time(crash->second->earliest), kNever);
  const std::int64_t time = history_.event_time(crash->second->start);
  if (time < history_.horizon() || std::ranges::any_of(later, [](const Record* event) {
        return is(*event, "vm-state") || is(*event, "migrated");
      }))
    return {};
  return {&draft_of(*crash->second),
          time,
          pb::Outage::GUEST_FAILURE,
          false,
          false,
          "The cluster has not restarted the guest yet (RestartDelay)."};
}

// A VM has no outage if it was paused when it lost its node, but it is down all the same.
void Inquiry::add_wait_for_room(const Role& vm) {
  const auto wait = std::ranges::find_if(std::views::reverse(vm.events), [](const Record* event) {
    return is(*event, "vm-waits-for-room") || is(*event, "vm-preempted");
  });
  const std::int64_t time = wait == vm.events.rend() ? now_ : (*wait)->wall_time_ns();
  Draft* draft = absences_.at(object_of(vm.row->owner()), time);
  const pb::Outage::Cause cause = draft != nullptr ? pb::Outage::HOST_LOST : pb::Outage::PREEMPTION;
  if (draft == nullptr)
    draft = &draft_for({Cause::Kind::kCluster, "No node could take VMs that should run."}, time);
  add_interruption(
      *draft, vm,
      {.name = vm.name, .cause = cause, .start_ns = time, .from = name_of(vm.row->owner())});
}

void Inquiry::add_unrecorded_outages() {
  for (const Suspect& suspect : blame_.suspects()) {
    if (suspect.stops_cluster && suspect.end == kNever &&
        evidence_.condition == Condition::kStopped)
      cluster_stop_ = &suspect;
    if (suspect.harm != Harm::kCrashesGuest) continue;
    for (const Role* vm : suspect.vms) last_crashes_[vm] = &suspect;
  }
  std::map<NodeId, Stoppage> stoppages;
  for (const auto& [id, node] : state_.nodes()) stoppages[id] = stoppage_of(*node);
  for (const Role& role : history_.roles()) {
    if (role.row == nullptr || still_down_.contains(&role)) continue;
    const pb::Vm& row = *role.row;
    if (role.is_vm && row.waits_for_room()) add_wait_for_room(role);
    if (role.is_vm ? state_of(row) != VmState::kRunning : !is_wanted(state_, row)) continue;
    Stoppage stoppage = stoppages[row.owner()];
    if (stoppage.draft == nullptr || (stoppage.spares_computer && row.is_unclustered()))
      stoppage = crash_of(role);
    if (cluster_stop_ != nullptr && (stoppage.draft == nullptr || stoppage.since > last_moment())) {
      remark(draft_of(*cluster_stop_), last_moment() + 1,
             {"@ stopped with the cluster.", role.object()});
      continue;
    }
    if (stoppage.draft == nullptr) continue;
    if (stoppage.cause == pb::Outage::LEASE_EXPIRED) {
      // A VM is counted from the earliest end of its lease, and another role from the latest.
      if (!role.is_vm)
        stoppage.since -= end_of_lease(now_) - now_ - history_.role_lease_length(now_);
      const Duration resiliency = time_beyond_lease(role, now_);
      stoppage.since += resiliency;
      std::vector<Setting> settings = lease_settings(now_);
      if (resiliency == 0) settings.resize(2);
      const bool has_stopped = stoppage.since <= now_;
      if (!has_stopped && evidence_.condition == Condition::kStopped) continue;
      remark(*stoppage.draft, std::min(stoppage.since, now_),
             {has_stopped ? "@ stopped running, because the lease of # expired."
                          : "@ will stop within # unless quorum returns.",
              role.object(), settings,
              has_stopped ? name_of(row.owner()) : span_text(stoppage.since - now_)});
      if (!has_stopped) continue;
    }
    add_interruption(*stoppage.draft, role,
                     {.name = role.name,
                      .cause = role.is_vm ? std::optional(stoppage.cause) : std::nullopt,
                      .start_ns = std::max(stoppage.since,
                                           role.outages.empty() ? 0 : role.outages.back().end_ns()),
                      .is_estimate = stoppage.is_estimate,
                      .from = name_of(row.owner()),
                      .job = row.job(),
                      .why_still_down = stoppage.why});
  }
}

}  // namespace failsim::incident
