#include "cluster/windows_log/local_watch.h"

#include <algorithm>
#include <utility>

#include "cluster/event/event_record.h"
#include "cluster/state/node_trouble.h"
#include "cluster/windows_log/event_data.h"

namespace failsim {
namespace {

LocalEvent cannot_form_event(const ClusterState& state, const QuorumView& view) {
  std::string voters;
  for (const QuorumView::Seat& seat : view.seats) {
    if (!seat.votes || is_witness(seat.id)) continue;
    voters += (voters.empty() ? "" : " ") + state.names().node(seat.id);
  }
  return {.id = kCannotForm,
          .data = {std::to_string(view.needed), std::to_string(view.present), voters}};
}

}  // namespace

std::vector<LocalEvent> QuorumEvents::check(const Member& member, Time now, Duration since_start) {
  if (!member.has_quorum(now))
    return has_no_leader(member.state(), member.quorum(now), since_start);
  has_quorum();
  return check_quarantine(member);
}

void QuorumEvents::has_quorum() {
  has_had_quorum_ = true;
  has_waited_for_peers_ = false;
  reported_ = 0;
  lost_peers_.clear();
}

std::vector<LocalEvent> QuorumEvents::has_no_leader(const ClusterState& state,
                                                    const QuorumView& view, Duration since_start) {
  if (view.lacks_index != 0) {
    if (std::exchange(reported_, kDatabaseOutdated) == kDatabaseOutdated) return {};
    return {{.id = kDatabaseOutdated}};
  }
  if (view.has_votes()) return {};
  if (has_had_quorum_) return lose_quorum(state, view);
  if (since_start <= state.detection_time() ||
      std::exchange(reported_, kCannotForm) == kCannotForm) {
    return {};
  }
  return {cannot_form_event(state, view)};
}

std::vector<LocalEvent> QuorumEvents::lose_quorum(const ClusterState& state,
                                                  const QuorumView& view) {
  // Peers that were cut off together time out up to one heartbeat interval apart.
  const auto reachable_nodes = std::ranges::count_if(view.seats, [](const QuorumView::Seat& seat) {
    return seat.is_present && !is_witness(seat.id);
  });
  if (!std::exchange(has_waited_for_peers_, true) && reachable_nodes > 1) return {};
  std::vector<LocalEvent> events;
  for (const QuorumView::Seat& seat : view.seats) {
    if (seat.is_present || is_witness(seat.id)) continue;
    const pb::Node& peer = *state.node(seat.id);
    if (peer.state() == pb::NODE_UP && lost_peers_.insert(seat.id).second) {
      events.push_back({.id = kNodeRemoved, .data = {peer.name()}});
    }
  }
  if (std::exchange(reported_, kQuorumLost) != kQuorumLost) {
    events.push_back({.id = kQuorumLost});
    events.push_back({.id = kResourceHostEnded});
  }
  return events;
}

std::vector<LocalEvent> QuorumEvents::check_quarantine(const Member& member) {
  const ClusterState& state = member.state();
  const pb::Node* self = is_witness(member.self()) ? nullptr : state.node(member.self());
  if (self == nullptr || member.leader() == kNoNode ||
      !is_quarantined(*self, state.policy_time())) {
    return {};
  }
  const Duration until = self->quarantined_until_ns();
  if (std::exchange(reported_quarantine_, until) == until) return {};
  std::string end;
  for (const auto& [number, event] : state.events()) {
    if (event->node() == self->id() && is_event(event->kind(), "node-quarantined")) {
      end = event_data::quarantine_end({*event, event->log_data(), self->name()});
    }
  }
  return {{.id = kSelfQuarantined, .data = {state.names().node(member.leader()), end}}};
}

}  // namespace failsim
