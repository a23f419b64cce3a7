#include "tools/analysis/whatif/rolling/night.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "cluster/diagnosis/diagnosis.h"
#include "cluster/planner/explainer.h"
#include "cluster/state/drain_status.h"
#include "cluster/state/storage_spaces.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/volumes.h"
#include "tools/analysis/whatif/outcomes.h"
#include "tools/analysis/whatif/phrases.h"
#include "tools/analysis/whatif/rolling/exposure_watch.h"
#include "tools/analysis/whatif/rolling/group_watch.h"
#include "tools/check/wording.h"

namespace failsim::whatif {
namespace {

// A phase is given up if no VM and no repair has made progress for this long.
constexpr Duration kLongestStall = kHour;
// These limits end a phase in which a failing resource keeps its group moving.
constexpr Duration kLongestPhase = 365 * (24 * kHour);
constexpr std::size_t kMomentsPerGroup = 100;

// The night begins when the repairs that are under way have ended.
DryRun after_repairs(DryRun run) {
  run.settle();
  run.forget_past();
  return run;
}

class NightPlayer {
 public:
  NightPlayer(const Forecast& cluster, const std::vector<CaseKind>& kinds)
      : cluster_(cluster),
        run_(after_repairs(cluster.dry_run())),
        groups_(run_, cluster.names()),
        exposures_(run_, cluster.names(), kinds) {}

  Night play(Duration reboot_time);

 private:
  using Failure = std::optional<NightFailure>;

  const ClusterState& state() const { return run_.state(); }
  Duration elapsed() const { return run_.now() - began_at_; }
  NodePatch& patch() { return night_.patches.back(); }

  Failure drain(NodeId node);
  Failure check_quorum_without(NodeId node);
  Failure reboot(NodeId node, Duration time);
  Failure check_volumes();
  Failure resume(NodeId node);
  Failure check_groups() const;
  std::vector<GroupOutcome> explained(const std::vector<std::string>& names,
                                      GroupOutcome::Kind kind) const;

  // Advances to the next moment at which something happens, but by `at_most`.
  void step(Duration at_most, bool must_try);
  // Returns at the last moment of progress if `is_done` never holds.
  void wait_until(const std::function<bool()>& is_done);
  bool is_anything_due(Duration within) const;

  const Forecast& cluster_;
  DryRun run_;
  const Time began_at_ = run_.now();
  Index observed_ = run_.applied();
  GroupWatch groups_;
  ExposureWatch exposures_;
  Night night_;
};

Night NightPlayer::play(Duration reboot_time) {
  night_.summary = summary_of({state(), cluster_.names(), {}});
  night_.nodes = state().nodes().size();
  run_.include_balancer(true);
  for (const NodeId node : nodes_to_patch(cluster_)) {
    night_.patches.push_back({cluster_.names().nodes.at(node), elapsed()});
    Failure& failure = night_.failure;
    failure = drain(node);
    if (!failure) failure = check_quorum_without(node);
    if (!failure) failure = reboot(node, reboot_time);
    if (!failure) failure = resume(node);
    patch().end = elapsed();
    if (failure) break;
  }
  if (!night_.failure) night_.failure = check_groups();
  night_.total = elapsed();
  night_.live_migrations = groups_.live_migrations();
  night_.interruptions = groups_.interruptions();
  std::ranges::stable_sort(night_.interruptions, {}, &Interruption::start);
  night_.displaced = groups_.displaced();
  night_.exposures = exposures_.exposures();
  for (const diagnosis::Problem& problem : diagnosis::diagnose(state())) {
    if (problem.reason == diagnosis::ReasonId::kGroupSharesNode)
      night_.crowded.push_back(problem.name + " is not kept apart at the end. " + problem.cause);
  }
  night_.end_state = state();
  return std::move(night_);
}

NightPlayer::Failure NightPlayer::drain(NodeId node) {
  patch().groups = static_cast<std::size_t>(std::ranges::count_if(
      state().groups_on(node), [this](const pb::Vm* one) { return runs(state(), *one); }));
  const std::string fails = patch().node + " cannot be drained";
  if (const std::optional<Error> refused = run_.ask(drain_request(node))) {
    return {{"drain", fails + ". " + with_own_names(refused->message, cluster_.names())}};
  }
  wait_until([&] { return !is_draining(*state().node(node)); });
  patch().phases.push_back({NightPhase::Kind::kDrain, patch().start, elapsed()});
  if (drain_status(*state().node(node)) == DrainStatus::kCompleted) return std::nullopt;
  std::vector<std::string> left;
  for (const pb::Vm* group : state().groups_on(node)) {
    if (keeps_node_in_use(state(), *group)) left.push_back(group->name());
  }
  return {{"drain",
           fails + ", because " + history::counted(left.size(), "group") + " cannot leave it.",
           explained(left, GroupOutcome::Kind::kStuck)}};
}

NightPlayer::Failure NightPlayer::check_quorum_without(NodeId node) {
  const Outcome outcome =
      Forecast(run_, cluster_.names()).outcome_of({CaseKind::kNode, {patch().node}, {node}});
  if (outcome.has_quorum) return std::nullopt;
  return {{"quorum", "the reboot of " + patch().node + " leaves " +
                         std::to_string(outcome.votes_left) + " of " +
                         history::counted(outcome.votes, "vote") +
                         ", so the cluster loses quorum and stops."}};
}

NightPlayer::Failure NightPlayer::reboot(NodeId node, Duration time) {
  const Duration start = elapsed();
  if (std::ranges::any_of(state().groups_on(node), &pb::Vm::is_unclustered)) {
    pb::Request request;
    request.mutable_stop_unclustered_vms()->set_node(node);
    if (!run_.ask(request)) wait_until([&] { return state().node(node)->vm_stop_task() == 0; });
  }
  run_.stop(node);
  const Time returns_at = run_.now() + time;
  Failure failure;
  do {
    step(returns_at - run_.now(), true);
    failure = check_volumes();
  } while (!failure && run_.now() < returns_at);
  patch().phases.push_back({NightPhase::Kind::kReboot, start, elapsed()});
  return failure;
}

NightPlayer::Failure NightPlayer::check_volumes() {
  for (const auto& [name, volume] : state().volumes()) {
    if (volume->state() != pb::VOLUME_UNAVAILABLE || !is_usable(cluster_.state(), name)) continue;
    std::string sentence =
        "the reboot of " + patch().node + " takes volume " + name + " offline, because ";
    sentence += lacks_copies(state(), *volume)
                    ? "too few copies are left: " +
                          with_own_names(missing_copies(state(), *volume), cluster_.names())
                    : "no other node can reach it";
    return {{"volume", sentence + "."}};
  }
  return std::nullopt;
}

NightPlayer::Failure NightPlayer::resume(NodeId node) {
  const Duration start = elapsed();
  run_.join(node);
  pb::Request request;
  request.mutable_resume_node()->set_node(node);
  request.mutable_resume_node()->set_failback(pb::FAILBACK_IMMEDIATE);
  if (const std::optional<Error> refused = run_.ask(request)) {
    return {{"drain", with_own_names(refused->message, cluster_.names())}};
  }
  std::optional<Duration> repaired;
  std::optional<Duration> failed_back;
  wait_until([&] {
    if (!repaired && !repairs_end_at(state())) repaired = elapsed();
    if (!failed_back && groups_.is_at_rest()) failed_back = elapsed();
    return repaired && failed_back;
  });
  patch().phases.push_back({NightPhase::Kind::kFailback, start, failed_back.value_or(elapsed())});
  if (has_pool(state()))
    patch().phases.push_back({NightPhase::Kind::kRepair, start, repaired.value_or(elapsed())});
  if (repaired) return std::nullopt;
  return {{"repair", "the repair after the reboot of " + patch().node + " does not finish."}};
}

NightPlayer::Failure NightPlayer::check_groups() const {
  const std::vector<std::string> stopped = groups_.stopped();
  if (stopped.empty()) return std::nullopt;
  return {{"group", "the night leaves " + history::counted(stopped.size(), "group") + " stopped.",
           explained(stopped, GroupOutcome::Kind::kDown)}};
}

std::vector<GroupOutcome> NightPlayer::explained(const std::vector<std::string>& names,
                                                 GroupOutcome::Kind kind) const {
  planner::Explainer explainer(state(), {run_.now() + state().cluster().passed_ns(), run_.now()});
  std::vector<GroupOutcome> all;
  for (const std::string& name : names) {
    const pb::Vm& group = *state().group(name);
    GroupOutcome& one = all.emplace_back(
        GroupOutcome{kind, name, group.owner(), group.owner(), 0, "AutomaticStartAction",
                     "it is not clustered, and does not start with its node"});
    if (group.is_unclustered() && !group.waits_for_room()) continue;
    explain_outcome(state(), explainer, cluster_.names(), one);
  }
  return all;
}

void NightPlayer::step(Duration at_most, bool must_try) {
  const std::optional<Duration> repairs_end = repairs_end_at(state());
  run_.run_until([this] { return run_.applied() != observed_; }, at_most);
  observed_ = run_.applied();
  groups_.observe(run_);
  run_.forget_past();
  exposures_.observe(run_, night_.patches.size() - 1,
                     must_try || repairs_end != repairs_end_at(state()));
}

void NightPlayer::wait_until(const std::function<bool()>& is_done) {
  step(0, true);
  const Time deadline = run_.now() + kLongestPhase;
  Time busy_at = run_.now();
  std::size_t moments = kMomentsPerGroup * (10 + state().vms().size() + state().resources().size());
  while (!is_done() && --moments != 0) {
    const bool is_busy = groups_.is_busy() || repairs_end_at(state());
    const Duration left = (is_busy ? deadline : busy_at + kLongestStall) - run_.now();
    const bool has_timer = !state().jobs_in_flight().empty() || repairs_end_at(state());
    if (left <= 0 || (!has_timer && !is_anything_due(left))) break;
    step(left, false);
    if (is_busy) busy_at = run_.now();
  }
  exposures_.observe(run_, night_.patches.size() - 1, true);
}

// A copy looks ahead, so that a wait for nothing does not lengthen the night.
bool NightPlayer::is_anything_due(Duration within) const {
  DryRun ahead = run_;
  ahead.include_balancer(false);
  return ahead.run_until([&ahead] { return !ahead.traces().empty(); }, within);
}

}  // namespace

std::vector<NodeId> nodes_to_patch(const Forecast& cluster) {
  std::vector<NodeId> nodes;
  for (const Case& one : cases_of(cluster.state(), cluster.names(), CaseKind::kNode)) {
    if (!cluster.state().node(one.nodes.front())->paused()) nodes.push_back(one.nodes.front());
  }
  return nodes;
}

Night play_night(const Forecast& cluster, Duration reboot_time,
                 const std::vector<CaseKind>& kinds) {
  return NightPlayer(cluster, kinds).play(reboot_time);
}

}  // namespace failsim::whatif
