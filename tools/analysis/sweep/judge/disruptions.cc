#include "tools/analysis/sweep/judge/disruptions.h"

#include <algorithm>
#include <utility>

#include "cluster/raft/voters.h"
#include "node/incident/phrases.h"

namespace failsim::cli::sweep::checks {
namespace {

using incident::field;
using incident::is;

bool has_cause(const incident::Interruption& one, std::initializer_list<pb::Outage::Cause> causes) {
  return one.cause && std::ranges::count(causes, *one.cause) != 0;
}

class DisruptionSearch {
 public:
  explicit DisruptionSearch(const RunHistory& history)
      : history_(history), cluster_(history.cluster) {}

  std::vector<Disruption> run() {
    for (const OwnStop& stop : history_.stops) check_quorum(stop);
    for (const incident::Record* event : history_.events) {
      if (is(*event, "volume-state") && field(*event, "to") == "Unavailable") check_volume(*event);
    }
    for (const incident::Incident& incident : history_.account.incidents) {
      for (const incident::Interruption& one : incident.affected) check_outage(incident, one);
    }
    check_maintenance();
    for (const OwnStop& stop : history_.stops) check_majority(stop);
    for (const incident::Record* event : history_.events) {
      if (is(*event, "vm-state") && field(*event, "from") == "Running") check_vm_stop(*event);
    }
    return std::move(found_);
  }

 private:
  using enum Disruption::Nature;

  void add(const Sent* sent, std::int64_t time, Disruption one) {
    if (time < history_.run.began_ns || history_.was_surprised(sent, time)) return;
    if (sent == nullptr && history_.has_object_fault()) return;
    if (history_.last_accepted({verbs({Verb::kStop}), "cluster"}, time) != nullptr)
      one.nature = kIntended;
    one.problem = problem_at(sent, one.problem.check, one.problem.text);
    found_.push_back(std::move(one));
  }

  // A node that shuts down keeps voting until it is drained and has handed over its vote.
  std::int64_t exit_time(const incident::Suspect& stop) const {
    std::int64_t time = cluster_.event_time(stop.start);
    if (!stop.is_graceful) return time;
    const std::int64_t back = cluster_.event_time(stop.healed);
    const std::int64_t drained = cluster_.next_drain_end(stop.victims.begin()->first, time);
    if (drained < back) time = drained;
    for (const incident::Record* event : incident::between(history_.events, time, back - 1)) {
      if (event->wall_time_ns() > time + 2 * kSecond) break;
      if (is(*event, "vote")) time = event->wall_time_ns();
    }
    return time;
  }

  void check_quorum(const OwnStop& stop) {
    const std::int64_t time = exit_time(*stop.suspect);
    const incident::Suspects causes = history_.blame.for_lost_quorum(time).causes;
    if (causes.empty() || causes.back() != stop.suspect) return;
    std::vector<std::string> away;
    for (const incident::Suspect* cause : causes) {
      for (const auto& [node, until] : cause->victims) {
        if (cause != stop.suspect) away.push_back(cluster_.state().names().node(node));
      }
    }
    std::string text =
        "the cluster lost quorum, because the " + history_.run.noun + " stopped " + stop.node;
    if (!away.empty())
      text +=
          " while " + incident::first_few(away) + (away.size() == 1 ? " was" : " were") + " down";
    add(stop.sent, cluster_.plain_time(time), {{"quorum", text}, kDamage, "quorum"});
  }

  // Dynamic quorum survives such a stop only if the node has no vote, or can still hand it over.
  void check_majority(const OwnStop& stop) {
    const std::int64_t start = stop.suspect->start;
    const std::int64_t time = cluster_.event_time(start);
    const std::set<NodeId> voters = cluster_.voters(time - 1);
    std::set<NodeId> living = voters;
    std::set<std::string> down;
    for (const incident::Suspect* other : history_.blame.active(time, time)) {
      if (other->harm != incident::Harm::kEndsProcess || other->start >= start) continue;
      for (const auto& [node, until] : other->victims) {
        if (until <= start) continue;
        living.erase(node);
        down.insert(is_witness(node) ? "the witness" : cluster_.state().names().node(node));
      }
    }
    if (history_.run.faults.empty() || down.empty() || down.contains(stop.node) || living.empty())
      return;
    living.erase(living.begin());
    if (raft::is_quorum(voters, [&living](NodeId voter) { return living.contains(voter); })) return;
    add(stop.sent, start,
        {{"majority", "the " + history_.run.noun + " stopped " + stop.node +
                          " although the cluster tolerated no further failure without " +
                          incident::first_few({down.begin(), down.end()})},
         kRisk,
         "quorum"});
  }

  // Whoever took the last copy away has taken the volume offline.
  void check_volume(const incident::Record& offline) {
    const std::string volume = bare_name(offline.object());
    const std::int64_t time = history_.time_of(offline);
    Disruption one{
        {"volume", "volume " + volume + " went offline: " + reason_clause(reason_of(offline))},
        kDamage,
        offline.object()};
    if (offline.context().is_requested()) {
      const Sent* sent = history_.last_accepted({}, time);
      if (sent != nullptr && sent->intent.names(volume)) one.nature = kIntended;
      return add(sent, time, one);
    }
    const auto earlier = incident::between(history_.events, 0, offline.wall_time_ns());
    const auto last = std::find_if(earlier.rbegin(), earlier.rend(), [](const auto* event) {
      return (is(*event, "node-state") && field(*event, "from") == "Up") ||
             (is(*event, "property") && field(*event, "name") == "StorageMaintenanceMode");
    });
    if (last == earlier.rend()) return;
    const std::string node = bare_name((*last)->object());
    if (is(**last, "property")) return add(history_.last_accepted(about(node), time), time, one);
    if (const OwnStop* stop = history_.stop_of(node, history_.time_of(**last)))
      add(stop->sent, time, one);
  }

  // A group without a VM cannot move while it is online, and a drain may move a VM with a low
  // priority by quick migration.
  bool is_ordinary_move(const incident::Interruption& one) const {
    const incident::Role* role = cluster_.role_named(one.name, one.start_ns);
    if (role == nullptr) return false;
    bool is_ordinary = false;
    for (const incident::Record* event :
         incident::between(role->events, one.is_vm ? one.start_ns : 0, one.start_ns)) {
      if (is(*event, "group-owner") || is(*event, "group-cannot-leave")) is_ordinary = false;
      if (is(*event, "group-moves")) is_ordinary = true;
      if (is(*event, "vm-moves")) {
        is_ordinary =
            !event->context().is_requested() && reason_code(*event) != Why::NODE_DRAINED_BY_FORCE;
      }
    }
    return is_ordinary;
  }

  // A guest also pauses during each migration, election and change of a volume's coordinator. The
  // checks of quorum and volumes cover the pauses that matter.
  bool is_routine(const incident::Interruption& one) const {
    if (!one.is_vm || one.cause == pb::Outage::OFFLINE_MOVE) return is_ordinary_move(one);
    const bool is_pause =
        has_cause(one, {pb::Outage::LIVE_MIGRATION, pb::Outage::STORAGE, pb::Outage::HOST_FROZEN,
                        pb::Outage::LEASE_EXPIRED, pb::Outage::PAGE_WAIT});
    return is_pause && !one.restarted;
  }

  void check_outage(const incident::Incident& incident, const incident::Interruption& one) {
    using Kind = incident::Cause::Kind;
    const std::string role = (one.is_vm ? "vm/" : "group/") + one.name;
    const std::int64_t end = one.end_ns == 0 ? kNever : one.end_ns;
    outages_.emplace(role, std::pair(one.start_ns, end));
    const Kind cause = incident.cause.kind;
    const bool is_own =
        cause == Kind::kOperator || (cause == Kind::kCluster && history_.lost_nodes.empty());
    if (!is_own || is_routine(one) || history_.run.start.state_of(role).empty()) return;

    // An outage begins with the guest's last write, which may be older than its cause.
    const std::int64_t time = cluster_.plain_time(std::max(one.start_ns, incident.start_ns));
    const OwnStop* stop = history_.stop_of(one.from, time);
    const Sent* own = history_.last_accepted(about(one.name), time);
    const Sent* drain = history_.last_accepted(about_node(Verb::kPause, one.from), time);
    const bool is_intended = stop == nullptr && own != nullptr &&
                             (drain == nullptr || drain < own) &&
                             !has_cause(one, {pb::Outage::PREEMPTION, pb::Outage::HOST_LOST,
                                              pb::Outage::LEASE_EXPIRED, pb::Outage::STORAGE});
    const Sent* sent = stop != nullptr ? stop->sent
                       : is_intended   ? own
                                       : history_.last_accepted({}, time);
    const std::string check = one.restarted ? "restarted" : "outage";
    const std::string kind = incident::kind_of(one);
    const std::string what = one.restarted ? " was restarted" : " had an outage (" + kind + ")";
    add(sent, time,
        {{check, role_text(role) + what},
         is_intended ? kIntended : kDamage,
         kind + " " + role,
         one.name,
         is_intended && one.cause == pb::Outage::RESTART});
  }

  // A VM that is stopped on request has no outage.
  void check_vm_stop(const incident::Record& event) {
    const std::string& role = event.object();
    if (history_.run.start.state_of(role) != "Running") return;
    const auto [first, last] = outages_.equal_range(role);
    if (std::any_of(first, last, [&event](const auto& outage) {
          return outage.second.first <= event.wall_time_ns() &&
                 event.wall_time_ns() < outage.second.second;
        }))
      return;
    const std::int64_t time = history_.time_of(event);
    const Sent* sent = history_.last_accepted(
        {verbs({Verb::kStart, Verb::kStop, Verb::kRevert}), "vm", bare_name(role)}, time);
    if (sent == nullptr || sent->intent.may_restore()) return;
    add(sent, time,
        {{"stopped", role_text(role) + " was stopped"},
         kIntended,
         "stop " + role,
         bare_name(role)});
  }

  // A node must be empty when it is stopped or patched, and no storage repair may be under way.
  void check_maintenance() {
    std::multimap<std::int64_t, OwnStop> steps;
    for (const OwnStop& stop : history_.stops) steps.emplace(stop.suspect->start, stop);
    for (const Sent& sent : history_.sent) {
      if (sent.was_refused() || !sent.intent.is_about(write_of("", "HotFix"))) continue;
      for (const auto& [node, state] : history_.run.start.nodes) {
        if (sent.intent.names(node))
          steps.emplace(sent.request->time_ns, OwnStop{node, nullptr, &sent});
      }
    }
    Placement placement(history_.run.start);
    std::set<std::pair<std::string, std::string>> repairs;
    auto next = history_.events.begin();
    for (const auto& [time, step] : steps) {
      for (; next != history_.events.end() && history_.time_of(**next) <= time; ++next) {
        const incident::Record& event = **next;
        placement.follow(event);
        if (is(event, "volume-repairing")) repairs.emplace(field(event, "of"), event.object());
        if (is(event, "volume-repaired")) repairs.erase({field(event, "of"), event.object()});
      }
      check_empty(step, time, placement.roles_on(step.node));
      const auto repair = std::ranges::find_if(
          repairs, [&node = step.node](const auto& one) { return one.first != node; });
      if (step.suspect == nullptr || repair == repairs.end()) continue;
      add(step.sent, time,
          {{"repair", step.node + " was stopped while volume " + bare_name(repair->second) +
                          " was still being repaired"},
           kRisk,
           "repair"});
    }
  }

  // A VM that the program has created is its own business.
  void check_empty(const OwnStop& step, std::int64_t time, const std::vector<std::string>& roles) {
    std::vector<std::string> vms;
    for (const std::string& role : roles) {
      if (role.starts_with("vm/") && history_.run.start.roles.contains(role))
        vms.push_back(bare_name(role));
    }
    if (vms.empty()) return;
    const std::string verb = step.suspect == nullptr ? "patched" : "stopped";
    add(step.sent, time,
        {{verb + " with VMs", step.node + " was " + verb +
                                  (vms.size() == 1 ? " while VM " : " while the VMs ") +
                                  incident::first_few(vms) + " ran on it"},
         step.suspect == nullptr ? kIntended : kRisk,
         verb});
  }

  const RunHistory& history_;
  const incident::History& cluster_;
  std::multimap<std::string, std::pair<std::int64_t, std::int64_t>> outages_;
  std::vector<Disruption> found_;
};

}  // namespace

std::vector<Disruption> disruptions_in(const RunHistory& history) {
  return DisruptionSearch(history).run();
}

Overlap largest_overlap(const RunHistory& history) {
  struct Turn {
    std::string node;
    bool is_pause;
    bool begins;
  };
  std::multimap<std::int64_t, Turn> turns;
  for (const incident::Record* event : history.events) {
    const bool begins = is(*event, "node-paused");
    const std::int64_t time = history.time_of(*event);
    if (time > history.run.began_ns &&
        (begins || is(*event, "node-resumed") || is(*event, "node-evicted")))
      turns.emplace(time, Turn{bare_name(event->object()), true, begins});
  }
  for (const OwnStop& stop : history.stops) {
    turns.emplace(stop.suspect->start, Turn{stop.node, false, true});
    turns.emplace(stop.suspect->end, Turn{stop.node, false, false});
  }
  std::set<std::string> paused;
  std::set<std::string> stopped;
  Overlap largest;
  for (const auto& [time, turn] : turns) {
    std::set<std::string>& nodes = turn.is_pause ? paused : stopped;
    nodes.erase(turn.node);
    if (!turn.begins) continue;
    nodes.insert(turn.node);
    std::vector<std::string> away;
    std::ranges::set_union(paused, stopped, std::back_inserter(away));
    if (away.size() > largest.nodes.size())
      largest = {away, away.size() == paused.size(), history.last_sent(about(turn.node), time)};
  }
  return largest;
}

}  // namespace failsim::cli::sweep::checks
