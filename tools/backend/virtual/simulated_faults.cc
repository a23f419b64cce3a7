#include "tools/backend/virtual/simulated_faults.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "storage/breakpoint_file.h"
#include "tools/backend/client/fault_rows.h"
#include "tools/backend/supervisor.h"

namespace failsim::cli {

SimulatedFaults::SimulatedFaults(const BackendHost& host, sim::World& world, std::uint64_t seed,
                                 std::function<void()> changed)
    : host_(host),
      world_(world),
      changed_(std::move(changed)),
      injector_(world, seed),
      notes_client_(world, "supervisor-" + random_hex(8), seed) {
  injector_.set_listener({std::bind_front(&SimulatedFaults::began, this),
                          std::bind_front(&SimulatedFaults::ended, this)});
}

json::object SimulatedFaults::perform(const std::string& name, const json::object& command) {
  std::optional<sim::FaultId> id;
  if (command.contains("id")) id = command.at("id").to_number<sim::FaultId>();
  if (name == "fault-list") return {{"faults", list(std::nullopt)}};
  if (name == "fault-heal") {
    const json::array healed = list(id);
    for (const json::value& row : healed) {
      if (const auto error = injector_.heal(row.at("id").to_number<sim::FaultId>())) fail(*error);
    }
    return {{"faults", healed}};
  }
  if (name == "fault-struck") return strikes_[plain(command.at("vm_id"))];
  if (name == "fault-aim") {
    aim(command);
    return {};
  }
  const Result<fault::Order> order = fault::parse_order(plain(command.at("order")), world_.names());
  if (!order) fail(order.error());
  if (!id) return inject(order.value(), std::string(command.at("by").as_string()));
  if (!injector_.is_in_force(*id)) fail(Code::kOperationAborted, "The fault has ended.", "");
  injector_.renew(*id, order.value().lease);
  return {};
}

json::object SimulatedFaults::inject(const fault::Order& order, const std::string& by) {
  injecting_client_ = by;
  const Result<sim::FaultId> injected = injector_.inject(order);
  injecting_client_.reset();
  if (!injected) fail(injected.error());
  return last_injected_;
}

json::array SimulatedFaults::list(std::optional<sim::FaultId> only) const {
  json::array rows;
  for (const sim::ActiveFault& fault : injector_.list()) {
    if (only && fault.id != *only) continue;
    const auto& [order, by, hit, numbered] = active_.at(fault.id);
    control::ActiveFault row{fault.id, kNoNode, numbered, by, fault.until - world_.now()};
    if (order.kind->place == fault::Place::kPoint) {
      const ArmedPoints::Counts counts = world_.failpoints().counts(fault.id);
      const auto spared = static_cast<std::uint64_t>(order.value_or("skip", 0));
      row.counts = {counts.hits, counts.performed - std::min(counts.performed, spared)};
    }
    rows.push_back(fault_row(row, world_.names()));
  }
  return rows;
}

std::size_t SimulatedFaults::count_on(NodeId node) const {
  const auto is_own_link = [node](const fault::Link& link) { return link.first == node; };
  const auto is_own_vm = [&](const std::string& name) {
    const pb::Vm* const vm = world_.member(node).state().vm(name);
    return vm != nullptr && vm->owner() == node;
  };
  return static_cast<std::size_t>(std::ranges::count_if(active_, [&](const auto& entry) {
    const sim::Hit& hit = entry.second.hit;
    return std::ranges::count(hit.nodes, node) != 0 ||
           std::ranges::any_of(hit.links, is_own_link) || std::ranges::any_of(hit.vms, is_own_vm) ||
           (hit.nodes.empty() && hit.links.empty() && hit.vms.empty());
  }));
}

// ---- Faults that are aimed at a migration -------------------------------------------------------

void SimulatedFaults::aim(const json::object& command) {
  const std::string vm_id = plain(command.at("vm_id"));
  const fault::Breakpoint at{
      static_cast<MigrationState>(command.at("phase").to_number<std::uint32_t>()),
      command.at("percent").to_number<std::uint32_t>()};
  const fault::MigrationFault fault{plain(command.at("line")), at};
  strikes_.erase(vm_id);
  world_.breakpoints()[vm_id] = {at, std::bind_front(&SimulatedFaults::strike, this, vm_id, fault)};
}

// The fault strikes only if its client still holds the breakpoint's file, as on real processes.
void SimulatedFaults::strike(const std::string& vm_id, const fault::MigrationFault& fault,
                             NodeId source, NodeId target) {
  bool is_wanted = false;
  const auto error =
      wait_at_breakpoint(host_.options().directory.path(), vm_id,
                         {0, source, target, fault.breakpoint.value()}, [&is_wanted] {
                           is_wanted = true;
                           return false;
                         });
  try {
    if (error) fail(*error);
    if (!is_wanted) return;
    const Result<fault::Order> order =
        fault.order(world_.names(), {source, target, world_.leader(sim::World::Leads::kAtAll)});
    if (!order) fail(order.error());
    strikes_[vm_id] = inject(order.value(), "failsim migrate");
  } catch (const Failure& failure) {
    strikes_[vm_id] = {{"error", to_json(fault.never_struck(failure.error.message))}};
  }
}

// ---- Events -------------------------------------------------------------------------------------

void SimulatedFaults::began(sim::FaultId id, const fault::Order& order, const sim::Hit& hit,
                            const std::string& weakened) {
  fault::Order resolved = order;
  resolved.survivable = false;
  if (!hit.nodes.empty()) resolved.on.from = {};
  for (const NodeId node : hit.nodes) resolved.on.from.names.push_back(world_.names().node(node));
  last_injected_ = {{"id", id}, {"order", fault::to_text(resolved)}, {"weakened", weakened}};
  const std::string numbered = fault::with_default_names(fault::to_text(resolved), world_.names());
  active_[id] = {resolved, injecting_client_.value_or("failpoint"), hit,
                 fault::parse_order(numbered).value()};
  note(pb::Request::NoteFault::INJECTED, id);
  if (!injector_.is_in_force(id)) active_.erase(id);
}

void SimulatedFaults::ended(const sim::ActiveFault& fault) {
  note(
      world_.now() < fault.until ? pb::Request::NoteFault::HEALED : pb::Request::NoteFault::EXPIRED,
      fault.id);
  active_.erase(fault.id);
}

void SimulatedFaults::note(pb::Request::NoteFault::What what, sim::FaultId id) {
  pb::Request::NoteFault& added = *unsent_notes_.emplace_back().mutable_note_fault();
  added.set_what(what);
  added.set_fault(id);
  added.set_order(fault::to_text(active_.at(id).order));
  added.set_by(active_.at(id).by);
  added.set_time_ns(world_.wall_time());
  host_.say("fault " + std::to_string(id) + " " +
            failsim::folded(pb::Request::NoteFault::What_Name(what)) + ": " + added.order());
  world_.queue().after(0, [this] { send_next_note(); });  // A failpoint injects during a step.
  changed_();
}

void SimulatedFaults::send_next_note() {
  if (notes_client_.is_busy() || unsent_notes_.empty()) return;
  notes_client_.ask(unsent_notes_.front(), [this](const pb::Reply& reply) {
    if (reply.code() != 0) host_.say("a fault is missing from the events: " + reply.message());
    unsent_notes_.pop_front();
    send_next_note();
  });
}

}  // namespace failsim::cli
