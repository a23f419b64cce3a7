#include "tools/backend/simulation/simulated_power.h"

#include "cluster/base/incarnation.h"
#include "tools/backend/simulation/world.h"

namespace failsim::sim {

Time SimulatedPower::now() const {
  return world_.now();
}

std::string SimulatedPower::name_of(NodeId node) const {
  return world_.names().node(node);
}

std::optional<std::uint32_t> SimulatedPower::boot_of(NodeId node) const {
  return world_.is_on(node) ? std::optional(world_.boot_of(node)) : std::nullopt;
}

std::optional<std::uint32_t> SimulatedPower::service_of(NodeId node) const {
  if (!world_.is_running(node)) return std::nullopt;
  return instance_of(world_.member(node).incarnation());
}

std::uint32_t SimulatedPower::setting(std::string_view name) const {
  if (const Member* const furthest = world_.furthest())
    return furthest->state().cluster_dword(name);
  const ClusterState& last = world_.memory().state;
  return (last.nodes().empty() ? ClusterState::born(world_.bootstrap()) : last).cluster_dword(name);
}

bool SimulatedPower::has_automatic_service(NodeId node) const {
  return listener_ == nullptr || listener_->has_automatic_service(node);
}

node::Votes SimulatedPower::votes() const {
  const Member* const furthest = world_.furthest();
  return furthest == nullptr ? node::Votes() : node::votes_in(furthest->state());
}

void SimulatedPower::start_process(NodeId node, bool with_service) {
  with_service ? world_.start(node) : world_.power_on(node);
}

void SimulatedPower::end_process(NodeId node) {
  world_.leave(node);
}

void SimulatedPower::start_service(NodeId node) {
  world_.start(node);
}

void SimulatedPower::stop_service(NodeId node) {
  world_.stop_service(node);
}

void SimulatedPower::crash_service(NodeId node, bool is_reported) {
  world_.crash_service(node, is_reported ? World::Evidence::kReported : World::Evidence::kNone);
}

bool SimulatedPower::prepare_shutdown(NodeId node, bool drains) {
  Process* const process = world_.process(node);
  if (world_.is_stopped(node)) return false;
  if (process == nullptr || process->was_asked_to_leave()) return true;
  if (!shutdowns_.contains(node) || shutdowns_.at(node).first != process->incarnation()) {
    shutdowns_.insert_or_assign(node,
                                std::pair(process->incarnation(), node::ShutdownWork(drains)));
  }
  // A request can end the process at a failpoint, so it is an event of its own.
  const auto ask = [this, node, service = service_of(node)](const pb::Request& request,
                                                            const Process::Replied& replied) {
    world_.queue().after(0, [=, this] {
      if (service_of(node) == service) world_.process(node)->ask(request, replied);
    });
  };
  return shutdowns_.at(node).second.advance(process->member(), process->local_now(), ask);
}

void SimulatedPower::shutdown_began(NodeId node, bool restarts) {
  using enum incident::Action::Kind;
  world_.note(incident::action_note(restarts ? kRestart : kStop, node));
}

void SimulatedPower::power_changed(Time next) {
  if (next < timer_at_) {
    timer_at_ = next;
    world_.queue().at(next, [this, next] {
      if (timer_at_ != next) return;
      timer_at_ = kNever;
      power_.advance();
    });
  }
  if (listener_ == nullptr) return;
  for (const NodeId member : world_.members()) {
    const node::ComputerStatus status = power_.status(member);
    if (std::exchange(told_[member], status) != status) listener_->changed();
  }
}

}  // namespace failsim::sim
