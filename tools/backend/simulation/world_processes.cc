// The part of World that starts, freezes and ends computers and their Cluster services.
#include <cassert>
#include <utility>

#include "cluster/base/incarnation.h"
#include "cluster/member/forced_quorum.h"
#include "tools/backend/simulation/random_streams.h"
#include "tools/backend/simulation/world.h"

namespace failsim::sim {
namespace {

// The launcher waits for its children: it knows of a death at once, and tells it over HTTP.
constexpr Duration kLauncherMin = 1 * kMillisecond;
constexpr Duration kLauncherMax = 50 * kMillisecond;

}  // namespace

HostWorld World::host_world() {
  const auto host_of = [this](NodeId node) {
    Process* running = process(node);
    return running == nullptr ? nullptr : running->shared_host();
  };
  return HostWorld{queue_,           network_,       volume_,         checker_,
                   config_.host,     dirty_rates_,   breakpoints_,    host_of,
                   config_.mistakes, restart_audit_, progress_audit_, leader_loss_audit_,
                   account_audit_};
}

bool World::create_process(NodeId node, const Process::Prepare& prepare) {
  Seat& seat = seats_.at(node);
  if (seat.process != nullptr || seat.is_evicted) return false;
  if (is_on(node) && computer(node)->is_shutting_down()) return false;
  if (const auto refused = seat.disk->refused()) {
    trace_.note(now(), node, "store-refused", {}, refused->message);
    checker_.coverage().happened("store refused at its start");
    return false;
  }
  MemberConfig config;
  config.self = node;
  config.store_id = seat.disk->store_id();
  config.incarnation = make_incarnation(seat.generation, 0, 0);
  config.mistakes = config_.mistakes;
  config.bootstrap = bootstrap_;
  config.compact_every = config_.compact_every;
  config.check_state_every = config_.check_state_every;
  if (config_.nodes >= config_.apply_cache_from_nodes) config.apply_cache = &apply_cache_;
  config.wall_time_origin_ns = config_.wall_time_origin + seat.machine.clock.wall_offset();
  if (seat.machine.clock.wall_offset() != 0) note_wrong_clock();
  const std::uint32_t instance = std::exchange(seat.reserved_instance, std::nullopt)
                                     .value_or(static_cast<std::uint32_t>(random_.next()));
  config.random_seed = stream(config_.seed, Purpose::kMembers, node) ^ instance;
  trace_.note(now(), node, "start", {instance});
  checker_.process_started(node);
  const ProcessWorld given{
      queue_,
      trace_,
      checker_,
      host_world(),
      seat.machine,
      failpoints_,
      [this](pb::PeerMessage&& message) { send(std::move(message)); },
      [this](NodeId from, NodeId to) { network_.reset(from, to, Traffic::kControl); },
      [this](NodeId gone) { ended_by_itself(gone); },
      [this](const Member& member, std::uint64_t event) {
        check_role_lease(member.state(), event);
        restart_audit_.event_applied(member.state(), event);
        progress_audit_.event_applied(member.state(), event);
      },
      config_.listener};
  seat.process = Process::start(given, config, *seat.disk, seat.memory_bytes, instance, prepare,
                                is_on(node) ? computer(node)->shared_host() : nullptr);
  seat.computer = seat.process;
  return true;
}

void World::start(NodeId node, const Process::Prepare& prepare) {
  const bool is_frozen = is_stopped(node);
  if (!create_process(node, prepare)) return;
  note({incident::ActionNote::What::kStarted, node});
  if (is_frozen) stop(node);
  process(node)->begin();
  tell_listener();
}

void World::power_on(NodeId node) {
  if (!is_on(node) && create_process(node, {})) ended(node, Ends::kService, Evidence::kNone);
}

void World::note(incident::ActionNote note) {
  note.action.start_ns = wall_time();
  leader_loss_audit_.noted(note);
  account_audit_.noted(note);
  actions_.add(note);
  if (config_.listener != nullptr) config_.listener->noted(note);
}

void World::tell_listener() const {
  if (config_.listener != nullptr) config_.listener->changed();
}

std::uint32_t World::boot_of(NodeId node) const {
  return is_on(node) ? instance_of(computer(node)->host().boot_incarnation()) : 0;
}

std::optional<Error> World::start_forcing_quorum(NodeId node, const Recovered* backup) {
  if (network_.is_cut(node, kVolumeSite) || network_.is_cut(kVolumeSite, node)) {
    return volume_not_raised(node);
  }
  if (is_running(node)) kill(node, Evidence::kReported);
  std::optional<Error> error = disk(node).refused();
  start(node, [&](MemberConfig& config, Recovered& recovered) {
    error = force_refused(config, backup != nullptr ? *backup : recovered);
    if (error) return;
    Recovered forced = recovered;
    DurableBatch first = backup != nullptr ? take_backup(forced, *backup) : DurableBatch();
    const std::uint64_t epoch =
        next_recovery_epoch(config, forced, volume_.volume().recovery_epoch());
    if (!volume_.raise_recovery_epoch(epoch)) {
      error = volume_not_raised(node);
      return;
    }
    recovered = std::move(forced);
    disk(node).write_at_once(force_quorum(config, recovered, epoch,
                                          config.wall_time_origin_ns + now(), std::move(first)));
  });
  return error;
}

void World::start_preventing_quorum(NodeId node) {
  if (is_running(node)) kill(node, Evidence::kReported);
  start(node, [](MemberConfig& config, Recovered&) { config.prevents_quorum = true; });
}

// The launcher reaps it.
void World::ended_by_itself(NodeId node) {
  if (!is_on(node)) return;
  const bool has_failed = is_running(node) && member(node).is_failed();
  const Ending ending = has_failed ? member(node).ending() : Ending::kFailure;
  const bool stays_on = !has_failed && !computer(node)->is_shutting_down();
  if (has_failed && ending == Ending::kFailure)
    note(action_note(incident::Action::Kind::kExit, node, "exited with an error"));
  ended(node, stays_on ? Ends::kService : Ends::kComputer, Evidence::kReported);
  if (ending == Ending::kEvicted) retire(node);
  // Its successor has been waiting for the machine. A listener admits new members itself.
  const bool is_succeeded = ending == Ending::kEvicted && config_.listener == nullptr;
  if (const Member* ahead = is_succeeded ? furthest() : nullptr) {
    if (ahead->state().nodes().contains(node)) follow_members(ahead->state());
  }
  if (ending == Ending::kRejoins) start(node);
}

void World::start_all() {
  for (const NodeId member : members()) start(member);
}

void World::ended(NodeId node, Ends ends, Evidence evidence) {
  Seat& seat = seats_.at(node);
  if (seat.computer == nullptr) return;
  const bool stays_on = ends == Ends::kService;
  trace_.note(now(), node, stays_on ? "service-end" : "end",
              {static_cast<std::uint64_t>(evidence)});
  const std::shared_ptr<Process> gone = seat.computer;
  const bool had_service = is_running(node);
  if (had_service) {
    if (config_.listener != nullptr) config_.listener->ending(*gone);
    const Member& last = gone->member();
    if (how_far(last) > memory_.committed) memory_ = {how_far(last), last.state()};
  }
  seat.process = nullptr;
  seat.computer = stays_on ? gone->without_service() : nullptr;
  gone->end();
  if (stays_on) gone->host().stop_service();
  if (had_service) seat.disk->kill();
  checker_.process_ended(node, gone->incarnation(), stays_on);
  // Without a service, no missing heartbeat could correct the report that the computer is on.
  const bool is_reported = evidence == Evidence::kReported || (!had_service && seat.is_reported_on);
  seat.is_reported_on =
      stays_on && (is_reported || seat.is_reported_on || gone->was_asked_to_leave());
  if (is_reported) report_death(node, *gone);
  tell_listener();
}

void World::kill(NodeId node, Evidence evidence) {
  ended(node, Ends::kComputer, evidence);
}

void World::crash_service(NodeId node, Evidence evidence) {
  if (!is_running(node)) return;
  ended(node, process(node)->is_shutting_down() ? Ends::kComputer : Ends::kService, evidence);
}

void World::power_off(NodeId node, Evidence evidence) {
  if (!is_on(node)) return;
  const bool has_lied = seats_.at(node).disk->lose_power();
  kill(node, evidence);
  if (has_lied) checker_.tell(history::DiskReplaced{node});
}

void World::report_death(NodeId node, const Process& gone) {
  const ProcessDied death{node, static_cast<std::uint32_t>(gone.incarnation()),
                          gone.was_asked_to_leave(), is_on(node)};
  for (const NodeId told : nodes_) {
    if (told == node) continue;
    queue_.after(random_.duration(kLauncherMin, kLauncherMax), [this, told, death] {
      if (Process* running = process(told)) running->deliver(death);
    });
  }
}

void World::stop(NodeId node) {
  if (!is_on(node)) return;
  trace_.note(now(), node, "stop", {});
  checker_.tell(history::ProcessStopped{node});
  computer(node)->stop();
  tell_listener();
}

void World::cont(NodeId node) {
  if (!is_on(node)) return;
  trace_.note(now(), node, "cont", {});
  note({incident::ActionNote::What::kThawed, node});
  checker_.tell(history::ProcessContinued{node});
  computer(node)->cont();
  tell_listener();
}

void World::leave(NodeId node) {
  if (!is_on(node)) return;
  trace_.note(now(), node, "leave", {});
  computer(node)->leave({});
}

void World::stop_service(NodeId node) {
  if (!is_running(node)) return;
  trace_.note(now(), node, "service-stop", {});
  note(action_note(incident::Action::Kind::kStopService, node));
  process(node)->leave({.computer_stays_on = true});
}

bool World::is_stopped(NodeId node) const {
  return is_on(node) && computer(node)->is_stopped();
}

bool World::has_quorum(NodeId node) const {
  if (!is_running(node) || is_stopped(node)) return false;
  return member(node).has_quorum(seats_.at(node).machine.clock.local(now()));
}

const Member& World::member(NodeId node) const {
  assert(is_running(node));
  return process(node)->member();
}

void World::clock_changed(NodeId node) {
  checker_.tell(history::ClockRate{node, seats_.at(node).machine.clock.ppm()});
  if (seats_.at(node).machine.clock.ppm() != 0) note_wrong_clock();
  if (is_on(node)) computer(node)->clock_changed();
}

}  // namespace failsim::sim
