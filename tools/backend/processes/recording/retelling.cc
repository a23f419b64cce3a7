#include "tools/backend/processes/recording/retelling.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <utility>

#include "cluster/base/incarnation.h"

namespace failsim::cli {
namespace {

constexpr Time kNothing = std::numeric_limits<Time>::max();

}  // namespace

Retelling::Retelling(const RecordedCluster& cluster, std::vector<SeenFact> seen,
                     history::Sink* sink)
    : cluster_(cluster),
      seen_(std::move(seen)),
      checker_([this] { return now_; }, sink),
      guests_(checker_),
      faults_(checker_, [&cluster] {
        std::vector<NodeId> nodes;
        for (NodeId node = 1; node <= cluster.description.nodes; ++node) {
          nodes.push_back(node);
        }
        for (const Recording& recording : cluster.recordings) {
          if (recording.config().self > nodes.back()) nodes.push_back(recording.config().self);
        }
        return nodes;
      }()) {
  std::vector<const Recording*> by_start;
  for (const Recording& recording : cluster_.recordings) by_start.push_back(&recording);
  std::ranges::stable_sort(by_start, {}, &Recording::started_at);
  for (const Recording* recording : by_start) {
    const handover::Process process{recording->config().self, recording->config().incarnation};
    processes_.emplace_back(*recording, cluster_.began_at, !cluster_.crash_of(process).empty(),
                            writes_);
  }
  for (const Observed& observed : cluster_.observed) {
    if (observed.what.kind() == pb::Observation::kFaultBegan) {
      faults_.expect(observed.by, observed.what.open().fault_began());
    }
    if (observed.what.kind() == pb::Observation::kGuestStops) {
      last_quanta_.push_back({observed.what.open().guest_stops().last_quantum_ns(), &observed});
    }
  }
  std::ranges::stable_sort(last_quanta_, {}, &LastQuantum::at);
  form();
}

void Retelling::form() {
  history::ClusterFormed formed;
  if (cluster_.recordings.empty()) {
    formed.memory.assign(cluster_.description.nodes, cluster_.description.node_memory_bytes);
    for (NodeId node = 1; node <= formed.memory.size(); ++node) formed.nodes.push_back(node);
  } else {
    const pb::Bootstrap bootstrap = cluster_.recordings[0].config().bootstrap;
    for (const pb::Bootstrap::Node& node : bootstrap.nodes()) {
      if (node.is_vacant()) continue;
      formed.nodes.push_back(node.id());
      formed.memory.push_back(node.memory_bytes());
    }
  }
  formed.names = cluster_.description.names.own_nodes();
  checker_.tell(formed);
  if (cluster_.imported)
    checker_.begins_with(cluster_.recordings[0].config().self, *cluster_.imported);
}

void Retelling::tell_until(Time until) {
  while (!is_over_ && tell_next(std::min(until, cluster_.known_until))) {
  }
  for (; next_seen_ < seen_.size() && seen_[next_seen_].at <= until;) {
    now_ = std::max(now_, on_run_clock(seen_[next_seen_].at));
    tell_seen();
  }
}

void Retelling::tell_seen() {
  const history::Fact& fact = seen_[next_seen_++].fact;
  const auto* told = std::get_if<history::Told>(&fact);
  told == nullptr ? checker_.tell(fact) : checker_.told(told->statement);
}

// The earliest of what is left, whoever tells it.
bool Retelling::tell_next(Time until) {
  Time earliest = kNothing;
  std::function<void()> tell_it;
  const auto offer = [&](Time at, auto action) {
    if (at >= earliest) return;
    earliest = at;
    tell_it = action;
  };
  if (next_observed_ < cluster_.observed.size()) {
    offer(cluster_.observed[next_observed_].at,
          [this] { tell(cluster_.observed[next_observed_++]); });
  }
  if (next_quantum_ < last_quanta_.size()) {
    offer(last_quanta_[next_quantum_].at, [this] {
      const Observed& stopped = *last_quanta_[next_quantum_++].stopped;
      guests_.ran_last(stopped.by, stopped.what.open().guest_stops().vm(), now_);
    });
  }
  if (next_start_ < processes_.size()) {
    offer(processes_[next_start_].started_at(), [this] { start(processes_[next_start_++]); });
  }
  for (RecordedProcess& process : processes_) {
    if (!process.is_running() || !process.next_at()) continue;
    offer(*process.next_at(), [this, &process] { step(process); });
  }
  if (next_seen_ < seen_.size()) {
    offer(seen_[next_seen_].at, [this] { tell_seen(); });
  }
  if (earliest == kNothing || earliest > until) return false;
  now_ = std::max(now_, on_run_clock(earliest));
  tell_it();
  return true;
}

void Retelling::tell(const Observed& observed) {
  const pb::Observation what = observed.what.open();
  if (what.has_volume_wrote()) {
    guests_.volume_wrote(what.volume_wrote());
  } else if (what.has_process_ended()) {
    process_ended(what.process_ended());
  } else if (what.has_fault_began()) {
    faults_.began(observed.by, what.fault_began());
    if (what.fault_began().order().starts_with("link-corrupt ")) mail_.damage_begins();
  } else if (what.has_fault_ended()) {
    faults_.ended(observed.by, what.fault_ended().id());
  } else {
    guests_.happened(observed.by, what);
    if (what.has_service_stopped()) end_service_if_stopped(observed.by.node);
  }
}

// ---- processes ----------------------------------------------------------------------------------

void Retelling::start(RecordedProcess& process) {
  const auto [node, incarnation] = process.process();
  // Nobody has seen it end, and a node has one process at a time: the lock of its store says so.
  if (const auto former = computers_.find(node); former != computers_.end()) {
    if (former->second->boot() != process.boot()) {
      end_computer(node);
    } else if (former->second->is_running()) {
      end_service(*former->second, true);
    }
  }
  if (process.boot() != incarnation) guests_.service_restarted(process.process(), process.boot());
  if (computers_.insert_or_assign(node, &process).second) faults_.process_starts(node);
  process.start(checker_, mail_);
  end_service_if_stopped(node);
}

void Retelling::step(RecordedProcess& process) {
  const std::optional<std::string> diverged = process.step(checker_, guests_, mail_);
  if (!diverged) return end_service_if_stopped(process.process().node);
  checker_.expect("replay", false, *diverged);
  is_over_ = true;
}

void Retelling::end_service(RecordedProcess& process, bool computer_is_on) {
  if (before_end_) before_end_();
  process.end(checker_, computer_is_on);
}

// A service that leaves in order takes some more steps after its guests have ended.
void Retelling::end_service_if_stopped(NodeId node) {
  const auto found = computers_.find(node);
  if (found == computers_.end()) return;
  RecordedProcess& process = *found->second;
  if (process.is_running() && !process.next_at() && guests_.has_service_stopped(process.process())) {
    end_service(process, true);
  }
}

void Retelling::end_computer(NodeId node) {
  RecordedProcess& last = *computers_.extract(node).mapped();
  if (last.is_running()) {
    end_service(last, false);
  } else {
    checker_.process_ended(node, last.process().incarnation);
  }
  guests_.ended(last.process());
  faults_.process_ended({node, last.boot()});
}

void Retelling::process_ended(const pb::Observation::ProcessEnded& ended) {
  const auto found = computers_.find(ended.node());
  if (found == computers_.end()) return;
  handover::Process crashed = found->second->process();
  if (instance_of(crashed.incarnation) != ended.instance()) crashed.incarnation = found->second->boot();
  if (instance_of(crashed.incarnation) != ended.instance()) return;
  const std::string crash = cluster_.crash_of(crashed);
  end_computer(ended.node());
  if (crash.empty()) return;
  checker_.expect("crash", false,
                  "the process of " + node_name(crashed.node) + " ended by itself: " + crash);
}

// ---- at rest ------------------------------------------------------------------------------------

void Retelling::tell_rest() {
  if (is_over_) return;
  const Member* newest = nullptr;
  for (const RecordedProcess& process : processes_) {
    if (!process.is_running() || process.member().is_failed()) continue;
    const Member& member = process.member();
    if (is_witness(member.self())) continue;
    checker_.compare_state(member);
    const bool is_newer =
        newest == nullptr || member.log().commit_index() > newest->log().commit_index();
    if (is_newer) newest = &member;
  }
  if (newest == nullptr) return;
  for (const RecordedProcess& process : processes_) {
    if (!process.is_running()) continue;
    checker_.check_leaks(guests_.holdings(process.process()), newest->state());
  }
  checker_.check_handover_traces(newest->state());
}

}  // namespace failsim::cli
