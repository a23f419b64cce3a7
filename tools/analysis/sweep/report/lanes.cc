// The lanes of a run's chart: its faults, the lines of its program, the nodes, and the outages.
#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <tuple>

#include "cluster/base/units.h"
#include "node/incident/blame.h"
#include "node/incident/phrases.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/analysis/sweep/report/run_view.h"
#include "tools/analysis/sweep/report/wording.h"
#include "tools/analysis/sweep/service/service_report.h"

namespace failsim::cli::sweep::html {
namespace {

using incident::field;
using incident::is;
using Lanes = std::vector<Lane>;

std::int64_t or_never(std::int64_t end_ns) {
  return end_ns == 0 ? kNever : end_ns;
}

// Keeps the most important lanes in their order, and joins the others into one.
Lanes at_most(Lanes lanes, std::size_t most, std::string_view noun) {
  if (lanes.size() <= most) return lanes;
  std::multimap<std::tuple<bool, bool, bool>, std::size_t, std::greater<>> ranking;
  for (std::size_t i = 0; i < lanes.size(); ++i) {
    const auto has = [&](std::string_view style) {
      return std::ranges::count(lanes[i].bars, style, &Bar::style) != 0;
    };
    ranking.emplace(std::tuple(lanes[i].is_blamed, has("error") || has("outage"), has("change")),
                    i);
  }
  std::set<std::size_t> chosen;
  for (auto rank = ranking.begin(); chosen.size() + 1 < most; ++rank) chosen.insert(rank->second);
  Lane others{lanes.front().group, incident::counted(lanes.size() - chosen.size(), noun)};
  Lanes kept;
  for (std::size_t i = 0; i < lanes.size(); ++i) {
    if (chosen.contains(i)) {
      kept.push_back(std::move(lanes[i]));
    } else {
      others.bars.insert(others.bars.end(), lanes[i].bars.begin(), lanes[i].bars.end());
    }
  }
  std::ranges::stable_sort(others.bars, {}, &Bar::from_ns);
  kept.push_back(std::move(others));
  return kept;
}

Lanes fault_lanes(const Run& run) {
  constexpr std::size_t kMostLanes = 6;
  Lanes lanes;
  std::set<std::uint64_t> shown;
  for (const PerformedFault& fault : run.faults) {
    shown.insert(fault.ids.begin(), fault.ids.end());
    const std::string target =
        fault.nodes.empty() ? fault.request : incident::first_few(fault.nodes);
    lanes.push_back(
        {"Faults",
         fault.kind,
         {{fault.from_ns, or_never(fault.until_ns), "fault", target, fault.kind + " " + target}}});
  }
  if (!run.evidence) return lanes;
  // These faults come from --fault, or from the program itself.
  for (const incident::Action& action : run.evidence->actions) {
    if (action.fault == 0 || action.start_ns < run.began_ns || !shown.insert(action.fault).second)
      continue;
    lanes.push_back({"Faults",
                     action.line,
                     {{action.start_ns, or_never(action.end_ns), "fault", action.line}}});
  }
  return at_most(std::move(lanes), kMostLanes, "other fault");
}

// Each line of a script has a lane. The requests of other programs have one for each operation.
Lanes program_lanes(const RunView& view, const json::value& blamed) {
  constexpr std::size_t kMostLanes = 24;
  std::map<std::tuple<std::string, std::uint64_t, std::string>, Lane> by_place;
  const auto add = [&](const Origin& origin, const std::string& name, Bar bar) {
    const auto [place, is_new] = by_place.try_emplace(
        {origin.script, origin.line, origin.line == 0 ? name : ""}, Lane{"Program", name});
    Lane& lane = place->second;
    lane.bars.push_back(std::move(bar));
    if (!is_new || origin.line == 0) return;
    const json::value line = view.sources.describe(origin);
    const std::string source = text_at(line, "source");
    lane.group = origin.script.empty() ? "Script" : text_at(line, "script");
    lane.label = std::to_string(origin.line) + ": " + (source.empty() ? origin.cmdlet : source);
    lane.tooltip = wording::place_text(line) + " " + source;
    lane.is_blamed = !blamed.is_null() && blamed.at("script") == line.at("script") &&
                     blamed.at("line") == line.at("line");
  };
  const auto add_entries = [&](const std::string& kind) {
    for (const Entry& entry : view.entries) {
      if (entry.kind != kind) continue;
      const std::string count = incident::counted(entry.repeats, kind);
      add(entry.origin, kind + "s",
          {entry.time_ns, entry.last_ns, kind, count, count + ": " + shortened(entry.text)});
    }
  };
  add_entries("read");
  for (const auto* actions : {&view.run.changes, &view.run.power_actions}) {
    for (const Request& action : *actions) {
      add(action.origin, action.operation,
          {action.time_ns, std::max(action.time_ns, action.answered_ns),
           action.status >= 400 ? "error" : "change", action.title});
    }
  }
  add_entries("error");
  Lanes lanes;
  for (auto& [place, lane] : by_place) lanes.push_back(std::move(lane));
  return at_most(std::move(lanes), kMostLanes, "other line");
}

// Follows what is unusual about one node. A later aspect hides an earlier one.
class NodeCourse {
 public:
  enum Aspect : std::uint8_t { kPause, kPower, kMembership };

  // An empty label ends the aspect.
  void set(std::int64_t time, Aspect aspect, std::string label) {
    changes_.emplace(time, std::pair(aspect, std::move(label)));
  }

  void follow(const incident::Record& event, std::int64_t time) {
    if (is(event, "node-state")) {
      const std::string state = field(event, "to");
      set(time, kMembership, state == "Up" || state == "Paused" ? "" : state);
    } else if (is(event, "node-evicted")) {
      set(time, kMembership, "evicted");
    } else if (is(event, "node-paused")) {
      set(time, kPause, event_field(event, "drain").flag() ? "draining" : "paused");
      is_paused_ = true;
    } else if (is(event, "drain-ended") && is_paused_) {
      set(time, kPause, field(event, "result") == "Failed" ? "paused, drain failed" : "paused");
    } else if (is(event, "node-resumed")) {
      set(time, kPause, "");
      is_paused_ = false;
    }
  }

  std::vector<Bar> bars() const {
    std::array<std::string, 3> labels;
    std::vector<Bar> bars;
    for (const auto& [time, change] : changes_) {
      labels.at(change.first) = change.second;
      const std::string& absence = labels[labels[kMembership].empty() ? kPower : kMembership];
      const std::string& label = absence.empty() ? labels[kPause] : absence;
      if (!bars.empty() && bars.back().label == label) continue;
      if (!bars.empty()) bars.back().until_ns = time;
      const char* const pause = label == "draining" ? "draining" : "paused";
      bars.push_back({time, kNever, absence.empty() ? pause : "absent", label});
    }
    std::erase_if(bars,
                  [](const Bar& bar) { return bar.label.empty() || bar.from_ns == bar.until_ns; });
    return bars;
  }

 private:
  std::multimap<std::int64_t, std::pair<Aspect, std::string>> changes_;
  bool is_paused_ = false;
};

Lanes node_lanes(const incident::History& history, const incident::Blame& blame) {
  std::map<NodeId, NodeCourse> courses;
  for (const auto& [id, node] : history.state().nodes()) courses.try_emplace(id);
  for (const incident::Record* event : history.events()) {
    if (event->object().starts_with("node/") && event->node() != kNoNode)
      courses[event->node()].follow(*event, history.plain_time(event->wall_time_ns()));
  }
  // The cluster notices a death late, and records none without quorum.
  for (const incident::Suspect& suspect : blame.suspects()) {
    if (suspect.harm != incident::Harm::kEndsProcess) continue;
    for (const auto& [node, until] : suspect.victims) {
      courses[node].set(suspect.start, NodeCourse::kPower,
                        suspect.is_graceful ? "shutdown" : "dead");
      courses[node].set(until, NodeCourse::kPower, "");
    }
  }
  Lanes lanes;
  for (const auto& [node, course] : courses)
    lanes.push_back({"Nodes", history.state().names().node(node), course.bars()});
  return lanes;
}

// A node that stops gracefully still votes while it is drained.
bool is_still_leaving(const incident::Suspect& suspect, const incident::History& history,
                      std::int64_t time) {
  if (!suspect.is_graceful) return false;
  for (const incident::Record* event : incident::between(history.events(), time, kNever)) {
    if (history.plain_time(event->wall_time_ns()) >= suspect.healed) break;
    if (is(*event, "node-state") && suspect.victims.contains(event->node()))
      return field(*event, "from") == "Up";
  }
  return false;
}

// Every event proves that the cluster had quorum, so only the gaps between events are examined. A
// returning node votes before it is Up, so each cause explains only the longest of its gaps.
Lanes quorum_lanes(const Run& run, const incident::History& history, const incident::Blame& blame) {
  constexpr Duration kShortestLoss = 50 * kMillisecond;
  std::set<std::int64_t> times = {run.evidence->now_ns};
  for (const incident::Record* event : history.events())
    times.insert(history.plain_time(event->wall_time_ns()));
  std::map<const incident::Suspect*, Bar> losses;
  std::int64_t from = run.began_ns;
  for (auto to = times.upper_bound(from); to != times.end(); from = *to++) {
    if (*to - from < kShortestLoss) continue;
    const std::int64_t late = history.event_time(*to - kShortestLoss);
    const incident::Suspects causes = blame.for_lost_quorum(late).causes;
    if (causes.empty() || is_still_leaving(*causes.back(), history, late)) continue;
    const std::int64_t start = std::max(from, causes.back()->start);
    Bar& longest = losses[causes.back()];
    if (*to - start > longest.until_ns - longest.from_ns)
      longest = {start, *to, "outage", "no quorum"};
  }
  Lane lane{"Outages", "cluster"};
  for (const auto& [cause, bar] : losses) lane.bars.push_back(bar);
  return lane.bars.empty() ? Lanes() : Lanes{lane};
}

// The account has no outage for a VM that was stopped on request.
std::vector<Bar> stops_of(const incident::Role& role, const RunView& view) {
  std::vector<Bar> bars;
  const incident::History& history = *view.history;
  for (const incident::Record* event :
       incident::between(role.events, history.event_time(view.run.began_ns), kNever)) {
    if (!is(*event, "vm-state")) continue;
    const std::int64_t time = history.plain_time(event->wall_time_ns());
    const std::string state = field(*event, "to");
    const bool is_stopped = !bars.empty() && bars.back().until_ns == kNever;
    if (is_stopped && state == "Running") bars.back().until_ns = time;
    if (!is_stopped && field(*event, "from") == "Running" && state != "Running")
      bars.push_back({time, kNever, "absent", "not running", role.name + " is not running"});
  }
  return bars;
}

Lanes outage_lanes(const RunView& view) {
  constexpr std::size_t kMostLanes = 10;
  const incident::History& history = *view.history;
  std::map<std::string, std::vector<Bar>> by_role;
  for (const incident::Role& role : history.roles()) {
    for (const Bar& bar : stops_of(role, view)) by_role["VM " + role.name].push_back(bar);
  }
  Lane migrations{"Outages", "blackouts of live migrations"};
  for (const incident::Incident& cause : view.account.incidents) {
    for (const incident::Interruption& one : cause.affected) {
      const std::int64_t from = history.plain_time(one.start_ns);
      const std::int64_t until = one.end_ns == 0 ? kNever : history.plain_time(one.end_ns);
      if (until <= view.run.began_ns) continue;
      if (one.cause == pb::Outage::LIVE_MIGRATION && !one.restarted) {
        migrations.bars.push_back({from, until, "migration", one.name});
        continue;
      }
      const std::string label = incident::kind_of(one) + (one.restarted ? ", restarted" : "");
      by_role[(one.is_vm ? "VM " : "role ") + one.name].push_back(
          {from, until, "outage", label, cause.cause.text + " " + one.name + ": " + label});
    }
  }
  Lanes lanes;
  for (auto& [name, bars] : by_role) lanes.push_back({"Outages", name, std::move(bars)});
  lanes = at_most(std::move(lanes), kMostLanes, "other role");
  std::ranges::stable_sort(migrations.bars, {}, &Bar::from_ns);
  if (!migrations.bars.empty()) lanes.push_back(std::move(migrations));
  return lanes;
}

}  // namespace

Chart chart_of(const RunView& view, const json::value& blamed) {
  const Run& run = view.run;
  Chart chart{run.began_ns, run.ended_ns, run.ended_ns, fault_lanes(run)};
  const auto add = [&chart](Lanes lanes) {
    std::ranges::move(lanes, std::back_inserter(chart.lanes));
  };
  add(program_lanes(view, blamed));
  if (!view.history) return chart;
  chart.observed_ns = std::max(run.ended_ns, run.evidence->now_ns);
  const incident::Blame blame(*run.evidence, *view.history);
  add(node_lanes(*view.history, blame));
  add(quorum_lanes(run, *view.history, blame));
  add(outage_lanes(view));
  if (run.service) add({client_lane(*run.service)});
  return chart;
}

}  // namespace failsim::cli::sweep::html
