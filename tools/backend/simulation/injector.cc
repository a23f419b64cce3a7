#include "tools/backend/simulation/injector.h"

#include <algorithm>
#include <cassert>
#include <set>
#include <utility>

#include "cluster/fault/failpoint.h"

namespace failsim::sim {
namespace {

std::string text_of(NodeId end) {
  return end == kVolumeSite ? "volume" : node_name(end);
}

std::string text_of(const fault::Order& order, const Hit& hit) {
  std::string text;
  const auto add = [&text](const std::string& one) { text += (text.empty() ? "" : ", ") + one; };
  for (const NodeId node : hit.nodes) add(node_name(node));
  for (const auto& [from, to] : hit.links) add(text_of(from) + "->" + text_of(to));
  for (const std::string& vm : hit.vms) add(vm);
  if (order.kind->place == fault::Place::kVolume) add("volume");
  if (order.kind->place == fault::Place::kPoint) add(to_text(order.on));
  return text;
}

// The nodes that the fault is about, the shared volume among them.
std::vector<NodeId> concerned(const fault::Order& order, const Hit& hit) {
  std::set<NodeId> nodes(hit.nodes.begin(), hit.nodes.end());
  for (const auto& [from, to] : hit.links) nodes.insert({from, to});
  if (order.kind->place == fault::Place::kVolume) nodes.insert(kVolumeSite);
  return {nodes.begin(), nodes.end()};
}

}  // namespace

Injector::Injector(World& world, std::uint64_t seed)
    : world_(world), random_(seed), actions_(world, [this](const std::string& line) {
        // Of a failpoint: refused when, for example, the node is dead already.
        const Result<fault::Order> order = fault::parse_order(line, world_.names());
        assert(order.ok());
        const Result<FaultId> injected = inject(order.value(), true);
        if (!injected) {
          world_.trace().note(world_.now(), kNoNode, "refused", {}, injected.error().message);
        }
      }) {
  world.failpoints().on_first_firing([&world](FaultId id, NodeId node) {
    world.note(fault_note(incident::ActionNote::What::kFired, id, node));
  });
}

// ---- Surroundings -------------------------------------------------------------------------------

const ClusterState* Injector::state() const {
  const Member* furthest = world_.furthest();
  return furthest == nullptr ? nullptr : &furthest->state();
}

std::vector<NodeId> Injector::witnesses() const {
  std::vector<NodeId> found = world_.members();
  std::erase_if(found, [](NodeId member) { return !is_witness(member); });
  return found;
}

NodeId Injector::leader() const {
  return world_.leader(World::Leads::kAtAll);
}

bool Injector::has_vm(const std::string& vm) const {
  return state() != nullptr && state()->vm(vm) != nullptr;
}

NodeId Injector::owner(const std::string& vm) const {
  return state()->vm(vm)->owner();
}

const pb::MigrationJob* Injector::migration(const std::string& vm) const {
  const pb::Task* task = state()->job_of(*state()->vm(vm));
  return task == nullptr ? nullptr : &task->job();
}

NodeId Injector::migration_source(const std::string& vm) const {
  const pb::MigrationJob* job = migration(vm);
  return job == nullptr ? kNoNode : job->source();
}

NodeId Injector::migration_target(const std::string& vm) const {
  const pb::MigrationJob* job = migration(vm);
  return job == nullptr ? kNoNode : job->target();
}

// ---- What is hit --------------------------------------------------------------------------------

Result<Hit> Injector::resolve(const fault::Order& order) {
  Hit hit;
  switch (order.kind->place) {
    case fault::Place::kNode: {
      Result<std::vector<NodeId>> nodes = control::running_targets(
          order, *this, random_, [this](NodeId node) { return world_.is_on(node); });
      if (!nodes) return nodes.error();
      hit.nodes = nodes.take();
      break;
    }
    case fault::Place::kLink: {
      auto links = fault::resolve_links(order.on, *this, random_);
      if (!links) return links.error();
      hit.links = links.take();
      break;
    }
    case fault::Place::kGuest: {
      auto vms = fault::resolve_vms(order.on, *this);
      if (!vms) return vms.error();
      hit.vms = vms.take();
      break;
    }
    case fault::Place::kVolume:
    case fault::Place::kPoint:
      break;
  }
  return hit;
}

bool Injector::is_out(NodeId node) const {
  if (!world_.is_running(node) || world_.is_stopped(node)) return true;
  return std::any_of(in_force_.begin(), in_force_.end(), [node](const auto& entry) {
    const InForce& fault = entry.second;
    return control::takes_vote(*fault.kind) &&
           std::find(fault.nodes.begin(), fault.nodes.end(), node) != fault.nodes.end();
  });
}

control::HealthyVotes Injector::healthy_votes() const {
  const Member* furthest = world_.furthest();
  std::set<NodeId> voters = furthest != nullptr
                                ? furthest->log().voters().voting()
                                : std::set(world_.nodes().begin(), world_.nodes().end());
  const std::size_t needed = voters.size() / 2 + 1;
  std::erase_if(voters, [this](NodeId node) { return is_out(node); });
  return {voters, needed};
}

// ---- Faults -------------------------------------------------------------------------------------

Result<FaultId> Injector::inject(const fault::Order& order, bool is_by_failpoint) {
  if (const auto error = fault::network_refused(order, layout())) return *error;
  Result<Hit> resolved = resolve(order);
  if (!resolved) return resolved.error();
  Hit hit = resolved.take();
  hit.fault = last_ + 1;
  const Result<std::string> spared =
      order.survivable ? control::spare_quorum(order, healthy_votes(), names(), hit.nodes)
                       : std::string();
  if (!spared) return spared.error();
  const std::string& weakened = spared.value();
  if (const auto error = control::traffic_refused(order)) return *error;
  Result<FaultActions::Undo> undo = actions_.perform(order, hit);
  if (!undo) {
    const Error& error = undo.error();
    return Error{error.code, world_.names().in_message(error.message), error.next};
  }
  const FaultId id = ++last_;
  ++injected_[std::string(order.kind->name)];
  world_.trace().note(world_.now(), kNoNode, "fault", {id},
                      to_text(order) + " (" + text_of(order, hit) + ")");
  const std::uint64_t told = world_.checker().fault_injected(to_text(order), concerned(order, hit));
  // What only strikes is over at once; what it did is seen where it struck.
  if (!undo.value() || !order.kind->lasts) world_.checker().tell(history::FaultHealed{told});
  if (undo.value()) {
    keep(id, order, hit, weakened, undo.take());
    in_force_.at(id).told = told;
  }
  world_.note(
      {.action = {.fault = id, .line = to_text(order), .nodes = hit.nodes, .links = hit.links},
       .is_by_failpoint = is_by_failpoint});
  if (!is_in_force(id)) world_.note(fault_note(incident::ActionNote::What::kHealed, id));
  if (listener_.injected) listener_.injected(id, order, hit, weakened);
  return id;
}

void Injector::keep(FaultId id, const fault::Order& order, const Hit& hit,
                    const std::string& weakened, FaultActions::Undo undo) {
  in_force_[id] = InForce{{id, to_text(order), text_of(order, hit), weakened},
                          order.kind,
                          hit.nodes,
                          std::move(undo)};
  renew(id, order.lease);
}

void Injector::renew(FaultId id, Duration lease) {
  const Time until = in_force_.at(id).shown.until = world_.now() + lease;
  world_.queue().at(until, [this, id, until] {
    if (is_in_force(id) && in_force_.at(id).shown.until == until) heal(id);
  });
}

std::optional<Error> Injector::heal(FaultId id) {
  auto found = in_force_.extract(id);
  if (found.empty()) {
    return Error{Code::kNotFound, "No fault " + std::to_string(id) + " is active.",
                 "List the active faults; this one may have expired."};
  }
  world_.trace().note(world_.now(), kNoNode, "healed", {id});
  world_.note(fault_note(incident::ActionNote::What::kHealed, id));
  found.mapped().undo();
  world_.checker().tell(history::FaultHealed{found.mapped().told});
  if (listener_.ended) listener_.ended(found.mapped().shown);
  return std::nullopt;
}

void Injector::heal_all() {
  while (!in_force_.empty()) heal(in_force_.begin()->first);
}

std::vector<ActiveFault> Injector::list() const {
  std::vector<ActiveFault> listed;
  for (const auto& [id, fault] : in_force_) listed.push_back(fault.shown);
  return listed;
}

std::map<std::string, std::uint64_t> Injector::hits() const {
  std::map<std::string, std::uint64_t> hits;
  const std::span<const std::string> names = fault::point_names();
  for (fault::PointId point = 0; point < names.size(); ++point) {
    hits[names[point]] = world_.failpoints().hits(point);
  }
  return hits;
}

}  // namespace failsim::sim
