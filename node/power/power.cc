#include "node/power/power.h"

#include <algorithm>

#include "cluster/state/node_state.h"

namespace failsim::node {
namespace {

using fault::Effect;

constexpr Duration kMachinePoll = 10 * kMillisecond;
constexpr Duration kQuorumPoll = 500 * kMillisecond;

}  // namespace

bool Power::Computer::is_stuck() const {
  return (step == Step::kEndProcess && has(Effect::kHangShutdown)) ||
         (step == Step::kAnswerPing && has(Effect::kHangBoot)) ||
         (step == Step::kStartService && has(Effect::kBlockService));
}

bool Power::is_outdated(NodeId node, const Computer& computer) const {
  const std::optional<std::uint32_t> boot = machines_.boot_of(node);
  const bool expects_no_process = computer.step == Step::kGoOff || computer.is_booting();
  return boot != computer.boot && (boot || !expects_no_process);
}

Power::Computer& Power::current(NodeId node) {
  Computer& computer = computers_[node];
  if (is_outdated(node, computer)) {
    computer.step = Step::kNone;
    computer.scheduled_at = kNever;
    computer.boot = machines_.boot_of(node);
  }
  return computer;
}

ComputerStatus Power::status(NodeId node) const {
  ComputerStatus status;
  if (machines_.boot_of(node)) {
    status = {
        .state = ComputerState::kOn, .service = machines_.service_of(node), .answers_ping = true};
  }
  const auto found = computers_.find(node);
  if (found == computers_.end() || is_outdated(node, found->second)) return status;
  const Computer& computer = found->second;
  if (computer.is_booting() ||
      (computer.step == Step::kGoOff && !status.is_on() && computer.shutdown.restarts)) {
    status = {.state = ComputerState::kBooting,
              .answers_ping = computer.step == Step::kStartProcess};
  } else if (computer.is_shutting_down() && status.is_on()) {
    status.state = ComputerState::kShuttingDown;
  }
  status.is_shutdown_scheduled = computer.scheduled_at != kNever;
  status.is_changing = computer.step != Step::kNone && status.state != ComputerState::kOff;
  status.is_shutdown_postponed =
      computer.is_postponed && (status.is_shutdown_scheduled || computer.step == Step::kPrepare);
  status.is_stuck = (computer.is_stuck() && machines_.now() >= computer.due) ||
                    (computer.is_postponed && computer.step == Step::kPrepare);
  return status;
}

bool Power::boots_at_once(NodeId node) const {
  const auto has = [&](Effect effect) {
    return computers_.contains(node) && computers_.at(node).has(effect);
  };
  return machines_.reboot_time() == 0 && !status(node).is_changing && !has(Effect::kBootSlowly) &&
         !has(Effect::kHangBoot) && !has(Effect::kBlockService);
}

// ---- Commands -----------------------------------------------------------------------------------

std::optional<Error> Power::refusal_unless_on(NodeId node) const {
  const std::string name = machines_.name_of(node);
  switch (status(node).state) {
    case ComputerState::kOff:
      return Error{Code::kNodeDown, name + " is not running.",
                   "Start it with: failsim node start " + name};
    case ComputerState::kBooting:
      return Error{Code::kNodeDown, name + " is still booting.",
                   "Wait for it with: failsim node start " + name};
    case ComputerState::kShuttingDown:
      return Error{Code::kShutdownInProgress, "A system shutdown is in progress on " + name + ".",
                   "To cut its power, run: failsim node kill " + name};
    default:
      return std::nullopt;
  }
}

std::optional<Error> Power::shut_down(NodeId node, const Shutdown& shutdown) {
  if (auto refusal = refusal_unless_on(node)) return refusal;
  Computer& computer = current(node);
  if (computer.scheduled_at != kNever && shutdown.delay) {
    const std::string name = machines_.name_of(node);
    return Error{Code::kShutdownIsScheduled,
                 "A shutdown of " + name + " has already been scheduled.",
                 "Cancel it with: failsim node cancel-shutdown " + name};
  }
  computer.shutdown = shutdown;
  computer.is_postponed = false;
  computer.scheduled_at = machines_.now() + shutdown.delay.value_or(0);
  advance();
  return std::nullopt;
}

std::optional<Error> Power::cancel_shutdown(NodeId node) {
  if (auto refusal = refusal_unless_on(node)) return refusal;
  if (std::exchange(current(node).scheduled_at, kNever) == kNever) {
    return Error{Code::kNoShutdownInProgress,
                 "No shutdown is scheduled on " + machines_.name_of(node) + ".", ""};
  }
  advance();
  return std::nullopt;
}

void Power::boot(NodeId node) {
  Computer& computer = current(node);
  computer.starts_service = true;
  if (computer.is_booting()) return;
  computer.scheduled_at = kNever;
  read_times(node, computer);
  go_to(computer, Step::kAnswerPing, computer.reboot_time * 7 / 10 + computer.added_time);
  advance();
}

void Power::cut(NodeId node) {
  go_to(current(node), Step::kNone);
  advance();
}

std::optional<Error> Power::service_start_refusal(NodeId node) const {
  if (auto refusal = refusal_unless_on(node)) return refusal;
  if (!computers_.contains(node) || !computers_.at(node).has(Effect::kBlockService))
    return std::nullopt;
  return Error{Code::kServiceRequestTimeout,
               "The Cluster service does not start on " + machines_.name_of(node) + ".",
               "Look for the cause with: failsim fault list"};
}

std::optional<Error> Power::stop_service(NodeId node) {
  if (auto refusal = refusal_unless_on(node)) return refusal;
  machines_.stop_service(node);
  cut(node);
  return std::nullopt;
}

void Power::reset() {
  for (auto& [node, computer] : computers_) {
    const bool goes_off = current(node).is_shutting_down();
    computer.scheduled_at = kNever;
    computer.shutdown.restarts = false;
    if (computer.step != Step::kGoOff) go_to(computer, goes_off ? Step::kEndProcess : Step::kNone);
  }
  advance();
}

// ---- Faults -------------------------------------------------------------------------------------

void Power::begin_fault(NodeId node, const fault::Order& order) {
  Computer& computer = current(node);
  computer.faults[order.kind->effect] += order.value_or("by", 1);
  if (order.kind->effect == Effect::kCrashService && machines_.service_of(node)) {
    computer.crashed_boot = computer.boot;
    machines_.crash_service(node, order.value("evidence") == 0);
  }
  advance();
}

void Power::end_fault(NodeId node, const fault::Order& order) {
  Computer& computer = current(node);
  computer.faults[order.kind->effect] -= order.value_or("by", 1);
  if (computer.crashed_boot && !computer.has(Effect::kCrashService)) {
    const bool is_same_boot = std::exchange(computer.crashed_boot, std::nullopt) == computer.boot;
    if (is_same_boot && computer.step == Step::kNone) go_to(computer, Step::kStartService);
  }
  advance();
}

// ---- Steps --------------------------------------------------------------------------------------

void Power::advance() {
  Time next = kNever;
  for (auto& [node, computer] : computers_) {
    if (current(node).scheduled_at <= machines_.now()) begin_shutdown(node, computer);
    while (computer.due <= machines_.now() && !computer.is_stuck() && take_step(node, computer)) {
    }
    next = std::min(next, computer.scheduled_at);
    if (computer.step == Step::kNone) continue;
    if (computer.due > machines_.now()) {
      next = std::min(next, computer.due);
    } else if (!computer.is_stuck()) {
      next = std::min(next, machines_.now() + kMachinePoll);
    }
  }
  machines_.power_changed(next);
}

// Before a shutdown begins, the computers that are shutting down count as gone. After the drain,
// only those that are past this check do, so that two shutdowns never wait for each other.
bool Power::must_postpone(NodeId node, const Computer& computer) const {
  if (!computer.shutdown.delay || !computer.shutdown.protects_quorum) return false;
  const bool is_drained = computer.step == Step::kPrepare;
  const Votes votes = machines_.votes();
  if (!is_drained && votes.has_heir && !is_witness(node)) return false;
  const auto stays = [&](NodeId member) {
    if (!machines_.service_of(member)) return false;
    const auto found = computers_.find(member);
    if (found == computers_.end() || is_outdated(member, found->second)) return true;
    return !found->second.is_shutting_down() ||
           (is_drained && found->second.step == Step::kPrepare);
  };
  const auto runs = [this](NodeId member) { return machines_.service_of(member).has_value(); };
  // A cluster that has no quorum cannot lose it.
  return runs(node) && votes.has_majority(runs) &&
         !votes.has_majority([&](NodeId member) { return member != node && stays(member); });
}

void Power::begin_shutdown(NodeId node, Computer& computer) {
  computer.is_postponed = must_postpone(node, computer);
  computer.scheduled_at = computer.is_postponed ? machines_.now() + kQuorumPoll : kNever;
  if (computer.is_postponed) return;
  read_times(node, computer);
  machines_.shutdown_began(node, computer.shutdown.restarts);
  go_to(computer, Step::kPrepare, computer.shutdown.delay ? computer.reboot_time / 20 : 0);
}

void Power::go_to(Computer& computer, Step step, Duration after) const {
  computer.step = step;
  computer.due = machines_.now() + after;
}

void Power::read_times(NodeId node, Computer& computer) const {
  computer.reboot_time = is_witness(node) ? 0 : machines_.reboot_time();
  computer.added_time = computer.faults[Effect::kBootSlowly];
}

bool Power::take_step(NodeId node, Computer& computer) {
  switch (computer.step) {
    case Step::kNone:
      return false;
    case Step::kPrepare:
      if (!machines_.prepare_shutdown(node, computer.shutdown.delay.has_value())) return false;
      computer.is_postponed = must_postpone(node, computer);
      if (computer.is_postponed) {
        go_to(computer, Step::kPrepare, kQuorumPoll);
        return false;
      }
      go_to(computer, Step::kEndProcess);
      if (computer.is_stuck()) machines_.stop_service(node);
      break;
    case Step::kEndProcess:
      go_to(computer, Step::kGoOff);
      computer.starts_service =
          !computer.shutdown.restarts || machines_.has_automatic_service(node);
      machines_.end_process(node);
      break;
    case Step::kGoOff:
      if (machines_.boot_of(node)) return false;
      go_to(computer, computer.shutdown.restarts ? Step::kAnswerPing : Step::kNone,
            computer.reboot_time * 7 / 10 +
                std::max(computer.added_time, computer.faults[Effect::kBootSlowly]));
      break;
    case Step::kAnswerPing:
      go_to(computer, Step::kStartProcess, computer.reboot_time / 10);
      break;
    case Step::kStartProcess:
      start_process(node, computer);
      break;
    case Step::kStartService:
      go_to(computer, Step::kNone);
      machines_.start_service(node);
      break;
  }
  return true;
}

// The step is over first, so that a start that fails is not repeated.
void Power::start_process(NodeId node, Computer& computer) {
  const Duration until_service = computer.reboot_time / 5 - join_time(computer.reboot_time);
  const bool service_waits = until_service > 0 || computer.has(Effect::kBlockService);
  go_to(computer, Step::kNone);
  machines_.start_process(node, computer.starts_service && !service_waits);
  computer.boot = machines_.boot_of(node);
  if (computer.boot && computer.starts_service && service_waits)
    go_to(computer, Step::kStartService, until_service);
}

}  // namespace failsim::node
