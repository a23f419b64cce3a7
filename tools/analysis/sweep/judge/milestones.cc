#include "tools/analysis/sweep/judge/milestones.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "tools/analysis/sweep/judge/differences.h"

namespace failsim::cli::sweep::checks {
namespace {

using incident::field;
using incident::is;

class MilestoneSearch {
 public:
  explicit MilestoneSearch(const RunHistory& history)
      : history_(history), placement_(history.run.start) {}

  Milestones run() {
    for (const incident::Record* event : history_.events) {
      follow_drains(*event);
      if (history_.time_of(*event) > history_.run.began_ns) follow_stops(*event);
    }
    for (const auto& [role, move] : requested_moves(history_))
      add({Verb::kMove, "never moved", role_text(role), "moved", move_of(role)}, move.time_ns);
    for (const OwnStop& stop : history_.stops)
      add_restart(stop.node, stop.suspect->start, stop.returns ? stop.suspect->end : kNever);
    // To a start-up task, the boot after a fault is as good as the script's own restart.
    for (const std::string& node : history_.run.program.continued_on) {
      if (std::ranges::count(history_.stops, node, &OwnStop::node) == 0)
        add_restart(node, history_.run.ended_ns, history_.run.ended_ns);
    }
    for (const Sent& sent : history_.sent) add_request(sent);
    return std::move(found_);
  }

 private:
  void add_restart(const std::string& node, std::int64_t stopped, std::int64_t back) {
    const bool stays_off = back == kNever;
    Topic topic = stop_of_node(node);
    add({Verb::kStop, "never restarted", node, "restarted", topic, true, stays_off}, stopped);
    if (stays_off) return;
    topic.verbs |= verbs({Verb::kStart});
    add({Verb::kStart, "never back", node, "back", topic}, back);
  }

  void add(Milestone one, std::int64_t time) {
    one.is_before_exit = time <= history_.run.ended_ns;
    const auto [known, is_first] = found_.emplace(one.text(), one);
    if (!is_first && one.verb == Verb::kStart) known->second = one;
  }

  void follow_drains(const incident::Record& event) {
    placement_.follow(event);
    const std::string name = bare_name(event.object());
    if (is(event, "node-paused") && history_.last_sent({}, history_.time_of(event)) != nullptr)
      draining_[name] = placement_.is_empty(name);
    if (is(event, "node-resumed")) draining_.erase(name);
    std::erase_if(draining_, [&](const auto& drain) {
      const std::string& node = drain.first;
      if (!placement_.is_empty(node)) return false;
      add({Verb::kPause, "never drained", node, "drained", about_node(Verb::kPause, node), true,
           drain.second},
          history_.time_of(event));
      return true;
    });
  }

  void follow_stops(const incident::Record& event) {
    const bool stops = (is(event, "vm-state") && field(event, "from") == "Running") ||
                       (is(event, "guest") && field(event, "does") == "restart");
    if (!stops || !history_.run.start.roles.contains(event.object())) return;
    const Topic power = power_of(event.object());
    const Sent* sent = history_.last_accepted(power, history_.time_of(event));
    if (sent == nullptr || sent->intent.verb != Verb::kStop) return;
    add({Verb::kStop, "never stopped", role_text(event.object()), "stopped or restarted", power},
        history_.time_of(event));
  }

  // Returns true if an event about one of its objects follows before the next request, unless that
  // event only confirms the value that a property had at the start.
  bool has_had_effect(const Sent& sent) const {
    const bool is_last = &sent == &history_.sent.back();
    const std::int64_t until = is_last ? kNever : std::next(&sent)->request->time_ns;
    auto next = std::ranges::upper_bound(history_.events, sent.request->last_event, {},
                                         &incident::Record::number);
    for (; next != history_.events.end() && history_.time_of(**next) < until; ++next) {
      const incident::Record& event = **next;
      const bool is_own = event.object() == "cluster"
                              ? event.context().is_requested()
                              : sent.intent.names(bare_name(event.object()));
      if (is_own &&
          (!is(event, "property") || shown_property(history_.run.start.cluster, event.object(),
                                                    field(event, "name")) != field(event, "value")))
        return true;
    }
    return false;
  }

  // The cluster performs these requests once it has accepted them, and a later one may undo their
  // effect. The work of nodes and VMs can still fail, so it is followed through its events.
  void add_request(const Sent& sent) {
    const Intent& intent = sent.intent;
    const std::vector<std::string>& objects = sent.request->objects;
    const std::string object = objects.empty() ? "" : bare_name(objects.front());
    const bool is_immediate =
        intent.verb == Verb::kStop
            ? !intent.types.contains("node") && !history_.run.start.roles.contains("vm/" + object)
            : intent.is_about({verbs(
                  {Verb::kCreate, Verb::kDelete, Verb::kSet, Verb::kRename, Verb::kRevert})});
    if (sent.was_refused() || !is_immediate) return;
    Milestone one{intent.verb,
                  "never performed",
                  "the request " + unnumbered_name(*sent.request),
                  "performed",
                  {verbs({intent.verb}), intent.types.empty() ? "" : *intent.types.begin(),
                   object == "cluster" ? "" : object, objects.size() > 1 ? objects[1] : ""},
                  true,
                  !has_had_effect(sent),
                  true};
    // The request that restores a setting has the same name as the one that changed it.
    if (const auto first = found_.find(one.text());
        first != found_.end() && one.verb == Verb::kSet) {
      one.participle = "performed twice";
      one.is_optional = first->second.is_optional;
    }
    add(std::move(one), sent.request->time_ns);
  }

  const RunHistory& history_;
  Placement placement_;
  std::map<std::string, bool> draining_;  // The value is true if the node was empty when paused.
  Milestones found_;
};

}  // namespace

Milestones milestones_in(const RunHistory& history) {
  return MilestoneSearch(history).run();
}

std::map<std::string, RequestedMove> requested_moves(const RunHistory& history) {
  std::map<std::string, RequestedMove> moves;
  std::map<std::string, std::int64_t> automatic_at;  // The cluster began a move of its own.
  std::map<std::string, Role> roles = history.run.start.roles;
  for (const incident::Record* event : history.events) {
    const std::string& role = event->object();
    const std::int64_t time = history.time_of(*event);
    if ((is(*event, "vm-moves") || is(*event, "group-moves")) && !event->context().is_requested())
      automatic_at[role] = time;
    const std::string owner = owner_in(*event);
    if (owner.empty() || std::exchange(roles[role].owner, owner) == owner) continue;
    const Sent* sent = history.last_accepted(move_of(role), time);
    const bool is_new = !moves.contains(role) || moves.at(role).sent != sent;
    const bool is_planned = event->context().is_requested() || !is_failover(*event);
    if (sent != nullptr && is_new && is_planned && sent->request->time_ns > automatic_at[role]) {
      moves[role] = {sent, owner, time};
    } else if (moves.contains(role)) {
      moves.at(role).is_last = false;
    }
  }
  return moves;
}

}  // namespace failsim::cli::sweep::checks
