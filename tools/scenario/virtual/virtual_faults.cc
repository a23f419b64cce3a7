#include "tools/scenario/virtual/virtual_faults.h"

#include <algorithm>
#include <string_view>

#include "cluster/fault/answer.h"
#include "cluster/fault/effect_traits.h"
#include "cluster/fault/failpoint.h"
#include "node/api/answer_faults.h"

namespace failsim::scenario {
namespace {

// "node-1, node-3" or "node-1->node-2".
bool names(const std::string& hit, const std::string& node) {
  for (std::size_t at = hit.find(node); at != std::string::npos; at = hit.find(node, at + 1)) {
    const std::size_t end = at + node.size();
    if (end == hit.size() || hit[end] < '0' || hit[end] > '9') return true;
  }
  return false;
}

}  // namespace

std::function<std::uint64_t()> VirtualFaults::strike_counter(const fault::Order& order,
                                                             Id id) const {
  const fault::Effect effect = order.kind->effect;
  if (effect == fault::Effect::kArm) {
    const fault::PointId point = fault::point_of(node::as_failpoint(order).value());
    return [this, point] { return world_.failpoints().hits(point); };
  }
  if (!fault::waits_for_operation(effect)) return nullptr;
  const auto step = effect == fault::Effect::kFailStep
                        ? static_cast<sim::HostStep>(order.value("step"))
                        : sim::HostStep::kKeepPage;
  const std::vector<sim::ActiveFault> active = injector_.list();
  const std::string& hit = std::ranges::find(active, id, &sim::ActiveFault::id)->hit;
  std::vector<NodeId> nodes = world_.nodes();
  std::erase_if(nodes, [&hit](NodeId node) { return !names(hit, node_name(node)); });
  return [this, step, nodes] {
    std::uint64_t failures = 0;
    for (const NodeId node : nodes) failures += world_.machine(node).faults.failures(step);
    return failures;
  };
}

// After the fault has ended, a strike belongs to another fault.
std::function<bool()> VirtualFaults::strike_detector(const fault::Order& order, Id id) {
  const auto strikes = strike_counter(order, id);
  if (!strikes) return nullptr;
  return [this, id, strikes, before = strikes(), has_ended = false]() mutable {
    if (has_ended) return false;
    has_ended = !lasts(id);
    return strikes() > before;
  };
}

std::map<Faults::Id, Faults::Targets> VirtualFaults::active() {
  constexpr std::string_view kSeparator = ", ";
  std::map<Id, Targets> faults;
  for (const sim::ActiveFault& fault : injector_.list()) {
    const bool is_on_links = fault.hit.find("->") != std::string::npos;
    for (std::size_t at = 0; at <= fault.hit.size();) {
      const std::string target =
          is_on_links ? fault.hit.substr(at, fault.hit.find(kSeparator, at) - at) : fault.hit;
      std::erase_if(faults[fault.id].emplace_back(world_.members()),
                    [&target](NodeId node) { return !names(target, node_name(node)); });
      at += target.size() + kSeparator.size();
    }
  }
  return faults;
}

void VirtualFaults::count(std::map<std::string, std::uint64_t>& coverage) const {
  for (const auto& [kind, times] : injector_.injected()) coverage["fault " + kind] = times;
  for (const auto& [point, times] : injector_.hits()) {
    if (times != 0) coverage["point " + point] = times;
  }
}

}  // namespace failsim::scenario
