#include "tools/backend/simulation/account_audit.h"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <ranges>

#include "tools/backend/simulation/guest_runner.h"
#include "tools/backend/simulation/world.h"
#include "tools/backend/simulation/world_evidence.h"

namespace failsim::sim {
namespace {

using incident::Interruption;

constexpr Duration kTimeToLearn = 10 * kSecond;
constexpr const char* kGuestCrash = "guest-crash ";

bool kills_node(const incident::Action& action) {
  return action.kind == incident::Action::Kind::kKill || action.line.starts_with("kill ") ||
         action.line.starts_with("power-off ");
}

std::string at_text(Time time) {
  return " at " + std::to_string(time / kMillisecond) + " ms";
}

}  // namespace

AccountAudit::AccountAudit(World& world, const ProgressAudit& progress, Duration quantum,
                           Mistakes mistakes)
    : world_(world),
      progress_(progress),
      tolerance_(quantum + 100 * kMillisecond),
      mistakes_(mistakes) {}

void AccountAudit::guest_began(const std::string& guest, NodeId node, bool has_booted) {
  stays_[guest].push_back({node, world_.names().node(node), world_.now(), kNever, has_booted});
}

void AccountAudit::guest_ended(const std::string& guest, NodeId node, bool was_executing) {
  Stay& stay = *std::ranges::find(std::views::reverse(stays_.at(guest)), node, &Stay::node);
  stay.to = world_.now();
  stay.was_executing = was_executing;
}

void AccountAudit::noted(const incident::ActionNote& note) {
  noted_at_ = world_.now();
  if (note.what != incident::ActionNote::What::kBegan) return;
  actions_.emplace(world_.now(), note.action);
  if (kills_node(note.action)) troubles_.insert(world_.now());
}

const incident::Action* AccountAudit::killer_of(const Stay& stay) const {
  const auto [first, last] = actions_.equal_range(stay.to);
  const auto kill = std::find_if(first, last, [&stay](const auto& entry) {
    const incident::Action& action = entry.second;
    return action.line.starts_with(kGuestCrash) ||
           (kills_node(action) && std::ranges::count(action.nodes, stay.node) != 0);
  });
  return stay.was_executing && kill != last ? &kill->second : nullptr;
}

// A reading takes time in proportion to the events and the VMs, so it is paid for by new events.
void AccountAudit::sample() {
  constexpr std::size_t kFewestEvents = 30;
  if (!std::ranges::all_of(world_.nodes(), std::bind_front(&World::has_quorum, &world_)))
    troubles_.insert(world_.now());
  const ClusterState& state = newest_state(world_);
  if (state.cluster().last_event() < next_event_) return;
  next_event_ = state.cluster().last_event() +
                std::max(kFewestEvents, (state.events().size() + state.vms().size()) / 2);
  read_account();
}

void AccountAudit::read_account() {
  if (stays_.empty() || !progress_.is_active()) return;
  incident::Evidence evidence = evidence_of(world_);
  evidence.mistakes = mistakes_;
  const ClusterState& state = evidence.state;
  // A forced quorum discards entries, and the outages in them.
  if (state.cluster().recovery_epoch() != world_.bootstrap().recovery_epoch()) return;
  const incident::Account account = incident::account_of(evidence);
  for (const incident::Incident& incident : account.incidents) {
    for (const Interruption& one : incident.affected) {
      const pb::Vm* vm = one.cause && !one.is_deleted ? state.vm(one.name) : nullptr;
      if (vm == nullptr) continue;
      const Stays& stays = stays_[guest_name_of(*vm)];
      if (one.end_ns != 0) check_end(one, stays);
      if (one.is_still_down()) check_still_down(*vm, one);
      check_nodes(one, stays);
      check_cause(incident.cause, one, stays);
      if (incident.cause.is_quorum_loss) check_quorum_loss(one);
    }
  }
  if (account.is_all_clear) check_all_clear(state);
}

void AccountAudit::check_end(const Interruption& one, const Stays& stays) {
  const Time start = progress_.simulated(one.start_ns);
  const Time end = progress_.simulated(one.end_ns);
  const auto has_booted_within = [&stays](Time from, Time to) {
    return std::ranges::any_of(stays, [&](const Stay& stay) {
      return stay.has_booted && stay.from >= from && stay.from <= to;
    });
  };
  const bool was_held = std::ranges::any_of(
      stays, [&](const Stay& stay) { return stay.from <= end + tolerance_ && stay.to >= end; });
  std::string wrong;
  if (one.restarted && !has_booted_within(start - tolerance_, end + tolerance_)) {
    wrong = "was restarted" + at_text(end) + ", but no guest booted";
  } else if (!one.restarted && !one.to.empty() && !one.is_estimate && !was_held) {
    wrong = "resumed" + at_text(end) + ", but it had no guest";
  } else if (!one.restarted && !one.to.empty() &&
             has_booted_within(start + tolerance_, end - tolerance_)) {
    wrong = "resumed without a restart" + at_text(end) + ", but its guest booted again";
  }
  world_.checker().expect(
      "S46", wrong.empty(),
      wrong.empty() ? "" : "the account says that VM " + one.name + " " + wrong);
}

// A guest executes while it boots or shuts down, and until a migration has stopped it.
void AccountAudit::check_still_down(const pb::Vm& vm, const Interruption& one) {
  const Time since = std::max(noted_at_, progress_.simulated(one.start_ns));
  if (!world_.actions().is_calm() || !world_.is_built_reliable() ||
      world_.now() - since < kTimeToLearn || vm.has_operation() || vm.job() != 0)
    return;
  const Process* host = world_.computer(vm.owner());
  const bool runs = host != nullptr && host->host().is_executing(guest_name_of(vm)) &&
                    world_.now() - stays_[guest_name_of(vm)].back().from > kTimeToLearn;
  world_.checker().expect(
      "S46", !runs,
      runs ? "the account says that VM " + one.name + " is still down, but its guest runs" : "");
}

void AccountAudit::check_nodes(const Interruption& one, const Stays& stays) {
  const auto& names = newest_state(world_).names();
  const auto was_on = [&](const std::string& name, Time from, Time to) {
    return std::ranges::any_of(stays, [&](const Stay& stay) {
      return (stay.name == name || names.node(stay.node) == name) && stay.from <= to + tolerance_ &&
             stay.to >= from - tolerance_;
    });
  };
  // The start of an estimate is only a bound, and a guest that never began has no node.
  const Time start = progress_.simulated(one.start_ns);
  if (one.end_ns == 0 || one.is_estimate) return;
  const Time end = progress_.simulated(one.end_ns);
  std::string wrong;
  if (!was_on(one.from, 0, start)) wrong = "stopped on " + one.from + at_text(start);
  if (!one.to.empty() && !was_on(one.to, end, end)) wrong = "came back on " + one.to + at_text(end);
  world_.checker().expect("S47", wrong.empty(),
                          wrong.empty() ? ""
                                        : "the account says that VM " + one.name + " " + wrong +
                                              ", but its guest was not there");
}

void AccountAudit::check_cause(const incident::Cause& cause, const Interruption& one,
                               const Stays& stays) {
  const Time start = progress_.simulated(one.start_ns);
  if (one.cause != pb::Outage::HOST_LOST && one.cause != pb::Outage::GUEST_FAILURE) return;
  for (const Stay& stay : stays) {
    const bool is_its_end = stay.to != kNever && std::abs(stay.to - start) <= tolerance_ &&
                            newest_state(world_).names().node(stay.node) == one.from;
    const bool was_over =
        one.end_ns != 0 && progress_.simulated(one.end_ns) - kMillisecond < stay.to;
    const bool was_replaced = &stay != &stays.back() && std::next(&stay)->from <= start;
    const incident::Action* killer =
        is_its_end && !was_over && !was_replaced ? killer_of(stay) : nullptr;
    if (killer == nullptr ||
        killer->line.starts_with(kGuestCrash) != (one.cause == pb::Outage::GUEST_FAILURE))
      continue;
    // Several faults may have struck the node at once.
    const auto [first, last] = actions_.equal_range(stay.to);
    const bool is_named = std::any_of(first, last, [&](const auto& entry) {
      const incident::Action& kill = entry.second;
      if (&kill != killer && std::ranges::count(kill.nodes, stay.node) == 0) return false;
      return kill.fault != 0 ? std::ranges::count(cause.faults, kill.fault) != 0
                             : std::ranges::count(cause.stopped_nodes, one.from) != 0;
    });
    world_.checker().expect(
        "S48", is_named,
        is_named ? ""
                 : "the guest of VM " + one.name + " ran until it was killed on " + one.from +
                       at_text(stay.to) + ", but the account says: " + cause.text);
  }
}

// A loss of quorum that stops a guest outlasts its lease, so a sample has seen it.
void AccountAudit::check_quorum_loss(const Interruption& one) {
  if (one.cause != pb::Outage::LEASE_EXPIRED && one.cause != pb::Outage::STORAGE) return;
  const Time start = progress_.simulated(one.start_ns);
  const Time end = one.end_ns == 0 ? world_.now() : progress_.simulated(one.end_ns);
  const auto trouble = troubles_.lower_bound(start - kTimeToLearn);
  const bool is_true =
      world_.now() - start < kSecond || (trouble != troubles_.end() && *trouble <= end + kSecond);
  world_.checker().expect("S48", is_true,
                          is_true ? ""
                                  : "the account says that a loss of quorum stopped VM " +
                                        one.name + at_text(start) + ", but every node had quorum");
}

void AccountAudit::check_all_clear(const ClusterState& state) {
  std::string wrong;
  // A test that stops nodes without keeping a journal leaves the account no evidence of that.
  for (const auto& [id, node] : state.nodes()) {
    if (!actions_.empty() && world_.has(id) && (!world_.is_running(id) || world_.is_stopped(id)))
      wrong = node->name() + " is not running";
  }
  std::map<std::string, std::vector<const pb::Task*>> tasks;
  for (const auto& [id, task] : state.tasks())
    tasks[task->object().substr(task->object().find('/') + 1)].push_back(task.get());
  for (const auto& [name, vm] : state.vms()) {
    const Stays& stays = stays_[guest_name_of(*vm)];
    if (stays.empty() || killer_of(stays.back()) == nullptr) continue;
    // A guest's own shutdown goes on after its task.
    const auto deals_with_it = [&](const pb::Task* task) {
      const Time since = task->kind() == "guest-shutdown" ? stays.back().from : stays.back().to;
      return !task->complete() || progress_.simulated(task->ended_wall_ns()) >= since;
    };
    if (std::ranges::none_of(tasks[name], deals_with_it))
      wrong = "VM " + name + " died with its host" + at_text(stays.back().to) +
              " and has not run since";
  }
  world_.checker().expect(
      "S49", wrong.empty(),
      wrong.empty() ? "" : "the account says that nothing is wrong, but " + wrong);
}

}  // namespace failsim::sim
