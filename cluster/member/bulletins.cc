#include "cluster/member/bulletins.h"

#include <algorithm>
#include <utility>

#include "cluster/state/networks.h"

namespace failsim {
namespace {

// A source that waits for a lease asks this often.
constexpr Duration kUrgentLeaseInterval = 2 * kMillisecond;
// A quorum round for each lease costs the square of the nodes: from so many on they are shared.
constexpr std::size_t kNodesThatShareRounds = 8;

}  // namespace

// After the detection time was raised, the lease that has to be renewed is still a short one.
Duration Bulletins::lease_interval() const {
  const Duration length =
      std::min(parts_.replica.state().detection_time(), parts_.lease.granted_length());
  return std::min(beat_interval(), length / 4);
}

Time Bulletins::next_deadline(Time now) const {
  const Time request = lease_due_ ? now : parts_.lease.last_asked() + lease_interval();
  const Time report = parts_.local.has_news() ? now : next_report_;
  const TimeByDistance& intervals = parts_.replica.state().heartbeat_intervals();
  return std::min({near_beats_.due(intervals.within_site), far_beats_.due(intervals.across_sites),
                   report, request});
}

pb::PeerMessage::Heartbeat Bulletins::beat(Time now) const {
  pb::PeerMessage::Heartbeat beat;
  beat.set_sequence(beat_);
  beat.set_view(parts_.detector.view(now));
  const Layout& layout = parts_.replica.state().layout();
  for (NetworkId network = 1; layout.networks > 1 && network <= layout.networks; ++network) {
    beat.add_lost_routes(parts_.detector.lost_routes(parts_.peers.self(), network, now));
  }
  beat.set_boot_incarnation(parts_.boot_incarnation);
  beat.set_unrecorded_ns(parts_.pauses.oldest_unrecorded(parts_.replica.state()));
  beat.set_store_id(parts_.log.store_id());
  const KnownProcess former = parts_.history.former();
  beat.mutable_former()->set_incarnation(former.process);
  beat.mutable_former()->set_synced(former.synced);
  return beat;
}

pb::PeerMessage Bulletins::last_beat(NodeId peer, Time now) const {
  pb::PeerMessage message = parts_.peers.envelope(peer);
  *message.mutable_heartbeat() = beat(now);
  return message;
}

std::vector<pb::PeerMessage> Bulletins::beats(Time now) {
  const TimeByDistance& intervals = parts_.replica.state().heartbeat_intervals();
  const Layout& layout = intervals.layout;
  const bool is_near_due = now >= near_beats_.due(intervals.within_site);
  const bool is_far_due = now >= far_beats_.due(intervals.across_sites);
  if (!is_near_due && !is_far_due) return {};
  if (is_near_due) near_beats_ = {.last = now, .next = now + intervals.within_site};
  if (is_far_due) far_beats_ = {.last = now, .next = now + intervals.across_sites};
  ++beat_;
  pb::PeerMessage::Heartbeat said = beat(now);
  std::vector<pb::PeerMessage> beats;
  const bool is_one_for_all = layout.networks == 1 && !parts_.replica.state().ring();
  for (const NodeId peer : parts_.peers.watchers()) {
    if (!(layout.are_apart(parts_.peers.self(), peer) ? is_far_due : is_near_due)) continue;
    if (is_one_for_all && !beats.empty() && !is_witness(peer)) {
      beats.front().set_also_to(beats.front().also_to() | bit_of(peer));
      continue;
    }
    for (NetworkId network = 1; network <= layout.networks; ++network) {
      // A probe stands in for the link state that an adapter reports.
      said.set_is_probe(!layout.carries_heartbeats(network));
      if (said.is_probe() && is_witness(peer)) continue;
      if (layout.networks > 1) said.set_network(network);
      parts_.peers.address(beats.emplace_back(), peer);
      *beats.back().mutable_heartbeat() = said;
    }
  }
  return beats;
}

std::optional<pb::PeerMessage> Bulletins::lease_request(Time now) {
  LeaseHolder& lease = parts_.lease;
  const bool is_urgent =
      parts_.local.wants_lease() && now >= lease.last_asked() + kUrgentLeaseInterval;
  if (!lease_due_ && !is_urgent && now < lease.last_asked() + lease_interval()) {
    return std::nullopt;
  }
  const bool only_renews = !std::exchange(lease_due_, false) && lease.in_force(now) &&
                           !parts_.local.wants_lease() &&
                           lease.granted_length() >= parts_.replica.state().detection_time();
  const std::uint64_t nonce = lease.ask(now);
  if (parts_.log.leader() == kNoNode) return std::nullopt;
  pb::PeerMessage message = parts_.peers.envelope(parts_.log.leader());
  pb::PeerMessage::LeaseRequest& request = *message.mutable_lease_request();
  request.set_nonce(nonce);
  request.set_held(lease.in_force(now));
  request.set_applied_index(parts_.replica.applied());
  request.set_may_wait(only_renews &&
                       parts_.replica.state().nodes().size() >= kNodesThatShareRounds);
  return message;
}

// News at once, and all that is open once an interval: what was lost is said again, and a new
// leader hears it.
std::optional<pb::PeerMessage> Bulletins::report(Time now) {
  const bool is_due = now >= next_report_;
  if (!is_due && !parts_.local.has_news()) return std::nullopt;
  const ClusterState& state = parts_.replica.state();
  pb::PeerMessage::Report report =
      is_due ? parts_.local.report(state) : parts_.local.report_news(state);
  const bool nothing = report.guests().empty() && report.transfers().empty();
  if (is_due) next_report_ = nothing ? kNever : now + beat_interval();
  if (nothing) return std::nullopt;
  next_report_ = std::min(next_report_, now + beat_interval());
  if (parts_.log.leader() == kNoNode) return std::nullopt;
  report.set_applied_index(parts_.replica.applied());
  pb::PeerMessage message = parts_.peers.envelope(parts_.log.leader());
  *message.mutable_report() = std::move(report);
  return message;
}

}  // namespace failsim
