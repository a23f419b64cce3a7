#include "tools/scenario/processes/labelled_injector.h"

#include <algorithm>

#include "tools/base/errors.h"
#include "tools/scenario/fault_text.h"

namespace failsim::cli {

void LabelledInjector::inject(const scenario::Inject& inject, scenario::Version version,
                              const scenario::Position& position) {
  const std::uint64_t id = injector_.inject(scenario::fault_to_inject(inject.order, version)).id;
  ids_[inject.label].push_back(id);
  if (version == scenario::Version::k1 || inject.order.kind->place != fault::Place::kPoint) return;
  auto board = FailpointBoard::open(client_.directory().path().string());
  if (!board) fail(board.error());
  failpoints_.push_back({&inject, position, id, board.take()});
}

std::vector<std::pair<const scenario::Inject*, scenario::Position>> LabelledInjector::unused()
    const {
  std::vector<std::pair<const scenario::Inject*, scenario::Position>> faults;
  for (const Failpoint& point : failpoints_) {
    if (point.board->counts(point.id).hits == 0) faults.emplace_back(point.inject, point.position);
  }
  return faults;
}

void LabelledInjector::heal(const std::string& label) {
  if (!client_.directory().supervised()) return;  // `down` has ended every fault
  if (label.empty()) {
    injector_.heal(std::nullopt);
    return;
  }
  for (const std::uint64_t id : ids_[label]) {
    try {
      injector_.heal(id);
    } catch (const Failure& failure) {
      if (failure.error.code != Code::kNotFound) throw;  // its lease is over already
    }
  }
}

bool LabelledInjector::is_active(const std::string& label) {
  if (!client_.directory().supervised()) return false;
  const std::vector<std::uint64_t>& ids = ids_[label];
  const json::array rows = injector_.list();
  return std::any_of(rows.begin(), rows.end(), [&ids](const json::value& row) {
    return std::find(ids.begin(), ids.end(), number_in(row.as_object(), "id")) != ids.end();
  });
}

}  // namespace failsim::cli
