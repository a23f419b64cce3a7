#include "node/faults/switchboard.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "cluster/fault/selector.h"
#include "cluster/migration/bandwidth.h"

namespace failsim::node {
namespace {

using fault::Effect;

// A segment of a stream that was lost comes with the next retransmission.
constexpr Duration kRetransmission = 200 * kMillisecond;
constexpr std::int64_t kThousand = 1000;

bool names_vm(const Reach& reach, const std::string& vm) {
  return std::find(reach.vms.begin(), reach.vms.end(), vm) != reach.vms.end();
}

// Returns 0 unless the fault repeats.
Duration half_period(const FaultInForce& fault) {
  return fault.order.value_or("every", 0) / 2;
}

bool is_paused_at(const FaultInForce& fault, Time now) {
  const Duration half = half_period(fault);
  return half != 0 && (now - fault.since) / half % 2 == 1;
}

}  // namespace

bool Passage::is_clean() const {
  return !is_cut && !is_lost && !is_doubled && !is_corrupt && waits.empty() && latency == 0;
}

Switchboard::Switchboard(std::function<Time()> clock, std::uint64_t seed)
    : clock_(std::move(clock)), random_(seed) {}

void Switchboard::set_place(NodeId self, std::vector<NodeId> nodes, const Layout& layout) {
  self_ = self;
  layout_ = layout;
  nodes_ = std::move(nodes);
}

// ---- what is in force ---------------------------------------------------------------------------

Result<FaultInForce> Switchboard::inject(const FaultInForce& wanted) {
  const std::uint64_t id = wanted.id;
  const fault::Order& order = wanted.order;
  if (const auto error = fault::network_refused(order, layout_)) return *error;
  Result<Reach> named = reach_of(order, self_, nodes_);
  if (!named) return named.error();
  Reach reach = named.take();
  const std::lock_guard lock(mutex_);
  for (std::string& vm : reach.vms) {
    const auto is_it = [&vm](const auto& renamed) { return renamed.second == vm; };
    const auto renamed = std::find_if(renamed_vms_.begin(), renamed_vms_.end(), is_it);
    if (renamed != renamed_vms_.end()) vm = renamed->first;
  }
  if (healed_.contains(id)) {
    return Error{Code::kOperationAborted,
                 "The fault " + std::to_string(id) + " was healed on " + node_name(self_) + ".",
                 "To inject it again, use another number."};
  }
  if (Rule* const known = numbered(id)) {
    fault::Order former = known->fault.order;
    former.lease = order.lease;
    if (former != order) {
      return Error{Code::kInvalidState,
                   "The number " + std::to_string(id) + " is already used by another fault on " +
                       node_name(self_) + ": " + fault::to_text(known->fault.order) + ".",
                   "Choose another number."};
    }
    known->fault.until = wanted.until;
    return known->fault;
  }
  highest_id_ = std::max(highest_id_, id);
  Rule& rule = rules_.emplace_back();
  rule.fault = wanted;
  rule.reach = std::move(reach);
  if (order.kind->effect == Effect::kReset) reset_links(rule);
  changed_.notify_all();
  return rule.fault;
}

// Happens at once; what connections ask later is how often it has happened.
void Switchboard::reset_links(Rule& rule) {
  for (const fault::Link& link : rule.reach.links) {
    resets_.emplace_back(link, rule.fault.order.only_traffic());
  }
  rule.is_used_up = true;
}

std::optional<FaultInForce> Switchboard::heal(std::uint64_t id) {
  const std::lock_guard lock(mutex_);
  const Rule* const known = numbered(id);
  if (known == nullptr) return std::nullopt;
  const FaultInForce healed = known->fault;
  rules_.erase(rules_.begin() + (known - rules_.data()));
  healed_.insert(id);
  changed_.notify_all();
  return healed;
}

void Switchboard::close() {
  const std::lock_guard lock(mutex_);
  is_closed_ = true;
  changed_.notify_all();
}

std::vector<FaultInForce> Switchboard::in_force() const {
  const std::lock_guard lock(mutex_);
  std::vector<FaultInForce> faults;
  for (const Rule& rule : rules_) {
    if (is_in_force(rule)) faults.push_back(rule.fault);
  }
  return faults;
}

std::vector<FaultInForce> Switchboard::take_ended() {
  const std::lock_guard lock(mutex_);
  std::vector<FaultInForce> ended;
  std::erase_if(rules_, [&](const Rule& rule) {
    if (is_in_force(rule)) return false;
    ended.push_back(rule.fault);
    return true;
  });
  if (!ended.empty()) changed_.notify_all();
  return ended;
}

std::vector<FaultInForce> Switchboard::take_toggled() {
  const std::lock_guard lock(mutex_);
  std::vector<FaultInForce> toggled;
  for (Rule& rule : rules_) {
    if (!is_in_force(rule) || is_paused_at(rule.fault, now()) == rule.was_paused) continue;
    rule.was_paused = !rule.was_paused;
    toggled.push_back(rule.fault);
  }
  return toggled;
}

Duration Switchboard::until_next_toggle() const {
  const std::lock_guard lock(mutex_);
  Duration next = kNever;
  for (const Rule& rule : rules_) {
    const Duration half = half_period(rule.fault);
    if (half != 0) next = std::min(next, half - (now() - rule.fault.since) % half);
  }
  return next;
}

std::uint64_t Switchboard::highest_id() const {
  const std::lock_guard lock(mutex_);
  return highest_id_;
}

bool Switchboard::knows(std::uint64_t id) {
  const std::lock_guard lock(mutex_);
  return numbered(id) != nullptr;
}

Switchboard::Rule* Switchboard::numbered(std::uint64_t id) {
  const auto known = std::find_if(rules_.begin(), rules_.end(),
                                  [id](const Rule& rule) { return rule.fault.id == id; });
  return known == rules_.end() ? nullptr : &*known;
}

bool Switchboard::is_in_force(const Rule& rule) const {
  return !is_closed_ && !rule.is_used_up && now() < rule.fault.until;
}

const Switchboard::Rule* Switchboard::find(Effect effect, fault::Place place) const {
  for (const Rule& rule : rules_) {
    const fault::Kind& kind = *rule.fault.order.kind;
    if (kind.effect == effect && kind.place == place && is_in_force(rule)) return &rule;
  }
  return nullptr;
}

// ---- links --------------------------------------------------------------------------------------

bool Switchboard::hits(const Rule& rule, const fault::Link& link, Traffic traffic) const {
  const std::vector<fault::Link>& links = rule.reach.links;
  if (!is_in_force(rule) || is_paused_at(rule.fault, now())) return false;
  if (std::find(links.begin(), links.end(), link) == links.end()) return false;
  if (fault::is_of_volume(link)) return true;
  if (traffic == Traffic::kGuest) return rule.fault.order.value_or("class", 0) == 0;
  return rule.fault.order.only_traffic().value_or(traffic) == traffic;
}

std::uint64_t Switchboard::rate(NodeId from, NodeId to, Traffic traffic) const {
  const std::lock_guard lock(mutex_);
  const fault::Link link(from, to);
  std::uint64_t lowest = 0;
  for (const Rule& rule : rules_) {
    const fault::Order& order = rule.fault.order;
    if (order.kind->effect != Effect::kRate || !hits(rule, link, traffic)) continue;
    if (order.only_network() != 0 && order.only_network() != cuts_of(link, traffic).route(0))
      continue;
    lowest = smaller_bandwidth(lowest, static_cast<std::uint64_t>(order.value("rate")));
  }
  return lowest;
}

Passage Switchboard::passage(NodeId from, NodeId to, Traffic traffic, std::uint64_t bytes,
                             NetworkId network) {
  const std::lock_guard lock(mutex_);
  const fault::Link link(from, to);
  const bool is_datagram = traffic == Traffic::kHeartbeat || traffic == Traffic::kGuest;
  Passage passage;
  passage.sent = now();
  passage.latency = layout_.latency(from, to);
  const NetworkId route = cuts_of(link, traffic).route(network);
  passage.is_cut = route == 0;
  for (Rule& rule : rules_) {
    if (!hits(rule, link, traffic)) continue;
    const fault::Order& order = rule.fault.order;
    if (order.only_network() != 0 && order.only_network() != route) continue;
    const auto wait = [&](Duration time) { passage.waits.push_back({rule.fault.id, time}); };
    switch (order.kind->effect) {
      case Effect::kHold:
        wait(kNever);
        break;
      case Effect::kGrey:
        if (!is_datagram) wait(kNever);
        break;
      case Effect::kDelay:
        wait(draw(order.value("min"), order.value("max")));
        break;
      case Effect::kLoss:
        if (!happens(order.value("share"))) break;
        passage.is_lost = is_datagram;
        if (!is_datagram) wait(kRetransmission);
        break;
      case Effect::kDuplicate:
        passage.is_doubled = (is_datagram && happens(order.value("share"))) || passage.is_doubled;
        break;
      case Effect::kReorder:
        if (happens(order.value("share"))) wait(draw(0, order.value("window")));
        break;
      case Effect::kCorrupt:
        passage.is_corrupt = happens(order.value("share")) || passage.is_corrupt;
        break;
      case Effect::kRate: {
        const auto rate = static_cast<std::uint64_t>(order.value("rate"));
        TokenBucket& bucket = rule.buckets.try_emplace({link, traffic}, rate).first->second;
        const Duration queued = bucket.take(bytes, passage.sent) - passage.sent;
        passage.waits.push_back({rule.fault.id, queued, true});
        break;
      }
      default:  // hits something else of the node
        break;
    }
  }
  return passage;
}

Time Switchboard::due(const Passage& passage) const {
  const std::lock_guard lock(mutex_);
  return due_now(passage);
}

Time Switchboard::due_now(const Passage& passage) const {
  Duration late = passage.latency;
  Duration queued = 0;
  for (const Passage::Wait& wait : passage.waits) {
    for (const Rule& rule : rules_) {
      if (rule.fault.id != wait.fault || !is_in_force(rule)) continue;
      const Duration time = std::min(wait.time, rule.fault.until - passage.sent);
      if (wait.is_of_rate) {
        queued = std::max(queued, time);
      } else {
        late += time;
      }
    }
  }
  return passage.sent + queued + late;
}

fault::Cuts Switchboard::cuts_of(const fault::Link& link, Traffic traffic) const {
  fault::Cuts cuts(layout_, traffic);
  for (const Rule& rule : rules_) {
    const fault::Order& order = rule.fault.order;
    if (order.kind->effect == Effect::kCut && hits(rule, link, traffic)) {
      cuts.add(order.only_network());
    }
  }
  return cuts;
}

bool Switchboard::is_cut(NodeId from, NodeId to, Traffic traffic, NetworkId network) const {
  const std::lock_guard lock(mutex_);
  return cuts_of({from, to}, traffic).stop(network);
}

bool Switchboard::concerns_guests_on(NodeId host) const {
  const std::lock_guard lock(mutex_);
  const auto concerns = [&](const Rule& rule) {
    const fault::Kind& kind = *rule.fault.order.kind;
    return (kind.place == fault::Place::kLink || kind.effect == Effect::kCut) &&
           std::ranges::any_of(rule.reach.links, [&](const fault::Link& link) {
             return link.first == host && link.second <= kLastNode &&
                    hits(rule, link, Traffic::kGuest);
           });
  };
  return (layout_.sites > 1 && layout_.site_latency != 0) || std::ranges::any_of(rules_, concerns);
}

std::uint64_t Switchboard::fault_on_guests(Effect effect, const fault::Link& link,
                                           NetworkId network) const {
  const std::lock_guard lock(mutex_);
  for (const Rule& rule : rules_) {
    const fault::Order& order = rule.fault.order;
    if (order.kind->effect == effect && hits(rule, link, Traffic::kGuest) &&
        (order.only_network() == 0 || order.only_network() == network))
      return rule.fault.id;
  }
  return 0;
}

std::uint64_t Switchboard::resets(NodeId from, NodeId to, Traffic traffic) const {
  const std::lock_guard lock(mutex_);
  return static_cast<std::uint64_t>(
      std::count_if(resets_.begin(), resets_.end(), [&](const auto& reset) {
        return reset.first == fault::Link(from, to) && reset.second.value_or(traffic) == traffic;
      }));
}

// ---- the disk -----------------------------------------------------------------------------------

void Switchboard::wait_for_disk(bool is_sync) {
  if (std::this_thread::get_id() == spared_thread_) return;
  std::unique_lock lock(mutex_);
  Passage write;
  write.sent = now();
  for (const Rule& rule : rules_) {
    const fault::Order& order = rule.fault.order;
    if (order.kind->effect == Effect::kStall || order.kind->effect == Effect::kGrey) {
      const Duration stall = order.value_or("stall", 0);
      const Duration rest = std::max<Duration>(0, rule.fault.since + stall - write.sent);
      write.waits.push_back({rule.fault.id, stall == 0 ? kNever : rest});
    } else if (order.kind->effect == Effect::kSlowSyncs && is_sync) {
      write.waits.push_back({rule.fault.id, draw(order.value("min"), order.value("max"))});
    }
  }
  for (Duration rest = due_now(write) - now(); rest > 0; rest = due_now(write) - now()) {
    changed_.wait_for(lock, std::chrono::nanoseconds(rest));
  }
}

std::optional<DiskError> Switchboard::write_error(std::uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  if (writes_fail_) return writes_fail_;
  const Rule* const failing = find(Effect::kFailWrites);
  if (failing == nullptr || std::this_thread::get_id() == spared_thread_) return std::nullopt;
  Rule* const rule = numbered(failing->fault.id);
  rule->written_bytes += bytes;
  const auto after = static_cast<std::uint64_t>(rule->fault.order.value("after"));
  if (rule->written_bytes <= after) return std::nullopt;
  return static_cast<DiskError>(rule->fault.order.value("error"));
}

void Switchboard::fail_writes(DiskError error) {
  const std::lock_guard lock(mutex_);
  writes_fail_ = error;
}

// ---- the volume, clocks, guests -----------------------------------------------------------------

std::int64_t Switchboard::value_of(Effect effect, std::string_view parameter) const {
  const std::lock_guard lock(mutex_);
  const Rule* const rule = find(effect);
  return rule == nullptr ? 0 : rule->fault.order.value(parameter);
}

Duration Switchboard::timer_lateness() const {
  return value_of(Effect::kDelayTimers, "by");
}

Duration Switchboard::stop_delay() const {
  return value_of(Effect::kStopSlowly, "by");
}

std::int64_t Switchboard::clock_drift_ppm() const {
  const std::int64_t ppm = value_of(Effect::kDriftClock, "ppm");
  return value_of(Effect::kDriftClock, "direction") == 0 ? ppm : -ppm;
}

bool Switchboard::volume_refuses_writes() const {
  const std::lock_guard lock(mutex_);
  return find(Effect::kFailWrites, fault::Place::kVolume) != nullptr;
}

bool Switchboard::concerns_volume() const {
  const std::lock_guard lock(mutex_);
  return std::ranges::any_of(rules_, [this](const Rule& rule) {
    return is_in_force(rule) && std::ranges::any_of(rule.reach.links, fault::is_of_volume);
  });
}

bool Switchboard::is_grey() const {
  const std::lock_guard lock(mutex_);
  return find(Effect::kGrey) != nullptr;
}

bool Switchboard::cuts_off_clients() const {
  const std::lock_guard lock(mutex_);
  return find(Effect::kGrey) != nullptr || find(Effect::kCutClients) != nullptr;
}

bool Switchboard::speaks_another_version() const {
  const std::lock_guard lock(mutex_);
  return find(Effect::kOtherVersion) != nullptr;
}

std::uint64_t Switchboard::memory_pressure_bytes() const {
  const std::lock_guard lock(mutex_);
  std::uint64_t bytes = 0;
  for (const Rule& rule : rules_) {
    if (rule.fault.order.kind->effect != Effect::kTakeMemory || !is_in_force(rule)) continue;
    bytes += static_cast<std::uint64_t>(rule.fault.order.value("bytes"));
  }
  return bytes;
}

void Switchboard::strike(Rule& rule) {
  rule.is_used_up = true;
  if (on_strike_) on_strike_(rule.fault.id);
}

bool Switchboard::use_guest_failure(std::string_view step) {
  const std::lock_guard lock(mutex_);
  for (Rule& rule : rules_) {
    const fault::Order& order = rule.fault.order;
    if (order.kind->effect != Effect::kFailStep || !is_in_force(rule)) continue;
    const auto wanted = static_cast<std::size_t>(order.value("step"));
    if (fault::find_parameter(*order.kind, "step")->choices[wanted] != step) continue;
    strike(rule);
    return true;
  }
  return false;
}

bool Switchboard::use_guest_crash(const std::string& vm) {
  const std::lock_guard lock(mutex_);
  for (Rule& rule : rules_) {
    if (rule.fault.order.kind->effect != Effect::kCrashGuest || !names_vm(rule.reach, vm)) continue;
    if (!is_in_force(rule)) continue;
    std::erase(rule.reach.vms, vm);
    rule.is_used_up = rule.reach.vms.empty();
    return true;
  }
  return false;
}

bool Switchboard::use_forget_page() {
  const std::lock_guard lock(mutex_);
  const Rule* const rule = find(Effect::kForgetPage);
  if (rule != nullptr) strike(*numbered(rule->fault.id));
  return rule != nullptr;
}

void Switchboard::refuse_memory_once() {
  const std::lock_guard lock(mutex_);
  refuses_memory_ = true;
}

bool Switchboard::use_refused_memory() {
  const std::lock_guard lock(mutex_);
  return std::exchange(refuses_memory_, false);
}

std::optional<std::uint64_t> Switchboard::dirty_rate(const std::string& vm) const {
  const std::lock_guard lock(mutex_);
  for (const Rule& rule : rules_) {
    if (rule.fault.order.kind->effect != Effect::kDirtyRate || !names_vm(rule.reach, vm)) continue;
    if (!is_in_force(rule)) continue;
    return static_cast<std::uint64_t>(rule.fault.order.value("rate"));
  }
  return std::nullopt;
}

// ---- chance -------------------------------------------------------------------------------------

std::uint64_t Switchboard::random_below(std::uint64_t n) {
  const std::lock_guard lock(mutex_);
  return random_.below(n);
}

Duration Switchboard::draw(Duration minimum, Duration maximum) {
  if (maximum <= minimum) return minimum;
  return minimum +
         static_cast<Duration>(random_.below(static_cast<std::uint64_t>(maximum - minimum) + 1));
}

bool Switchboard::happens(std::int64_t per_mille) {
  return random_.below(kThousand) < static_cast<std::uint64_t>(per_mille);
}

}  // namespace failsim::node
