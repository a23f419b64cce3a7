#include "tools/scenario/processes/scenario_faults.h"

#include <algorithm>
#include <memory>

#include "cluster/fault/effect_traits.h"
#include "node/base/strike_mark.h"
#include "storage/failpoint_board.h"

namespace failsim::cli {

Result<ScenarioFaults::Id> ScenarioFaults::begin(const fault::Order& order) {
  try {
    return injector_->inject(order).id;
  } catch (const Failure& failure) {
    return failure.error;
  }
}

// Without a supervisor there are no faults, because `down` has ended them.
void ScenarioFaults::end(Id id) {
  try {
    if (client_.directory().supervised()) injector_->heal(id);
  } catch (const Failure& failure) {
    if (failure.error.code != Code::kNotFound) throw;  // Otherwise, the fault has expired.
  }
}

void ScenarioFaults::end_all() {
  if (client_.directory().supervised()) injector_->heal(std::nullopt);
}

std::vector<control::ActiveFault> ScenarioFaults::rows() {
  return client_.directory().supervised() ? injector_->list() : std::vector<control::ActiveFault>();
}

bool ScenarioFaults::lasts(Id id) {
  return std::ranges::count(rows(), id, &control::ActiveFault::id) != 0;
}

std::map<ScenarioFaults::Id, ScenarioFaults::Targets> ScenarioFaults::active() {
  const ClusterNames names = client_.directory().names();
  std::map<Id, Targets> faults;
  for (const control::ActiveFault& row : rows()) {
    Targets& targets = faults[row.id];
    const fault::Selector& on = row.order.on;
    if (!on.is_link) targets.resize(1);
    for (const std::string& from : on.from.names) {
      if (!on.is_link) targets.front().push_back(names.find_node(from));
      for (const std::string& to : on.to.names) {
        if (to != from) targets.push_back({names.find_node(from), names.find_node(to)});
      }
    }
  }
  return faults;
}

// The marks and the counts of the board outlive `down`.
std::function<bool()> ScenarioFaults::strike_detector(const fault::Order& order, Id id) {
  if (fault::waits_for_operation(order.kind->effect)) {
    return [id, directory = client_.directory()] {
      return std::ranges::count_if(directory.nodes(), [&](NodeId member) {
               return fs::remove(directory.node(member) / node::strike_mark(id));
             }) != 0;
    };
  }
  if (order.kind->place != fault::Place::kPoint) return nullptr;
  auto opened = FailpointBoard::open(client_.directory().path().string());
  if (!opened) fail(opened.error());
  return [id, board = std::shared_ptr<FailpointBoard>(opened.take())] {
    return board->counts(id).hits != 0;
  };
}

}  // namespace failsim::cli
