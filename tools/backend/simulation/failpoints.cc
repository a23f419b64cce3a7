#include "tools/backend/simulation/failpoints.h"

#include <utility>

namespace failsim::sim {

void Failpoints::arm(Id id, fault::PointId point, const fault::Order& order, Perform perform) {
  std::vector<std::uint32_t> used(order.terms.size(), 0);
  armed_.emplace(id, Armed{point, order.terms, std::move(used), std::move(perform), order.lease});
}

void Failpoints::disarm(Id id) {
  armed_.erase(id);
}

const fault::Term* Failpoints::draw(Armed& armed) {
  ++armed.counts.hits;
  for (std::size_t i = 0; i < armed.terms.size(); ++i) {
    const fault::Term& term = armed.terms[i];
    if (term.times != 0 && armed.used[i] >= term.times) continue;
    if (term.per_mille < 1000 && random_.below(1000) >= term.per_mille) continue;
    ++armed.used[i];
    ++armed.counts.performed;
    return &term;
  }
  return nullptr;
}

Passing Failpoints::pass(NodeId node, const std::vector<fault::Passage>& passages) {
  Passing passing;
  for (const fault::Passage& passage : passages) {
    ++hits_[passage.point];
    // What is performed may disarm: each is looked up anew.
    for (auto next = armed_.begin(); next != armed_.end();) {
      const Id id = next->first;
      if (next->second.point == passage.point) {
        if (const fault::Term* term = draw(next->second)) {
          const fault::Term performed = *term;
          const Perform perform = next->second.perform;
          if (term->action != fault::Term::Action::kOff && next->second.fired_at.insert(node).second) fired_(id, node);
          perform(performed, passage.point, node, passage.vm, passing);
        }
      }
      next = armed_.upper_bound(id);
    }
  }
  return passing;
}

std::vector<ArmedPoints::Drawn> Failpoints::take(fault::PointId point, const IsLast& is_last) {
  ++hits_[point];
  std::vector<Drawn> drawn;
  for (auto& [id, armed] : armed_) {
    const fault::Term* const term = armed.point == point ? draw(armed) : nullptr;
    if (term != nullptr && is_last(drawn.emplace_back(Drawn{id, *term, armed.lease}))) break;
  }
  return drawn;
}

std::optional<ArmedPoints::Drawn> Failpoints::find_armed(fault::PointId point,
                                                         std::string_view word) const {
  for (const auto& [id, armed] : armed_) {
    for (const fault::Term& term : armed.terms) {
      if (armed.point == point && term.word == word) return Drawn{id, term, armed.lease};
    }
  }
  return std::nullopt;
}

ArmedPoints::Counts Failpoints::counts(Id id) const {
  return armed_.contains(id) ? armed_.at(id).counts : Counts();
}

}  // namespace failsim::sim
