// Faults of a machine: its disk and its hypervisor; the shared volume; the named points.
#include <algorithm>
#include <cassert>
#include <optional>

#include "cluster/base/incarnation.h"
#include "cluster/base/units.h"
#include "cluster/fault/answer.h"
#include "cluster/fault/value.h"
#include "node/api/answer_faults.h"
#include "tools/backend/simulation/fault_actions.h"

namespace failsim::sim {
namespace {

using fault::Effect;
using fault::Order;

StorageRule storage_rule(const Order& order) {
  StorageRule rule;
  rule.does = order.kind->effect;
  rule.delay_min = order.value_or("min", 0);
  rule.delay_max = order.value_or("max", 0);
  rule.bytes_left = static_cast<std::uint64_t>(order.value_or("after", 0));
  if (const fault::Parameter* error = fault::find_parameter(*order.kind, "error")) {
    rule.error = fault::value_text(*error, order.value("error"));
  }
  return rule;
}

// Hypervisors know a renamed VM by its first name.
std::string guest_of(const World& world, const std::string& vm) {
  const Member* member = world.furthest();
  return member == nullptr ? vm : guest_name_of(member->state(), vm);
}

}  // namespace

// ---- Disks and the shared volume ----------------------------------------------------------------

FaultActions::Undo FaultActions::rule_disks(const StorageRule& rule, const Hit& hit) {
  std::vector<std::pair<Disk*, StorageRules::Id>> ruled;
  for (const NodeId node : hit.nodes) {
    ruled.emplace_back(&world_.disk(node), world_.disk(node).add(rule));
  }
  return [ruled] {
    for (const auto& [disk, id] : ruled) disk->remove(id);
  };
}

FaultActions::Undo FaultActions::rule_storage(const Order& order, const Hit& hit) {
  const StorageRule rule = storage_rule(order);
  Undo undo;
  if (order.kind->place == fault::Place::kVolume) {
    undo = [this, id = world_.volume().add(rule)] { world_.volume().remove(id); };
  } else {
    undo = rule_disks(rule, hit);
  }
  // By itself it may be shorter than the fault.
  if (const Duration stall = order.value_or("stall", 0)) world_.queue().after(stall, undo);
  if (rule.does != Effect::kFailWrites) return undo;
  return [this, undo, nodes = hit.nodes] {
    undo();
    for (const NodeId node : nodes) {
      const Process* running = world_.process(node);
      const bool has_failed = running == nullptr || running->member().is_failed();
      if (has_failed) start_when_gone(node, running == nullptr ? 0 : running->incarnation());
    }
  };
}

// One change of a store at a time: what it is taken back to has to be the node's own.
std::optional<Error> FaultActions::already_changed(const Hit& hit) const {
  for (const NodeId node : hit.nodes) {
    const Disk& disk = world_.disk(node);
    if (!disk.is_replaced() && !disk.is_flipped() && !disk.is_lying()) continue;
    return Error{Code::kInvalidState,
                 "The disk of " + node_name(node) + " already has a disk fault.",
                 "Heal that fault first, or name another node."};
  }
  return std::nullopt;
}

// A quorum of liars could forget anything without a trace.
Result<FaultActions::Undo> FaultActions::lie_about_syncs(const Hit& hit) {
  if (const auto error = already_changed(hit)) return *error;
  const std::vector<NodeId>& nodes = world_.nodes();
  const auto lies = [&](NodeId node) {
    return world_.disk(node).is_lying() ||
           std::find(hit.nodes.begin(), hit.nodes.end(), node) != hit.nodes.end();
  };
  const auto lying = static_cast<std::size_t>(std::count_if(nodes.begin(), nodes.end(), lies));
  if (lying >= nodes.size() / 2 + 1) {
    return Error{Code::kInvalidState,
                 "The disks of " + std::to_string(lying) +
                     " nodes would lie, which is a quorum: acknowledged writes could be lost.",
                 "Name fewer nodes."};
  }
  for (const NodeId node : hit.nodes) world_.disk(node).lie();
  return Undo([this, listed = hit.nodes] {
    for (const NodeId node : listed) {
      Disk& disk = world_.disk(node);
      disk.stop_lying();
      if (!disk.is_replaced()) continue;
      const Process* running = world_.process(node);
      if (running != nullptr && !running->member().is_failed()) {
        disk.forget_replaced();
        continue;
      }
      world_.power_off(node, World::Evidence::kReported);
      disk.put_back();
      world_.checker().tell(history::DiskReplaced{node});
      start_if_free(node);
    }
  });
}

// The others can tell an older copy only if enough of them have heard of a later start: of a
// majority one has to know, whatever else fails.
std::optional<Error> FaultActions::restore_refused(NodeId node, std::size_t age,
                                                   const std::vector<NodeId>& hit) const {
  if (age > world_.disk(node).copies()) {
    return Error{Code::kInvalidState,
                 node_name(node) + " has started only " +
                     std::to_string(world_.disk(node).copies()) +
                     " times on this disk, so there is no older copy of it.",
                 "Give a smaller age."};
  }
  const std::uint64_t next_start = world_.disk(node).starts() + 1 - age;
  const std::vector<NodeId>& nodes = world_.nodes();
  const auto knows = [&](NodeId other) {
    if (std::find(hit.begin(), hit.end(), other) != hit.end()) return false;
    if (!world_.is_running(other) || world_.disk(other).is_replaced()) return false;
    const pb::Node* row = world_.member(other).state().node(node);
    return row != nullptr && start_of(row->incarnation()) >= next_start;
  };
  const auto knowing = static_cast<std::size_t>(std::count_if(nodes.begin(), nodes.end(), knows));
  if (nodes.size() - knowing < nodes.size() / 2 + 1) return std::nullopt;
  return Error{Code::kInvalidState,
               "Only " + std::to_string(knowing) + " of the other nodes know that " +
                   node_name(node) +
                   " has started since the copy was made, so the others would trust the copy: "
                   "acknowledged writes could be lost.",
               "Wait until the others have caught up, or name fewer nodes."};
}

std::optional<Error> FaultActions::change_refused(const Order& order, const Hit& hit) const {
  if (auto error = already_changed(hit)) return error;
  if (order.kind->effect == Effect::kSwapStores && hit.nodes.size() < 2) {
    return Error{Code::kInvalidParameter,
                 "The fault " + std::string(order.kind->name) +
                     " needs two nodes, whose disks it exchanges.",
                 "Name them, as in: disk-swap node-1,node-2"};
  }
  if (order.kind->effect != Effect::kRestoreStore) return std::nullopt;
  for (const NodeId node : hit.nodes) {
    const auto age = static_cast<std::size_t>(order.value("age"));
    if (auto error = restore_refused(node, age, hit.nodes)) return error;
  }
  return std::nullopt;
}

void FaultActions::change_store(const Order& order, const Hit& hit, NodeId node) {
  Disk& disk = world_.disk(node);
  switch (order.kind->effect) {
    case Effect::kFlipBit:
      return disk.flip_bit(order.value("part") == 0 ? Disk::Part::kLog : Disk::Part::kTable);
    case Effect::kRestoreStore:
      return disk.restore(static_cast<std::size_t>(order.value("age")));
    case Effect::kSwapStores: {
      const auto next = std::find(hit.nodes.begin(), hit.nodes.end(), node) + 1;
      return disk.place_copy_of(world_.disk(next == hit.nodes.end() ? hit.nodes.front() : *next));
    }
    default:
      return disk.replace();
  }
}

// On each node the process dies and starts on a store that was changed; the undo takes both back.
Result<FaultActions::Undo> FaultActions::change_stores(const Order& order, const Hit& hit) {
  if (const auto error = change_refused(order, hit)) return *error;
  const World::Evidence evidence = evidence_of(order);
  for (const NodeId node : hit.nodes) world_.power_off(node, evidence);
  for (const NodeId node : hit.nodes) {
    change_store(order, hit, node);
    world_.checker().tell(history::DiskReplaced{node});
  }
  for (const NodeId node : hit.nodes) world_.start(node);
  std::vector<std::pair<NodeId, const Disk*>> changed;
  for (const NodeId node : hit.nodes) changed.emplace_back(node, &world_.disk(node));
  return Undo([this, changed, evidence] {
    for (const auto& [node, former] : changed) {
      if (former != &world_.disk(node)) continue;  // A new node has taken over the ID.
      world_.power_off(node, evidence);
      Disk& disk = world_.disk(node);
      if (disk.is_flipped()) {
        disk.flip_back();
      } else {
        disk.put_back();
      }
      world_.checker().tell(history::DiskReplaced{node});
      start_if_free(node);
    }
  });
}

// ---- Guests -------------------------------------------------------------------------------------

FaultActions::Undo FaultActions::fail_step(HostStep step, const Hit& hit) {
  std::map<NodeId, HostFaults::Id> waiting;
  for (const NodeId node : hit.nodes) waiting[node] = world_.machine(node).faults.fail(step);
  return [this, waiting] {
    for (const auto& [node, id] : waiting) world_.machine(node).faults.forget(id);
  };
}

Result<FaultActions::Undo> FaultActions::crash_guests(const Hit& hit) {
  std::vector<std::pair<Host*, std::string>> guests;
  for (const std::string& vm : hit.vms) {
    const std::string guest = guest_of(world_, vm);
    Host* host = nullptr;
    for (const NodeId node : world_.nodes()) {
      Process* running = world_.computer(node);
      if (running != nullptr && running->host().has_guest(guest)) host = &running->host();
    }
    if (host == nullptr) {
      return Error{Code::kVmNotRunning, "VM \"" + vm + "\" has no guest now that could crash.",
                   "Start it, or wait until it runs."};
    }
    guests.emplace_back(host, guest);
  }
  for (const auto& [host, vm] : guests) host->crash_guest(vm);
  return Undo();
}

void FaultActions::dirty_rate_changed(const std::string& vm) {
  for (const NodeId node : world_.nodes()) {
    if (Process* running = world_.computer(node)) running->host().dirty_rate_changed(vm);
  }
}

FaultActions::Undo FaultActions::dirty_guests(const Order& order, const Hit& hit) {
  const auto rate = static_cast<std::uint64_t>(order.value("rate"));
  std::vector<std::pair<std::string, DirtyRates::Id>> set;
  for (const std::string& vm : hit.vms) {
    const std::string guest = guest_of(world_, vm);
    set.emplace_back(guest, world_.dirty_rates().set(guest, rate));
    dirty_rate_changed(guest);
  }
  return [this, set] {
    for (const auto& [vm, id] : set) {
      world_.dirty_rates().forget(vm, id);
      dirty_rate_changed(vm);
    }
  };
}

// ---- Named points -------------------------------------------------------------------------------

Result<FaultActions::Undo> FaultActions::arm(const Order& asked, Failpoints::Id id) {
  const Result<Order> armed = node::as_failpoint(asked);
  if (!armed) return armed.error();
  const Order& order = armed.value();
  world_.failpoints().arm(
      id, fault::point_of(order), order,
      [this, lease = order.lease](const fault::Term& term, fault::PointId passed, NodeId node,
                                  const std::string& vm, Passing& passing) {
        perform_term(term, passed, node, vm, lease, passing);
      });
  return Undo([this, id] { world_.failpoints().disarm(id); });
}

void FaultActions::perform_term(const fault::Term& term, fault::PointId point, NodeId node,
                                const std::string& vm, Duration lease, Passing& passing) {
  using Does = fault::Term::Action;
  const std::string name = node_name(node);
  const std::string leased = " for=" + exact_duration(lease);
  const std::string timed = " for=" + exact_duration(std::max(term.duration, kMillisecond));
  world_.trace().note(world_.now(), node, "failpoint", {point}, vm);
  switch (term.action) {
    case Does::kOff:
      return;
    case Does::kKill:
      return inject_("kill " + name + " evidence=silent" + leased);
    case Does::kPowerOff:
      return inject_("power-off " + name + " evidence=silent" + leased);
    case Does::kFreeze:
      return inject_("freeze " + name + timed);
    case Does::kCut:
      return inject_("isolate " + name + timed);
    case Does::kDelay:
      passing.hang = std::max(passing.hang, term.duration);
      return;
    case Does::kCancel:
      return cancel_migration(vm);
    case Does::kReturn:
      break;
  }
  if (term.word == "DROP") {
    passing.is_dropped = true;
  } else if (term.word == "NO_MEMORY") {
    world_.machine(node).faults.fail(HostStep::kFindMemory);
  } else {
    passing.error = term.word;
  }
}

// Asked of whoever answers, outside of the step that passes the point.
void FaultActions::cancel_migration(const std::string& vm) {
  world_.queue().after(0, [this, vm] {
    pb::Request request;
    request.set_client("failpoint");
    request.set_sequence(++requests_);
    request.mutable_cancel_migration()->set_vm(vm);
    for (const NodeId node : world_.nodes()) {
      if (world_.is_stopped(node)) continue;
      if (world_.ask(node, request, [](const pb::Reply&) {})) return;
    }
  });
}

}  // namespace failsim::sim
