#include "node/model/computer/computer_view.h"

#include "node/model/records/property_views.h"

namespace failsim::model {

const std::vector<ProgramStatus>& programs_in(const Snapshot& snapshot) {
  static const std::vector<ProgramStatus> none;
  ComputerView* const view = snapshot.computers.get();
  if (view == nullptr) return none;
  if (view->load_programs) view->programs = std::exchange(view->load_programs, nullptr)();
  return view->programs;
}

records::RecordSet records_of(const Snapshot& snapshot, const pb::Node& node) {
  ComputerView empty;
  ComputerView& view = snapshot.computers == nullptr ? empty : *snapshot.computers;
  if (view.loaded.contains(node.id())) return view.loaded.at(node.id());
  Result<records::RecordSet> stored = view.load ? view.load(node.id()) : records::RecordSet();
  if (!stored) view.error = stored.error();
  records::RecordSet set = stored ? stored.take() : records::RecordSet();
  records::convert_properties(set, snapshot.state, node);
  return view.loaded[node.id()] = set;
}

ComputerPower power_of(const Snapshot& snapshot, const pb::Node& node) {
  const bool is_member = node.state() != pb::NODE_DOWN;
  ComputerPower power{is_member, is_member};
  if (snapshot.computers != nullptr && snapshot.computers->power.contains(node.id()))
    power = snapshot.computers->power.at(node.id());
  if (power.booted_wall_ns == 0) power.booted_wall_ns = node.booted_wall_ns();
  return power;
}

Objects record_objects(const Class& type, const Snapshot& snapshot, const pb::Node& node,
                       std::string_view record_class) {
  Objects objects;
  for (records::Record& record : records_of(snapshot, node).list(record_class, "")) {
    objects.push_back({&type, &snapshot, record.key, &node});
    objects.back().record = std::make_shared<const records::Record>(std::move(record));
  }
  return objects;
}

}  // namespace failsim::model
