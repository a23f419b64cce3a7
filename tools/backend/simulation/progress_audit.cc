#include "tools/backend/simulation/progress_audit.h"

#include <algorithm>

#include "cluster/diagnosis/diagnosis.h"
#include "cluster/event/event_record.h"
#include "cluster/state/vm_row.h"
#include "cluster/state/vm_transition.h"
#include "tools/backend/simulation/guest_runner.h"
#include "tools/backend/simulation/world.h"

namespace failsim::sim {
namespace {

constexpr Duration kGapTolerance = 100 * kMillisecond;
constexpr Duration kShortestGap = 20 * kMillisecond;
constexpr Duration kTimeToReport = 3 * kSecond;

template <typename Spans>
Duration covered_by(const Spans& spans, Time from, Time to) {
  Duration sum = 0;
  for (const auto& span : spans) {
    const Time end = std::min(span.to, to);
    sum += std::max<Duration>(0, end - std::max(span.from, from));
    from = std::max(from, end);
  }
  return sum;
}

std::string span_in_ms(Time from, Time to) {
  return "from " + std::to_string(from / kMillisecond) + " to " +
         std::to_string(to / kMillisecond) + " ms";
}

Duration wait_threshold_in(const ClusterState& state) {
  return Duration{state.cluster_dword("GuestWaitThreshold")} * kMillisecond;
}

}  // namespace

void ProgressAudit::wrote(const std::string& guest, Time at, Duration interval) {
  if (!is_active_) return;
  Writer& writer = writers_[guest];
  if (!writer.is_idle && at - kShortestGap > writer.due) {
    writer.gaps.push_back({{writer.due, at},
                           std::max(writer.interval, interval),
                           last_wait_ >= writer.due - kSecond});
  }
  writer.is_idle = false;
  writer.interval = interval;
  writer.due = at + interval;
}

void ProgressAudit::became_idle(const std::string& guest, Duration interval) {
  wrote(guest, world_.now(), interval);
  writers_[guest].is_idle = true;
}

void ProgressAudit::postponed(const std::string& guest, Duration interval) {
  Writer& writer = writers_[guest];
  if (world_.now() - kShortestGap <= writer.due) writer.due = world_.now() + interval;
  writer.interval += interval;
}

void ProgressAudit::ordered(const std::string& guest, bool is_meant_to_run) {
  if (!is_active_) return;
  Time& obeyed_at = writers_[guest].obeyed_at;
  obeyed_at = is_meant_to_run ? kNever : std::min(obeyed_at, world_.now());
}

void ProgressAudit::note_wait() {
  last_wait_ = world_.now();
}

void ProgressAudit::memory_damaged(const std::string& guest, std::uint64_t boot_id) {
  writers_[guest].damaged_boot = boot_id;
  writers_[guest].damaged_at = world_.now();
}

Time ProgressAudit::simulated(std::int64_t time) const {
  const Time plain = time - (world_.wall_time() - world_.now());
  Duration passed = 0;
  for (const Advance& advance : advances_) {
    if (plain < advance.at + advance.passed) return std::min(plain - passed, advance.at);
    passed = advance.passed;
  }
  return plain - passed;
}

// The state may have applied more entries than the one with this event.
void ProgressAudit::follow_advances(const ClusterState& state, std::uint64_t number) {
  const auto passed = [this] { return advances_.empty() ? 0 : advances_.back().passed; };
  const std::int64_t origin = world_.wall_time() - world_.now();
  const Duration total = state.cluster().passed_ns();
  for (auto row = state.events().find(number); row != state.events().end() && passed() < total;
       ++row) {
    const pb::EventRecord& event = *row->second;
    if (!is_event(event.kind(), "time-advanced")) continue;
    const Duration sum =
        passed() + static_cast<Duration>(event_field(event, "by_ms").number()) * kMillisecond;
    advances_.push_back({event.wall_time_ns() - sum - origin, sum});
  }
  if (passed() != total) advances_.push_back({state.cluster().wall_ns() - origin, total});
}

void ProgressAudit::event_applied(const ClusterState& state, std::uint64_t number) {
  const std::pair position(state.cluster().recovery_epoch(), number);
  if (!is_active_ || position <= last_event_ || !state.events().contains(number)) return;
  // A forced quorum discards entries, and the outages in them.
  if (position.first != std::exchange(last_event_, position).first) {
    for (auto& [guest, writer] : writers_) writer.stops = {Span()};
  }
  const pb::EventRecord& event = *state.events().at(number);
  follow_advances(state, number);
  const std::string& object = event.object();
  const bool is_of_group = object.starts_with("vm/") || object.starts_with("group/");
  const pb::Vm* vm = is_of_group ? state.vm(object.substr(object.find('/') + 1)) : nullptr;
  if (vm != nullptr) follow_intent(state, event, *vm);
}

void ProgressAudit::follow_intent(const ClusterState& state, const pb::EventRecord& event,
                                  const pb::Vm& vm) {
  Writer& writer = writers_[guest_name_of(vm)];
  if (is_event(event.kind(), "vm-created")) writer = {};
  const Time time = simulated(event.wall_time_ns());
  const bool is_stopped = writer.stops.back().to == kNever;
  const bool is_change = is_event(event.kind(), "vm-state");
  if (vm.has_operation() || is_change) {
    writer.boot_time = std::max(
        writer.boot_time, course_of(state, vm, Work::kBoot).takes + shutdown_time_of(state, vm));
  }
  if (is_starting(vm)) writer.boots.insert(vm.boot_id());
  if (is_change &&
      event_field(event, "to").named().value() == static_cast<int>(VmState::kRunning)) {
    if (is_stopped) writer.stops.back().to = time + quantum_;
    return;
  }
  const bool is_waiting = vm.waits_for_room() || vm.left_failed();
  const bool is_at_rest = !vm.has_operation() && state_of(vm) != VmState::kRunning && !is_waiting;
  // A guest that is lost or out of reach cannot obey, so the request counts only when it is done.
  const GuestRunner* runner = world_.has_quorum(vm.owner())
                                  ? world_.process(vm.owner())->host().runner(guest_name_of(vm))
                                  : nullptr;
  const bool listens = writer.is_idle || time - kGapTolerance <= writer.due ||
                       (runner != nullptr && runner->guest() != nullptr);
  const bool obeys = is_change && listens &&
                     (!event.context().request_id().empty() || (!is_waiting && !is_starting(vm)));
  // The state may be past an operator's stop already, but the next start shows that there was one.
  const bool is_started =
      is_change && !event.context().request_id().empty() &&
      event_field(event, "to").named().value() == static_cast<int>(VmState::kTurningOn);
  if (!is_stopped && (is_at_rest || obeys || is_started))
    writer.stops.push_back({std::min(is_started ? writer.changed_at : time, writer.obeyed_at)});
  if (is_change) writer.changed_at = time;
}

bool ProgressAudit::can_report(NodeId node, NodeId leader) const {
  if (!world_.has_quorum(node)) return false;
  if (node == leader) return true;
  return world_.member(node).log().commit_index() == world_.member(leader).log().commit_index() &&
         world_.network().healthy_delay(node, leader, Traffic::kControl) &&
         world_.network().healthy_delay(leader, node, Traffic::kControl);
}

void ProgressAudit::sample() {
  if (writers_.empty() || !is_active_) return;
  const Time now = world_.now();
  if (!std::ranges::all_of(world_.nodes(),
                           [this](NodeId node) { return world_.volume().is_healthy_for(node); })) {
    note_wait();
  }
  const NodeId leader = world_.leader(World::Leads::kReady);
  const raft::Raft* log = leader == kNoNode ? nullptr : &world_.member(leader).log();
  const bool commits =
      log != nullptr && log->commit_index() == log->last_index() && world_.has_quorum(leader);
  const Term term = commits ? log->term() : 0;
  if (std::exchange(term_, term) != term || !commits) leads_since_ = now;
  if (now - leads_since_ < kTimeToReport) return;
  const ClusterState& state = world_.member(leader).state();
  for (auto& [guest, writer] : writers_) {
    const bool is_late = !writer.is_idle && now - kShortestGap > writer.due;
    const bool is_well = !is_late && writer.gaps.empty() && writer.damaged_boot == 0;
    if (is_well && now - writer.compared_at < 10 * kTimeToReport) continue;
    const pb::Vm* vm = state.vm_of_guest(guest);
    if (vm == nullptr || vm->only_group()) {
      writer = {};
      continue;
    }
    const std::int64_t last_end = vm->outages().empty() ? 1 : vm->outages().rbegin()->end_ns();
    if (is_well && last_end != 0 && simulated(last_end) <= writer.compared_at) {
      writer.compared_at = now;
      continue;
    }
    check_problems(leader, *vm, writer);
    const bool is_calm = !is_late && state_of(*vm) == VmState::kRunning && !vm_busy(*vm) &&
                         can_report(vm->owner(), leader);
    if (!is_calm || writer.calm_since < leads_since_) writer.calm_since = kNever;
    if (is_calm) writer.calm_since = std::min(writer.calm_since, now);
    const Time since = std::max(writer.calm_since, writer.gaps.empty() ? 0 : writer.gaps.back().to);
    if (now - kTimeToReport - state.heartbeat_interval() >= since) compare(state, *vm, writer);
  }
}

void ProgressAudit::compare(const ClusterState& state, const pb::Vm& vm, Writer& writer) {
  for (const Gap& gap : writer.gaps) check_gap(vm, writer, gap, wait_threshold_in(state));
  for (const pb::Outage& outage : vm.outages()) check_outage(vm, writer, outage);
  writer.gaps.clear();
  writer.boot_time = 0;
  writer.boots.clear();
  writer.stops.erase(writer.stops.begin(), writer.stops.end() - 1);
  writer.compared_at = world_.now();
  writer.calm_since = kNever;
}

void ProgressAudit::check_gap(const pb::Vm& vm, const Writer& writer, const Gap& gap,
                              Duration threshold) {
  if (gap.to - gap.from - covered_by(writer.stops, gap.from, gap.to) <= threshold) return;
  std::vector<Span> explained(writer.stops.begin(), writer.stops.end());
  Duration kept = 0;
  Duration pieces = 0;
  for (const pb::Outage& outage : vm.outages()) {
    explained.push_back(
        {simulated(outage.start_ns()), outage.end_ns() == 0 ? kNever : simulated(outage.end_ns())});
    if (explained.back().from < gap.to && explained.back().to > gap.from) ++pieces;
    if (outage.end_ns() != 0) kept += outage.end_ns() - outage.start_ns();
  }
  // The VM has discarded older outages, and keeps only their sum.
  if (vm.downtime_ns() > kept && !vm.outages().empty())
    explained.push_back({0, simulated(vm.outages(0).start_ns())});
  std::ranges::sort(explained, {}, &Span::from);
  const Duration missed = gap.to - gap.from - covered_by(explained, gap.from, gap.to);
  const bool is_reported =
      missed <= std::max<Duration>(pieces, 1) * (gap.interval + kGapTolerance) +
                    (gap.may_hide_waits ? 2 * threshold : 0);
  world_.checker().expect("S42", is_reported,
                          is_reported
                              ? ""
                              : "VM " + vm.name() + " completed no write " +
                                    span_in_ms(gap.from, gap.to) + ", and no outage covers " +
                                    std::to_string(missed / kMillisecond) + " ms of that");
}

void ProgressAudit::check_outage(const pb::Vm& vm, const Writer& writer, const pb::Outage& outage) {
  const Time from = std::max(simulated(outage.start_ns()), writer.compared_at);
  const Time to = outage.end_ns() == 0 ? world_.now() : simulated(outage.end_ns());
  if (outage.is_estimate() || to <= from) return;
  Duration invented = to - from;
  for (const Gap& gap : writer.gaps) {
    invented -=
        std::max<Duration>(0, std::min(gap.to, to) - std::max(gap.from - gap.interval, from));
  }
  const Duration boot = outage.resumed_in_place()
                            ? 0
                            : writer.boot_time * std::max<Duration>(std::ssize(writer.boots), 1);
  const bool is_true = invented <= writer.interval + kGapTolerance + boot;
  world_.checker().expect("S42", is_true,
                          is_true ? ""
                                  : "VM " + vm.name() + " has an outage " + span_in_ms(from, to) +
                                        ", but its writes completed for " +
                                        std::to_string(invented / kMillisecond) + " ms of that");
}

void ProgressAudit::check_problems(NodeId leader, const pb::Vm& vm, Writer& writer) {
  const Member& member = world_.member(leader);
  const ClusterState& state = member.state();
  if (writer.damaged_boot != vm.boot_id()) writer.damaged_boot = 0;
  const Time stalled = writer.is_idle ? kNever : writer.due;
  const Time since = std::min(stalled, writer.damaged_boot != 0 ? writer.damaged_at : kNever);
  const Duration grace = wait_threshold_in(state) + state.detection_time() + kTimeToReport +
                         quantum_ +
                         Duration{state.cluster_dword("ClusSvcRegroupPruningTimeout")} * kSecond;
  const Time now = world_.now();
  // A guest that has only just resumed has not had its turn to write.
  Time resumed = 0;
  for (const pb::Outage& outage : vm.outages()) {
    if (outage.end_ns() != 0) resumed = simulated(outage.end_ns());
  }
  if (now < writer.next_diagnosis || now < resumed + quantum_ + kSecond ||
      now - grace < std::max({since, writer.stops.back().to, leads_since_})) {
    return;
  }
  // A node that is Up can keep its news to itself for as long as its messages are delayed.
  const NodeId owner = vm.owner();
  if (world_.has_quorum(owner) && !can_report(owner, leader)) writer.next_diagnosis = now + grace;
  if (now < writer.next_diagnosis) return;
  writer.next_diagnosis = now + (now - since) / 2;
  const diagnosis::NodeView view{leader, member.quorum(world_.process(leader)->local_now()), true,
                                 true};
  const bool has_problem = std::ranges::any_of(
      diagnosis::diagnose(state, {.clock_ns = world_.wall_time(), .view = &view}),
      [](const diagnosis::Problem& problem) {
        return reason_of(problem.reason).severity != diagnosis::Severity::kInfo;
      });
  world_.checker().expect(
      "S43", has_problem,
      has_problem ? ""
                  : "no problem is listed, but VM " + vm.name() +
                        (since == stalled ? " has completed no write" : " has had wrong memory") +
                        " since " + std::to_string(since / kMillisecond) + " ms");
}

}  // namespace failsim::sim
