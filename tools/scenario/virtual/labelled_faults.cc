#include "tools/scenario/virtual/labelled_faults.h"

#include <algorithm>
#include <string_view>

#include "cluster/fault/answer.h"
#include "cluster/fault/failpoint.h"
#include "tools/scenario/fault_text.h"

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

// A fault of links beside those of broken nodes is over: who is well has to be heard by the others.
bool is_of_broken(const std::string& hit, const std::set<std::string>& broken) {
  const auto names_one = [&broken](const std::string& part) {
    return std::any_of(broken.begin(), broken.end(),
                       [&part](const std::string& node) { return names(part, node); });
  };
  if (hit.find("->") == std::string::npos) return names_one(hit);
  constexpr std::string_view kBetween = ", ";
  for (std::size_t begin = 0; begin < hit.size();) {
    const std::size_t end = std::min(hit.find(kBetween, begin), hit.size());
    if (!names_one(hit.substr(begin, end - begin))) return false;
    begin = end + kBetween.size();
  }
  return true;
}

}  // namespace

std::function<std::uint64_t()> LabelledFaults::strike_counter(const fault::Order& order,
                                                              sim::FaultId id) const {
  const fault::Effect effect = order.kind->effect;
  if (effect == fault::Effect::kArm) {
    const fault::PointId point = *fault::find_point(
        fault::is_answer(*order.kind) ? fault::kFailPoint
                                      : std::string_view(order.on.from.names.front()));
    return [this, point] { return world_.failpoints().hits(point); };
  }
  if (effect != fault::Effect::kFailStep && effect != fault::Effect::kForgetPage) return nullptr;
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

Result<sim::FaultId> LabelledFaults::inject(const Inject& inject, Version version,
                                            const Position& position) {
  Result<sim::FaultId> injected = injector_.inject(fault_to_inject(inject.order, version));
  if (!injected) return injected;
  const sim::FaultId id = injected.value();
  ids_[inject.label].push_back(id);
  if (version == Version::k1) return injected;
  if (const auto strikes = strike_counter(inject.order, id)) {
    waiting_.push_back({&inject, position, id, strikes, strikes()});
  }
  return injected;
}

void LabelledFaults::watch() {
  std::erase_if(waiting_, [](const Waiting& fault) {
    return !fault.is_over && fault.strikes() > fault.before;
  });
  for (Waiting& fault : waiting_) fault.is_over = !injector_.is_in_force(fault.id);
}

std::vector<std::pair<const Inject*, Position>> LabelledFaults::unused() const {
  std::vector<std::pair<const Inject*, Position>> faults;
  faults.reserve(waiting_.size());
  for (const Waiting& fault : waiting_) faults.emplace_back(fault.inject, fault.position);
  return faults;
}

void LabelledFaults::heal(const std::string& label) {
  if (label.empty()) return injector_.heal_all();
  for (const sim::FaultId id : ids_[label]) injector_.heal(id);  // or its lease is over already
}

void LabelledFaults::heal_all_but(const std::set<std::string>& left_broken) {
  if (left_broken.empty()) return injector_.heal_all();
  for (const sim::ActiveFault& fault : injector_.list()) {
    if (!is_of_broken(fault.hit, left_broken)) injector_.heal(fault.id);
  }
}

void LabelledFaults::count(std::map<std::string, std::uint64_t>& coverage) const {
  for (const auto& [kind, times] : injector_.injected()) coverage["fault " + kind] = times;
  for (const auto& [point, times] : injector_.hits()) {
    if (times != 0) coverage["point " + point] = times;
  }
}

bool LabelledFaults::is_active(const std::string& label) const {
  const auto ids = ids_.find(label);
  if (ids == ids_.end()) return false;
  return std::any_of(ids->second.begin(), ids->second.end(),
                     [this](sim::FaultId id) { return injector_.is_in_force(id); });
}

}  // namespace failsim::scenario
