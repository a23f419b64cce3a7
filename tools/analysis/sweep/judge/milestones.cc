#include "tools/analysis/sweep/judge/milestones.h"

#include <algorithm>
#include <utility>

#include "node/model/records/property_views.h"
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
      if (history_.time_of(*event) > history_.run.began_ns) follow_requests(*event);
    }
    for (const OwnStop& stop : history_.stops)
      add_restart(stop.node, stop.suspect->start, stop.suspect->end);
    // To a start-up task, the boot after a fault is as good as the script's own restart.
    for (const std::string& node : history_.run.program.continued_on) {
      if (std::ranges::count(history_.stops, node, &OwnStop::node) == 0)
        add_restart(node, history_.run.ended_ns, history_.run.ended_ns);
    }
    return std::move(found_);
  }

 private:
  void add_restart(const std::string& node, std::int64_t stopped, std::int64_t back) {
    const bool stays_off = back == kNever;
    add({"never restarted",
         node + " was never restarted",
         {std::string(kNodeStop), node},
         true,
         stays_off},
        stopped);
    if (stays_off) return;
    add({"never back", node + " was never back", {std::string(kNodeStop) + "|startNode", node}},
        back);
  }

  void add(Milestone one, std::int64_t time) {
    one.is_before_exit = time <= history_.run.ended_ns;
    const auto [known, is_first] = found_.emplace(one.text, one);
    if (!is_first && one.check == "never back") known->second = one;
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
      add({"never drained", node + " was never drained", {"pauseNode", node}, true, drain.second},
          history_.time_of(event));
      return true;
    });
  }

  void follow_requests(const incident::Record& event) {
    const std::string& object = event.object();
    const std::string name = bare_name(object);
    const std::int64_t time = history_.time_of(event);
    if (is(event, "property") && event.context().is_requested()) {
      const std::string property = field(event, "name");
      const auto first = shown_property(history_.run.start.cluster, object, property);
      if (!first || *first == field(event, "value") || records::view_named(property) != nullptr)
        return;
      add({"never set",
           "property " + property + " of " + object + " was never changed",
           {std::string(kPropertyWrite), object == "cluster" ? "" : name, property}},
          time);
    }
    if (!history_.run.start.roles.contains(object)) return;
    if (is(event, "hardware") && field(event, "change") == "create-checkpoint") {
      add({"never checkpointed",
           role_text(object) + " was never checkpointed",
           {"Checkpoint", name}},
          time);
    } else if (is(event, "hardware") && field(event, "change") == "restore-checkpoint") {
      add({"never restored",
           role_text(object) + " was never restored",
           {"restoreCheckpoint", name}},
          time);
    } else if ((is(event, "vm-state") && field(event, "from") == "Running") ||
               (is(event, "guest") && field(event, "does") == "restart")) {
      const Topic power{std::string(kRolePower), name};
      const Sent* sent = history_.last_accepted(power, time);
      if (sent != nullptr && !sent->intent.may_restore())
        add({"never stopped", role_text(object) + " was never stopped or restarted", power}, time);
    } else if (is(event, "owner") || is(event, "group-owner")) {
      const Topic move{std::string(kRoleMove), name};
      if (history_.last_accepted(move, time) != nullptr)
        add({"never moved", role_text(object) + " was never moved", move}, time);
    }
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

std::map<std::string, const Sent*> requested_moves(const RunHistory& history) {
  std::map<std::string, const Sent*> moves;
  std::map<std::string, std::int64_t> automatic_at;
  for (const incident::Record* event : history.events) {
    const std::string& role = event->object();
    const std::int64_t time = history.time_of(*event);
    if ((is(*event, "vm-moves") || is(*event, "group-moves")) && !event->context().is_requested())
      automatic_at[role] = time;
    if (!is(*event, "owner") && !is(*event, "group-owner")) continue;
    moves.erase(role);
    const Sent* sent = history.last_accepted({std::string(kRoleMove), bare_name(role)}, time);
    if (sent != nullptr && sent->request->time_ns > automatic_at[role] && !is_failover(*event))
      moves[role] = sent;
  }
  return moves;
}

}  // namespace failsim::cli::sweep::checks
