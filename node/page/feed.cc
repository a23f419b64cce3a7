#include "node/page/feed.h"

#include <algorithm>
#include <vector>

#include <boost/json/serialize.hpp>

#include "node/api/api.h"
#include "node/api/render.h"
#include "node/base/time_text.h"

namespace failsim::node {
namespace {

// Many readers are told more at once and less often, so that the node has time for its own work.
constexpr Duration kRoundPause = 10 * kMillisecond;
constexpr Duration kPauseForReader = 300 * kMicrosecond;
constexpr std::chrono::milliseconds kLookEvery{100};  // at what changes without an event
constexpr std::chrono::seconds kHeartbeatEvery{1};
constexpr std::size_t kEventsInMessage = 200;
constexpr std::size_t kEventMessagesInRound = 8;

}  // namespace

// The messages of one round, each written when the first reader needs it.
struct Feed::Round {
  struct Events {
    Body message;
    std::uint64_t last = 0;
  };
  std::optional<Body> snapshot;
  std::vector<Body> pieces;  // a partial snapshot, and the changes that complete it
  std::optional<Body> changes;
  std::optional<Body> heartbeat;
  std::map<std::uint64_t, Events> events;  // by the number that they follow
};

void Feed::add(std::shared_ptr<Outlet> outlet, std::optional<std::uint64_t> since,
               bool accepts_partial) {
  if (readers_.empty()) {
    live_.clear();
    tell_later();
  }
  expire_view();
  readers_.push_back({std::move(outlet), since, accepts_partial});
}

void Feed::close_all() {
  for (const Reader& reader : readers_) {
    if (reader.has_begun) reader.outlet->close();
  }
}

void Feed::tell_later() {
  const Duration usual = kRoundPause + kPauseForReader * static_cast<Duration>(readers_.size());
  const Duration to_heartbeat = std::chrono::nanoseconds(heartbeat_at_ - Clock::now()).count();
  node_.call_after_real_time(std::clamp(to_heartbeat, kRoundPause, usual), [this] { tell_all(); });
}

void Feed::tell_all() {
  look();
  Round round;
  if (const std::string changes = view_.take_changes(); !changes.empty()) {
    round.changes = message("changes", changes);
  }
  if (const auto now = Clock::now(); now >= heartbeat_at_) {
    heartbeat_at_ += ((now - heartbeat_at_) / kHeartbeatEvery + 1) * kHeartbeatEvery;
    round.heartbeat = message("heartbeat", "");
  }
  for (Reader& reader : readers_) tell(reader, round);
  readers_.remove_if([](const Reader& reader) { return !reader.outlet->is_open(); });
  if (!readers_.empty()) tell_later();
}

void Feed::expire_view() {
  look_at_ = {};
  view_.expire_problems();
}

void Feed::look() {
  const ClusterState& state = node_.state();
  const std::uint64_t epoch = state.cluster().recovery_epoch();
  if (std::exchange(recovery_epoch_, epoch) != epoch) close_all();
  last_event_ = last_event_of(state);
  survey_.ask_if_due([this] { expire_view(); });
  if (Clock::now() < look_at_) return view_.follow_events(live_);
  look_at_ = Clock::now() + kLookEvery;
  node_.live_all(model::live_vms(model::LiveData::kMigratingVms, state),
                 [this](LiveByVm live) { live_ = std::move(live); });
  view_.refresh(live_);
}

void Feed::tell(Reader& reader, Round& round) {
  Outlet& outlet = *reader.outlet;
  if (!outlet.is_open()) return;
  // A large snapshot takes many rounds to send. If the changes of those rounds were dropped, a busy
  // cluster would make the reader start again and again.
  const std::size_t allowance = reader.has_snapshot ? 2 * view_.bytes() : 0;
  if (outlet.unsent_bytes() >= std::max(kMostUnsentBytes, allowance)) {
    reader.has_snapshot = reader.has_snapshot && !round.changes;
    return;
  }
  if (!reader.has_snapshot) {
    if (survey_.is_awaited()) return;
    if (reader.accepts_partial) {
      tell_pieces(outlet, round);
    } else {
      if (view_.pending() != 0) return;
      if (!round.snapshot) round.snapshot = message("snapshot", view_.rows());
      outlet.send(*round.snapshot);
    }
    reader.has_begun = reader.has_snapshot = true;
  } else if (round.changes) {
    outlet.send(*round.changes);
  }
  if (!reader.told) reader.told = last_event_;
  if (*reader.told < last_event_) tell_events(outlet, *reader.told, round);
  if (round.heartbeat) outlet.send(*round.heartbeat);
}

void Feed::tell_pieces(Outlet& outlet, Round& round) {
  if (round.pieces.empty()) {
    for (const auto& [members, pending] : view_.pieces()) {
      round.pieces.push_back(
          message(round.pieces.empty() ? "snapshot" : "changes", members, pending));
    }
  }
  for (const Body& piece : round.pieces) outlet.send(piece);
}

void Feed::tell_events(Outlet& outlet, std::uint64_t& told, Round& round) {
  const auto& kept = node_.state().events();
  auto row = kept.upper_bound(told);
  if (row->first != told + 1) {
    outlet.send(message("missed", ",\"first\":" + std::to_string(told + 1) +
                                      ",\"last\":" + std::to_string(row->first - 1)));
    told = row->first - 1;
  }
  if (!round.events.contains(told)) {
    if (round.events.size() >= kEventMessagesInRound) return;
    Round::Events& written = round.events[told];
    boost::json::array events;
    for (; row != kept.end() && events.size() < kEventsInMessage; ++row) {
      events.push_back(render::event(*row->second, node_.state()));
      written.last = row->first;
    }
    written.message = message("events", ",\"events\":" + boost::json::serialize(events));
  }
  const Round::Events& events = round.events.at(told);
  outlet.send(events.message);
  told = events.last;
}

Body Feed::message(const std::string& type, const std::string& members,
                   std::optional<std::size_t> pending) const {
  const std::int64_t now_ns = backend_.wall_time_ns() + node_.state().cluster().passed_ns();
  return R"({"type":")" + type + R"(","number":)" + std::to_string(last_event_) + R"(,"pending":)" +
         std::to_string(pending.value_or(view_.pending())) + R"(,"time":")" + rfc3339_utc(now_ns) +
         "\"" + members + "}";
}

}  // namespace failsim::node
