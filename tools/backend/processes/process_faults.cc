#include "tools/backend/processes/process_faults.h"

#include <algorithm>
#include <csignal>
#include <deque>

#include <sys/resource.h>
#include <sys/wait.h>

#include "cluster/base/units.h"
#include "cluster/fault/answer.h"
#include "cluster/fault/describe.h"
#include "cluster/fault/effect_traits.h"
#include "cluster/request/typed.h"
#include "node/api/answer_faults.h"
#include "storage/sync_ledger.h"
#include "tools/backend/children.h"
#include "tools/backend/client/fault_rows.h"
#include "tools/base/errors.h"
#include "tools/base/process.h"

namespace failsim::cli {
namespace {

using fault::Effect;
using std::chrono::nanoseconds;

constexpr std::chrono::milliseconds kLook{20};  // for a victim that is on its way out
constexpr int kExitStorageFailed = 74;

// The node may find that it cannot go on, and ends.
bool may_end_node(const fault::Order& order) {
  return order.kind->effect == Effect::kFailWrites || order.kind->effect == Effect::kOpenNothing;
}

bool is_point(const fault::Order& order) {
  return order.kind->effect == Effect::kArm;
}

bool damages_store(const fault::Order& order) {
  const Effect effect = order.kind->effect;
  return effect == Effect::kTearStore || effect == Effect::kFlipBit ||
         effect == Effect::kSwapStores;
}

// Healing such a fault takes the disk back to an earlier state, so a node can have only one.
bool changes_disk(const fault::Order& order) {
  return fault::loses_synced_writes(order.kind->effect) ||
         (damages_store(order) && order.kind->lasts);
}

bool keeps_process_down(Effect effect) {
  return effect == Effect::kKill || effect == Effect::kPowerOff || effect == Effect::kTerminate ||
         effect == Effect::kTearStore;
}

bool is_silent_end(const fault::Order& order) {
  return order.value_or("evidence", 0) == 1;
}

// Returns when it has ended; it is still to be reaped.
void kill_now(pid_t process) {
  siginfo_t ignored;
  if (::kill(process, SIGKILL) != 0) return;
  ::waitid(P_PID, static_cast<id_t>(process), &ignored, WEXITED | WNOWAIT);
}

void stop(pid_t process) {
  if (::kill(process, SIGSTOP) == 0) wait_until_stopped_or_ended(process);
}

// Freezes a process for the lifetime of this object. One that was frozen already stays frozen.
class BriefFreeze {
 public:
  explicit BriefFreeze(pid_t process) : process_(process) {
    const std::optional<ProcessMark> mark = mark_of(process);
    resumes_ = mark && !is_stopped(*mark);
    stop(process);
  }
  ~BriefFreeze() {
    if (resumes_) ::kill(process_, SIGCONT);
  }
  BriefFreeze(const BriefFreeze&) = delete;
  BriefFreeze& operator=(const BriefFreeze&) = delete;

 private:
  const pid_t process_;
  bool resumes_ = false;
};

// What it has open stays open. The limit leaves only the numbers of the standard streams, which are
// taken. It is not 0, because poll() refuses to watch more descriptors than the limit.
void let_open(pid_t process, bool is_allowed) {
  constexpr rlim_t kStandardStreams = 3;
  rlimit own = {};
  if (::getrlimit(RLIMIT_NOFILE, &own) != 0) return;
  if (!is_allowed) own.rlim_cur = kStandardStreams;
  ::prlimit(process, RLIMIT_NOFILE, &own, nullptr);
}

}  // namespace

json::object ProcessFaults::inject(std::uint64_t id, const std::string& order_line,
                                   const std::string& by) {
  const fault::Order order = must(fault::parse_order(order_line));
  if (!order.kind->in_processes.by_launcher && !performs_on_packets(*order.kind)) {
    fail(Code::kInvalidState,
         "The supervisor does not support the fault " + std::string(order.kind->name) + ".",
         "Use failsim and failsim-node of the same version.");
  }
  const Duration stall = order.value_or("stall", 0);  // 0: the whole lease
  const Duration lease = stall == 0 ? order.lease : std::min(order.lease, stall);
  const auto until = outside_.now() + nanoseconds(lease);
  if (healed_.contains(id)) {
    fail(Code::kOperationAborted, "The fault " + std::to_string(id) + " was healed.",
         "Inject it again if you still need it.");
  }
  for (Fault& known : faults_) {
    if (known.id != id || known.has_ended) continue;
    known.until = until;
    return shown(known);
  }
  Fault fault;
  fault.id = id;
  fault.order = order;
  fault.by = by;
  fault.until = until;
  fault.victims = victims_of(order);
  perform(fault);
  const json::object answer = shown(fault);
  add(std::move(fault));
  return answer;
}

void ProcessFaults::add(Fault fault) {
  last_id_ = std::max(last_id_, fault.id);
  note(fault, "injected");
  if (fault::is_over_at_once(*fault.order.kind)) return;
  hold_down(fault);
  faults_.push_back(std::move(fault));
}

void ProcessFaults::hold_down(const Fault& fault) {
  if (!keeps_process_down(fault.order.kind->effect)) return;
  for (const Victim& victim : fault.victims) held_down_[victim.child].insert(fault.id);
}

// Several faults can each ask for a start after the same exit. Only the first one starts a process.
void ProcessFaults::start_unless_held_down(const std::string& child) {
  const std::optional<pid_t> process = outside_.process(child);
  const bool is_running = process && mark_of(*process);
  if (!is_running && held_down_[child].empty()) outside_.start(child);
}

bool ProcessFaults::before_start(NodeId node) {
  held_down_.erase(node_name(node));
  const Fault* const fault = disk_fault_of(node_name(node));
  if (fault == nullptr || !damages_store(fault->order)) outside_.disks->keep_copy(node);
  return std::ranges::any_of(faults_, [node](const Fault& other) {
    return other.order.kind->effect == Effect::kOpenNothing && !other.has_ended &&
           std::ranges::count(other.victims, node_name(node), &Victim::child) != 0;
  });
}

void ProcessFaults::after_start(const Victim& started, bool waits) {
  if (waits) wait_until_stopped_or_ended(started.process);
  for (Fault& fault : faults_) {
    const auto victim = std::ranges::find(fault.victims, started.child, &Victim::child);
    if (fault.has_ended || !may_end_node(fault.order) || victim == fault.victims.end()) continue;
    *victim = started;
    hit(fault.order, started.process);
  }
  if (waits) ::kill(started.process, SIGCONT);
}

std::vector<ProcessFaults::Victim> ProcessFaults::victims_of(const fault::Order& order) const {
  if (order.kind->place == fault::Place::kPoint || order.kind->place == fault::Place::kLink)
    return {};
  std::vector<std::string> children = order.on.from.names;
  if (order.on.from.role == fault::Members::Role::kVolume) children = {"volume"};
  if (order.kind->place == fault::Place::kVolume) children = {"volume"};
  std::vector<Victim> victims;
  for (const std::string& child : children) {
    const std::optional<pid_t> process = outside_.process(child);
    if (!process && !fault::acts_on_boot(order.kind->effect)) {
      fail(Code::kNodeDown,
           child + " is not running, so " + std::string(order.kind->name) +
               " cannot be injected there.",
           "List the nodes: failsim node list");
    }
    victims.push_back({child, process.value_or(0)});
  }
  return victims;
}

void ProcessFaults::perform(Fault& fault) {
  const fault::Order& order = fault.order;
  if (fault::find_parameter(*order.kind, "every") != nullptr) {
    fault.next_transition = outside_.now() + nanoseconds(order.value("every") / 2);
  }
  if (fault::acts_on_power(order.kind->effect)) {
    for (const Victim& victim : fault.victims) {
      outside_.power->begin_fault(request::node_named(victim.child), order);
    }
    return;
  }
  if (changes_disk(order)) check_disks_unchanged(fault);
  if (fault::loses_synced_writes(order.kind->effect)) return change_disks(fault);
  if (damages_store(order)) return damage_stores(fault);
  if (order.kind->effect == Effect::kPowerOff) {
    kill_victims(fault);
    for (const Victim& victim : fault.victims) discard_unsynced(victim);
    return;
  }
  if (performs_on_packets(*order.kind)) {
    if (const auto error = treat_packets(&fault)) fail(*error);
    return;
  }
  if (is_point(order)) {
    if (const auto error = outside_.board->arm(fault.id, must(node::as_failpoint(order))))
      fail(*error);
  }
  for (const Victim& victim : fault.victims) hit(order, victim.process);
}

std::optional<Error> ProcessFaults::treat_packets(const Fault* beginning) {
  PacketTreatments treatments;
  std::vector<const Fault*> faults = {beginning};
  for (const Fault& fault : faults_) faults.push_back(&fault);
  for (const Fault* fault : faults) {
    if (fault == nullptr || fault->has_ended || fault->is_paused) continue;
    if (!performs_on_packets(*fault->order.kind)) continue;
    if (auto error = add_order(treatments, fault->order, outside_.members())) return error;
  }
  return outside_.treat(std::move(treatments));
}

// Our own child that is not reaped yet: its process id cannot have been reused.
void ProcessFaults::hit(const fault::Order& order, pid_t process) {
  if (may_end_node(order)) failing_.insert(process);
  if (is_silent_end(order)) silent_.insert(process);
  switch (order.kind->effect) {
    case Effect::kKill:
      ::kill(process, SIGKILL);
      break;
    case Effect::kTerminate:
      ::kill(process, SIGTERM);
      break;
    case Effect::kFreeze:
    case Effect::kStall:
      stop(process);
      break;
    case Effect::kOpenNothing:
      let_open(process, false);
      break;
    default:  // the node does it
      break;
  }
}

void ProcessFaults::kill_victims(const Fault& fault) {
  for (const Victim& victim : fault.victims) {
    if (is_silent_end(fault.order)) silent_.insert(victim.process);
    ::kill(victim.process, SIGKILL);
  }
  for (const Victim& victim : fault.victims) kill_now(victim.process);
}

void ProcessFaults::discard_unsynced(const Victim& victim) {
  const auto error = SyncLedger::discard_unsynced(outside_.store(victim.child), victim.process);
  if (error) fail(*error);
  outside_.disks->lose_power(request::node_named(victim.child));
}

const ProcessFaults::Fault* ProcessFaults::disk_fault_of(const std::string& child) const {
  const auto found = std::ranges::find_if(faults_, [&child](const Fault& fault) {
    return changes_disk(fault.order) &&
           std::ranges::count(fault.victims, child, &Victim::child) != 0;
  });
  return found == faults_.end() ? nullptr : &*found;
}

void ProcessFaults::check_disks_unchanged(const Fault& fault) const {
  for (const Victim& victim : fault.victims) {
    const Fault* const other = disk_fault_of(victim.child);
    if (other == nullptr) continue;
    fail(Code::kInvalidState,
         "The fault " + std::string(other->order.kind->name) +
             " is already active on the disk of a target node.",
         "Heal it first: failsim fault heal " + std::to_string(other->id));
  }
}

void ProcessFaults::change_disks(const Fault& fault) {
  std::vector<NodeId> nodes;
  for (const Victim& victim : fault.victims) nodes.push_back(request::node_named(victim.child));
  outside_.disks->check(fault.order, nodes);
  if (fault::cuts_power(fault.order.kind->effect)) {
    for (const Victim& victim : fault.victims) restarting_.insert(victim.process);
    kill_victims(fault);
    for (const Victim& victim : fault.victims) discard_unsynced(victim);
  }
  try {
    for (const Victim& victim : fault.victims) {
      const BriefFreeze freeze(victim.process);
      outside_.disks->begin(fault.order, request::node_named(victim.child));
    }
  } catch (const Failure&) {
    put_disks_back(fault);
    throw;
  }
}

void ProcessFaults::put_disks_back(const Fault& fault) {
  for (const Victim& victim : fault.victims) {
    bool restarts = false;
    outside_.disks->end(request::node_named(victim.child), [&] {
      restarts = true;
      const std::optional<pid_t> process = outside_.process(victim.child);
      if (!process) return;
      restarting_.erase(*process);
      if (is_silent_end(fault.order)) silent_.insert(*process);
      kill_now(*process);
    });
    if (restarts) start_unless_held_down(victim.child);
  }
}

// The files change while no process has them; what is started then has to notice.
void ProcessFaults::damage_stores(Fault& fault) {
  const Effect effect = fault.order.kind->effect;
  std::vector<std::filesystem::path> stores;
  for (const Victim& victim : fault.victims) stores.push_back(outside_.store(victim.child));
  if (effect == Effect::kSwapStores && stores.size() < 2) {
    fail(Code::kInvalidParameter, "The fault disk-swap needs two nodes, whose disks it exchanges.",
         "Name them, as in: disk-swap node-1,node-2");
  }
  // The bits are chosen before the kill, so that a fault that is refused leaves the nodes running.
  std::deque<BriefFreeze> frozen;
  if (effect == Effect::kFlipBit) {
    const auto part = fault.order.value("part") == 0 ? StorePart::kLog : StorePart::kTable;
    for (const Victim& victim : fault.victims) {
      frozen.emplace_back(victim.process);
      fault.flipped.push_back(choose_bit(outside_.store(victim.child), part));
    }
  }
  kill_victims(fault);
  for (const Victim& victim : fault.victims) {
    if (effect != Effect::kTearStore) restarting_.insert(victim.process);
  }
  if (effect == Effect::kSwapStores) rotate_stores(stores);
  if (effect == Effect::kTearStore) std::ranges::for_each(stores, tear_log);
  for (const StoreBit& bit : fault.flipped) flip(bit);
}

bool ProcessFaults::undo(const Fault& fault) {
  for (const Victim& victim : fault.victims) {
    if (!fault::acts_on_power(fault.order.kind->effect)) break;
    outside_.power->end_fault(request::node_named(victim.child), fault.order);
  }
  for (const Victim& victim : fault.victims) held_down_[victim.child].erase(fault.id);
  if (fault::loses_synced_writes(fault.order.kind->effect)) put_disks_back(fault);
  if (damages_store(fault.order)) return mend_stores(fault);
  if (is_point(fault.order)) outside_.board->disarm(fault.id);
  bool is_undone = !performs_on_packets(*fault.order.kind) || !treat_packets();
  for (const Victim& victim : fault.victims) {
    is_undone = release(fault.order.kind->effect, victim) && is_undone;
  }
  return is_undone;
}

bool ProcessFaults::release(Effect effect, const Victim& victim) {
  const std::optional<pid_t> process = outside_.process(victim.child);
  const bool is_there = process == victim.process;
  switch (effect) {
    case Effect::kFreeze:
    case Effect::kStall:
      if (is_there) ::kill(victim.process, SIGCONT);
      return true;
    case Effect::kKill:
    case Effect::kPowerOff:
    case Effect::kTerminate:
      if (!process) start_unless_held_down(victim.child);
      return !is_there;
    case Effect::kOpenNothing:
      if (is_there) let_open(victim.process, true);
      [[fallthrough]];
    case Effect::kFailWrites:
      if (!process) start_unless_held_down(victim.child);
      return true;
    default:
      return true;
  }
}

// What runs on a store that is not whole has no say any more.
bool ProcessFaults::mend_stores(const Fault& fault) {
  const bool is_torn = fault.order.kind->effect == Effect::kTearStore;
  std::vector<std::filesystem::path> stores;
  for (const Victim& victim : fault.victims) {
    restarting_.erase(victim.process);
    const std::optional<pid_t> process = outside_.process(victim.child);
    if (process && !is_torn) kill_now(*process);
    stores.push_back(outside_.store(victim.child));
  }
  std::reverse(stores.begin(), stores.end());
  if (fault.order.kind->effect == Effect::kSwapStores) rotate_stores(stores);
  for (const StoreBit& bit : fault.flipped) flip(bit);
  for (const Victim& victim : fault.victims) start_unless_held_down(victim.child);
  return true;
}

// A pause is noted before it begins, like the end of a fault. A thawed node can get a lease at
// once, and a recording that showed it as frozen then would break an invariant.
void ProcessFaults::take_turn(Fault& fault) {
  if (!fault.next_transition || *fault.next_transition > outside_.now()) return;
  fault.next_transition = outside_.now() + nanoseconds(fault.order.value("every") / 2);
  fault.is_paused = !fault.is_paused;
  if (fault.is_paused) note(fault, kTurned);
  const bool is_in_effect = fault.is_paused ? !undo(fault) : hit_again(fault);
  if (is_in_effect) note(fault, kTurned);
  fault.is_paused = !is_in_effect;  // A turn that has failed is tried again after half a period.
}

// Whoever runs by now.
bool ProcessFaults::hit_again(Fault& fault) {
  if (performs_on_packets(*fault.order.kind)) return !treat_packets();
  for (Victim& victim : fault.victims) {
    const std::optional<pid_t> process = outside_.process(victim.child);
    if (!process) continue;
    victim.process = *process;
    hit(fault.order, *process);
  }
  hold_down(fault);
  return true;
}

json::array ProcessFaults::list() const {
  json::array rows;
  for (const Fault& fault : faults_) {
    if (!fault.has_ended) rows.push_back(shown(fault));
  }
  return rows;
}

json::array ProcessFaults::heal(std::optional<std::uint64_t> id) {
  json::array healed;
  for (Fault& fault : faults_) {
    if (fault.has_ended || (id && *id != fault.id)) continue;
    healed.push_back(shown(fault));
    healed_.insert(fault.id);
    finish(fault, "healed");
  }
  remove_undone();
  return healed;
}

// A node that stopped itself at a point: from here on a freeze like any other.
void ProcessFaults::take_notes() {
  const auto is_armed = [](const Fault& fault) { return is_point(fault.order); };
  if (std::none_of(faults_.begin(), faults_.end(), is_armed)) return;
  for (NodeId node = 1; node <= FailpointBoard::kNodesMax; ++node) {
    const FailpointBoard::Victim victim =
        outside_.board->take_note(node, FailpointBoard::End::kStopped);
    if (victim.end == FailpointBoard::End::kNone) continue;
    const std::string child = node_name(node);
    const std::optional<pid_t> process = outside_.process(child);
    if (!process || static_cast<std::uint64_t>(*process) != victim.process) continue;
    const std::string line =
        "freeze " + child + " for=" + exact_duration(std::max(victim.duration, kMillisecond));
    inject(next_id(), line, "failpoint");
  }
}

// If the node has killed itself at a failpoint, this lists its death as a fault and returns true.
bool ProcessFaults::adopt_death_at_point(const Victim& victim) {
  if (outside_.board == nullptr || !victim.child.starts_with("node-")) return false;
  using End = FailpointBoard::End;
  const auto node = static_cast<NodeId>(std::stoul(victim.child.substr(5)));
  for (const End end : {End::kKilled, End::kPoweredOff}) {
    const FailpointBoard::Victim noted = outside_.board->take_note(node, end);
    if (noted.process != static_cast<std::uint64_t>(victim.process)) continue;
    const std::string line = (end == End::kKilled ? "kill " : "power-off ") + victim.child +
                             " evidence=silent for=" + exact_duration(noted.duration);
    const auto until = outside_.now() + nanoseconds(noted.duration);
    add({next_id(), fault::parse_order(line).value(), "failpoint", until, {{victim.child, 0}}});
    if (end == End::kPoweredOff) discard_unsynced(victim);
    return true;
  }
  return false;
}

void ProcessFaults::end_due() {
  take_notes();
  for (Fault& fault : faults_) {
    if (!fault.has_ended && fault.until <= outside_.now()) finish(fault, "expired");
    if (!fault.has_ended) take_turn(fault);
  }
  remove_undone();
}

void ProcessFaults::finish(Fault& fault, const char* what) {
  fault.has_ended = true;
  note(fault, what);
}

void ProcessFaults::remove_undone() {
  // One at a time: what undoes one looks at the others.
  for (auto fault = faults_.begin(); fault != faults_.end();) {
    fault = fault->has_ended && undo(*fault) ? faults_.erase(fault) : fault + 1;
  }
}

std::optional<ProcessFaults::Clock::time_point> ProcessFaults::next_look() const {
  std::optional<Clock::time_point> at;
  for (const Fault& fault : faults_) {
    // A process that stops itself at a point does not tell its parent.
    const bool is_soon = fault.has_ended || is_point(fault.order);
    Clock::time_point look = is_soon ? outside_.now() + kLook : fault.until;
    if (!fault.has_ended && fault.next_transition) look = std::min(look, *fault.next_transition);
    if (!at || look < *at) at = look;
  }
  return at;
}

bool ProcessFaults::child_ended(const std::string& child, pid_t process, int exit_status) {
  const bool died_at_point = adopt_death_at_point({child, process});
  const bool was_failing = failing_.erase(process) > 0 && exit_status == kExitStorageFailed;
  const bool is_failing_still = std::ranges::any_of(faults_, [process](const Fault& fault) {
    return may_end_node(fault.order) && !fault.has_ended &&
           std::ranges::count(fault.victims, process, &Victim::process) != 0;
  });
  if (restarting_.erase(process) > 0) start_unless_held_down(child);
  // It ended after its lease, which may be later than that of the fault.
  if (was_failing && !is_failing_still) start_unless_held_down(child);
  return silent_.erase(process) > 0 || died_at_point;
}

void ProcessFaults::note(const Fault& fault, const char* what) {
  outside_.note({{"what", what},
                 {"fault", fault.id},
                 {"order", fault::to_text(fault.order)},
                 {"by", fault.by}});
}

json::object ProcessFaults::shown(const Fault& fault) const {
  const auto rest = std::max(Clock::duration::zero(), fault.until - outside_.now());
  control::ActiveFault row{fault.id, kNoNode, fault.order, fault.by,
                           std::chrono::nanoseconds(rest).count()};
  if (is_point(fault.order)) {
    const FailpointBoard::Counts counts = outside_.board->counts(fault.id);
    const auto spared = static_cast<std::uint64_t>(fault.order.value_or("skip", 0));
    row.counts = {counts.hits, counts.performed - std::min(counts.performed, spared)};
  }
  return fault_row(row, {});
}

}  // namespace failsim::cli
