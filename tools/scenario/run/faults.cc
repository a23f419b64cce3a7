#include "tools/scenario/run/faults.h"

#include <algorithm>
#include <utility>

#include "tools/scenario/fault_text.h"

namespace failsim::scenario {

Result<Faults::Id> Faults::inject(const Inject& inject, const Position& position) {
  Result<Id> id = begin(fault_to_inject(inject.order));
  if (!id) return id;
  ids_by_label_[inject.label].push_back(id.value());
  if (auto has_struck = strike_detector(inject.order, id.value())) {
    armed_.push_back({inject, &inject, position, std::move(has_struck)});
  }
  return id;
}

void Faults::heal(const std::string& label) {
  if (label.empty()) return end_all();
  for (const Id id : ids_by_label_[label]) end(id);
}

// A fault that also cuts a link between healthy nodes is healed, because these must reach each
// other.
void Faults::heal_all_but(const std::set<NodeId>& left_broken) {
  if (left_broken.empty()) return end_all();
  const auto has_broken_node = [&left_broken](const std::vector<NodeId>& nodes) {
    return std::ranges::find_first_of(nodes, left_broken) != nodes.end();
  };
  for (const auto& [id, targets] : active()) {
    if (!std::ranges::all_of(targets, has_broken_node)) end(id);
  }
}

bool Faults::is_active(const std::string& label) {
  return std::ranges::any_of(ids_by_label_[label], [this](Id id) { return lasts(id); });
}

}  // namespace failsim::scenario
