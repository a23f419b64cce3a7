#include "tools/backend/simulation/network.h"

#include <algorithm>
#include <cassert>
#include <limits>

#include "cluster/base/wide.h"
#include "cluster/wire/frame.h"

namespace failsim::sim {
namespace {

using Does = LinkRule::Does;

// What a lost segment costs a stream: the minimum retransmission timeout of Linux.
constexpr Duration kRetransmission = 200 * kMillisecond;

std::size_t index(Traffic traffic) {
  return static_cast<std::size_t>(traffic);
}

std::uint64_t size_of(const Parcel& parcel) {
  return parcel.message == nullptr ? parcel.bytes : parcel.message->ByteSizeLong();
}

NetworkId network_of(const Parcel& parcel) {
  return parcel.message == nullptr ? 0 : parcel.message->heartbeat().network();
}

}  // namespace

Duration duration_at(std::uint64_t bytes, std::uint64_t bytes_per_second) {
  return static_cast<Duration>(Wide{bytes} * std::uint64_t{kSecond} / bytes_per_second);
}

// ---- Rules --------------------------------------------------------------------------------------

bool Network::concerns(const LinkRule& rule, Traffic traffic) {
  return !rule.only || *rule.only == traffic;
}

NetworkId Network::route(const Link& link, Traffic traffic, NetworkId network) const {
  fault::Cuts found(layout_, traffic);
  for (const auto& [id, rule] : link.rules) {
    if (rule.does == Does::kCut && concerns(rule, traffic)) found.add(rule.network);
  }
  return found.route(network);
}

bool Network::cuts(const Link& link, Traffic traffic, NetworkId network) const {
  return route(link, traffic, network) == 0;
}

bool Network::slows(const Link& link, const LinkRule& rule, Traffic traffic,
                    NetworkId network) const {
  return concerns(rule, traffic) &&
         (rule.network == 0 || rule.network == route(link, traffic, network));
}

void Network::set_layout(const Layout& layout) {
  if (layout == layout_) return;
  std::map<Ends, bool> passed;
  for (const auto& [id, ends] : placed_) passed[ends] = passes(ends.first, ends.second);
  layout_ = layout;
  for (const auto& [ends, was_open] : passed) {
    const auto [from, to] = ends;
    if (changed_ && was_open != passes(from, to)) changed_(from, to, !was_open);
    for (const Traffic traffic : {Traffic::kControl, Traffic::kData}) {
      if (cuts(link(from, to), traffic)) reset(from, to, traffic);
    }
  }
}

bool Network::holds(const Link& link, Traffic traffic) {
  return std::any_of(link.rules.begin(), link.rules.end(), [&](const auto& entry) {
    return entry.second.does == Does::kHold && concerns(entry.second, traffic);
  });
}

Network::Link& Network::link(NodeId from, NodeId to) {
  std::unique_ptr<Link>& known = links_[from][to];
  if (known == nullptr) known = std::make_unique<Link>();
  return *known;
}

bool Network::passes(NodeId from, NodeId to) {
  const Link& used = link(from, to);
  return !cuts(used, Traffic::kControl) && !holds(used, Traffic::kControl);
}

RuleId Network::add(NodeId from, NodeId to, const LinkRule& rule) {
  const RuleId id = next_rule_++;
  const bool passed = passes(from, to);
  link(from, to).rules.emplace(id, rule);
  if (changed_ && passed && !passes(from, to)) changed_(from, to, false);
  placed_.emplace(id, Ends(from, to));
  for (const Traffic traffic :
       {Traffic::kHeartbeat, Traffic::kControl, Traffic::kData, Traffic::kOther}) {
    const bool is_hit = rule.does == Does::kCut && concerns(rule, traffic);
    if (is_hit && cuts(link(from, to), traffic)) reset(from, to, traffic);
  }
  if (rule_added_) rule_added_(from, to);
  return id;
}

void Network::remove(RuleId rule) {
  const auto placed = placed_.find(rule);
  if (placed == placed_.end()) return;
  const Ends ends = placed->second;
  const bool passed = passes(ends.first, ends.second);
  placed_.erase(placed);
  Link& changed = link(ends.first, ends.second);
  if (changed.rules.at(rule).does == Does::kRate) changed.busy_until = {};
  changed.rules.erase(rule);
  for (Postponed& under_way : changed.under_way) under_way.forget(queue_, rule);
  if (changed_ && !passed && passes(ends.first, ends.second)) {
    changed_(ends.first, ends.second, true);
  }
  release(ends);
}

void Network::reset(NodeId from, NodeId to, std::optional<Traffic> only) {
  Link& broken = link(from, to);
  for (const Traffic traffic : {Traffic::kControl, Traffic::kData, Traffic::kOther}) {
    if (!only || *only == traffic) ++broken.breaks[index(traffic)];
  }
  // What waits on the way does not wait for ever.
  release(Ends(from, to));
}

void Network::cut(NodeId from, NodeId to) {
  Link& changed = link(from, to);
  if (!changed.cut) changed.cut = add(from, to, LinkRule{});
}

void Network::heal(NodeId from, NodeId to) {
  Link& changed = link(from, to);
  if (!changed.cut) return;
  remove(*changed.cut);
  changed.cut.reset();
}

void Network::heal_all() {
  for (const auto& [rule, ends] : placed_) link(ends.first, ends.second).cut.reset();
  while (!placed_.empty()) remove(placed_.begin()->first);
}

const Network::Link* Network::find(NodeId from, NodeId to) const {
  const auto* of_sender = links_.find(from);
  const auto* found = of_sender == nullptr ? nullptr : of_sender->find(to);
  return found == nullptr ? nullptr : found->get();
}

bool Network::is_cut(NodeId from, NodeId to) const {
  const Link* found = find(from, to);
  return found != nullptr && cuts(*found, Traffic::kControl);
}

std::uint64_t Network::breaks(NodeId from, NodeId to, Traffic traffic) const {
  const Link* found = find(from, to);
  return found == nullptr ? 0 : found->breaks[index(traffic)];
}

bool Network::has_cuts() const {
  return std::any_of(placed_.begin(), placed_.end(), [this](const auto& placed) {
    const auto& [rule, ends] = placed;
    return find(ends.first, ends.second)->rules.at(rule).does == Does::kCut;
  });
}

bool Network::cuts_heartbeats(NodeId from, NodeId to, NetworkId network) const {
  const Link* found = find(from, to);
  return found != nullptr && cuts(*found, Traffic::kHeartbeat, network);
}

bool Network::disturbs_heartbeats() const {
  return std::ranges::any_of(placed_, [this](const auto& placed) {
    const LinkRule& rule = find(placed.second.first, placed.second.second)->rules.at(placed.first);
    return rule.does != Does::kCut && concerns(rule, Traffic::kHeartbeat);
  });
}

std::uint64_t Network::rate(NodeId from, NodeId to, Traffic traffic) const {
  std::uint64_t slowest = std::numeric_limits<std::uint64_t>::max();
  const Link* found = find(from, to);
  if (found == nullptr) return slowest;
  for (const auto& [id, rule] : found->rules) {
    if (rule.does == Does::kRate && slows(*found, rule, traffic)) {
      slowest = std::min(slowest, rule.bytes_per_second);
    }
  }
  return slowest;
}

std::optional<Duration> Network::healthy_delay(NodeId from, NodeId to, Traffic traffic) const {
  if (const Link* found = find(from, to)) {
    for (const auto& [id, rule] : found->rules) {
      if (concerns(rule, traffic)) return std::nullopt;
    }
  }
  return (quality_.delay_min + std::max(quality_.delay_min, quality_.delay_max)) / 2 +
         layout_.latency(from, to) + kRetransmission * quality_.loss_per_mille / 1000;
}

// ---- Chance -------------------------------------------------------------------------------------

bool Network::happens(std::uint32_t per_mille) {
  return per_mille > 0 && random_.below(1000) < per_mille;
}

bool Network::strikes(const Link& link, Does does, Traffic traffic) {
  bool struck = false;
  for (const auto& [id, rule] : link.rules) {
    if (rule.does == does && concerns(rule, traffic)) struck = happens(rule.per_mille) || struck;
  }
  return struck;
}

Duration Network::draw_delay(Duration from, Duration to) {
  return random_.duration(from, std::max(to, from) + 1);
}

Duration Network::usual_time(Ends ends) {
  return draw_delay(quality_.delay_min, quality_.delay_max) +
         layout_.latency(ends.first, ends.second);
}

Postponed::Added Network::added_by_rules(Link& link, const Parcel& parcel) {
  Postponed::Added added;
  Time& busy_until = link.busy_until[index(parcel.traffic)];
  for (const auto& [id, rule] : link.rules) {
    if (!slows(link, rule, parcel.traffic, network_of(parcel))) continue;
    if (rule.does == Does::kDelay) {
      added.emplace_back(id, draw_delay(rule.delay_min, rule.delay_max));
    } else if (rule.does == Does::kRate) {
      busy_until =
          std::max(queue_.now(), busy_until) + duration_at(size_of(parcel), rule.bytes_per_second);
      added.emplace_back(id, busy_until - queue_.now());
    }
  }
  return added;
}

// ---- Sending ------------------------------------------------------------------------------------

void Network::send_datagram(NodeId from, NodeId to, Parcel&& parcel) {
  Link& used = placed_.empty() ? without_rules_ : link(from, to);
  if (!used.rules.empty()) {
    if (cuts(used, parcel.traffic, network_of(parcel))) return;
    if (holds(used, parcel.traffic)) {
      used.held.push_back(Held{false, 0, std::move(parcel)});
      return;
    }
  }
  transmit_datagram(Ends(from, to), used, std::move(parcel));
}

void Network::transmit_datagram(Ends ends, Link& used, Parcel&& parcel) {
  const Traffic traffic = parcel.traffic;
  if (happens(quality_.loss_per_mille)) return;
  bool is_doubled = happens(quality_.duplicate_per_mille);
  Postponed::Added late;
  if (!used.rules.empty()) {
    if (strikes(used, Does::kLoss, traffic)) return;
    if (strikes(used, Does::kCorrupt, traffic)) return flip(ends, parcel);
    is_doubled = strikes(used, Does::kDuplicate, traffic) || is_doubled;
    for (const auto& [id, rule] : used.rules) {
      if (rule.does != Does::kReorder || !happens(rule.per_mille)) continue;
      late.emplace_back(id, draw_delay(1, rule.delay_max));
    }
  }
  for (int copies = is_doubled ? 2 : 1; copies > 0; --copies) {
    const Time when = queue_.now() + usual_time(ends);
    Postponed::Added added = added_by_rules(used, parcel);
    if (copies == 1) added.insert(added.end(), late.begin(), late.end());
    used.under_way[index(traffic)].at(queue_, when, std::move(added),
                                      copies == 1 ? std::move(parcel.deliver) : parcel.deliver);
  }
}

void Network::send_stream(NodeId from, NodeId to, Parcel&& parcel) {
  Link& used = link(from, to);
  if (!used.rules.empty()) {
    if (cuts(used, parcel.traffic)) {
      if (parcel.lost) queue_.after(usual_time({from, to}), std::move(parcel.lost));
      return;
    }
    if (holds(used, parcel.traffic)) {
      const std::uint64_t breaks = used.breaks[index(parcel.traffic)];
      used.held.push_back(Held{true, breaks, std::move(parcel)});
      return;
    }
  }
  transmit_stream(Ends(from, to), used, std::move(parcel));
}

void Network::transmit_stream(Ends ends, Link& used, Parcel&& parcel) {
  Duration delay = usual_time(ends);
  Postponed::Added added = added_by_rules(used, parcel);
  bool is_broken = false;
  if (happens(quality_.loss_per_mille)) delay += kRetransmission;
  if (!used.rules.empty()) {
    if (strikes(used, Does::kLoss, parcel.traffic)) delay += kRetransmission;
    is_broken = strikes(used, Does::kCorrupt, parcel.traffic);
  }
  if (is_broken) flip(ends, parcel);
  Postponed& under_way = used.under_way[index(parcel.traffic)];
  under_way.at(queue_, queue_.now() + delay, std::move(added),
               arrival(used, std::move(parcel), is_broken));
}

// The checksum catches a flipped bit where the message arrives: the connection ends there.
Parcel::Action Network::arrival(Link& used, Parcel&& parcel, bool is_broken) {
  const std::size_t traffic = index(parcel.traffic);
  return [&now = used.breaks[traffic], is_broken, breaks = used.breaks[traffic],
          deliver = std::move(parcel.deliver), lost = std::move(parcel.lost)] {
    if (now == breaks && !is_broken) return deliver();
    if (now == breaks) ++now;
    if (lost) lost();
  };
}

// A receiver throws it away. Pages and requests of the volume have no bytes here; their frames are
// covered in the same way.
void Network::flip(Ends ends, const Parcel& parcel) {
  ++corrupted_;
  if (parcel.message == nullptr) return;
  std::string frame = encode_frame(parcel.message->SerializeAsString());
  const std::uint64_t bit = random_.below(frame.size() * 8);
  frame[bit / 8] =
      static_cast<char>(static_cast<unsigned char>(frame[bit / 8]) ^ (1u << (bit % 8)));
  FrameFault fault = FrameFault::kNone;
  const bool is_accepted = decode_datagram(frame, fault).has_value();
  if (damaged_) damaged_(ends.first, ends.second, is_accepted);
}

// What no rule holds any more goes on, in its order; what was on a broken connection is lost.
void Network::release(Ends ends) {
  Link& changed = link(ends.first, ends.second);
  std::vector<Held> held = std::exchange(changed.held, {});
  for (Held& one : held) {
    const Traffic traffic = one.parcel.traffic;
    if (one.is_stream && changed.breaks[index(traffic)] != one.breaks) {
      if (one.parcel.lost) queue_.after(1, std::move(one.parcel.lost));
    } else if (!one.is_stream && cuts(changed, traffic, network_of(one.parcel))) {
      continue;
    } else if (holds(changed, traffic)) {
      changed.held.push_back(std::move(one));
    } else if (one.is_stream) {
      transmit_stream(ends, changed, std::move(one.parcel));
    } else {
      transmit_datagram(ends, changed, std::move(one.parcel));
    }
  }
}

}  // namespace failsim::sim
