#include "tools/backend/processes/recording/recorded_faults.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <utility>

#include "cluster/fault/effect_traits.h"
#include "cluster/fault/named_hit.h"

namespace failsim::cli {
namespace {

using fault::Effect;
using fault::Order;
using fault::Place;

std::optional<Order> order_of(const pb::Observation::FaultBegan& began) {
  const Result<Order> order = fault::parse_order(began.order());
  if (!order) return std::nullopt;  // of another build
  return order.value();
}

std::set<NodeId> concerned(const Order& order, const std::vector<NodeId>& nodes) {
  std::set<NodeId> concerned;
  if (order.kind->place == Place::kNode) {
    const auto hit = fault::named_nodes(order, nodes);
    if (hit) concerned.insert(hit.value().begin(), hit.value().end());
  } else if (order.kind->place == Place::kLink) {
    const auto links = fault::named_links(order, nodes);
    if (!links) return concerned;
    for (const auto& [from, to] : links.value()) concerned.insert({from, to});
  } else if (order.kind->place == Place::kVolume) {
    concerned.insert(fault::kVolumeEnd);
  }
  return concerned;
}

}  // namespace

void RecordedFaults::expect(const handover::Process& performer,
                            const pb::Observation::FaultBegan& began) {
  Fault& fault = faults_[began.id()];
  fault.orders.insert(began.order());
  if (performer.node != kNoNode) fault.concerns.insert(performer.node);
  const auto order = order_of(began);
  if (!order) return;
  fault.concerns.merge(concerned(*order, nodes_));
}

std::string RecordedFaults::text_of(const Fault& fault) {
  std::string text = *fault.orders.begin();
  if (fault.orders.size() > 1)
    text += " (and " + std::to_string(fault.orders.size() - 1) + " more)";
  return text;
}

void RecordedFaults::began(const handover::Process& performer,
                           const pb::Observation::FaultBegan& began) {
  Fault& fault = faults_[began.id()];
  if (fault.told_as == 0) {
    fault.told_as =
        checker_.fault_injected(text_of(fault), {fault.concerns.begin(), fault.concerns.end()});
  }
  const auto order = order_of(began);
  if (!order) return;
  const bool is_new = fault.parts.emplace(performer, *order).second;
  const bool goes_on = fault.paused.erase(performer) > 0;
  if (!is_new && !goes_on) fault.paused.insert(performer);
  act(performer, *order, is_new || goes_on);
}

void RecordedFaults::ended(const handover::Process& performer, std::uint64_t id) {
  const auto found = faults_.find(id);
  if (found == faults_.end()) return;
  Fault& fault = found->second;
  const auto part = fault.parts.extract(performer);
  const bool is_paused = fault.paused.erase(performer) > 0;
  if (!part.empty() && !is_paused) act(performer, part.mapped(), false);
  if (!fault.parts.empty() || fault.told_as == 0) return;
  // A restarted node may resume it.
  checker_.tell(history::FaultHealed{std::exchange(fault.told_as, 0)});
}

void RecordedFaults::process_starts(NodeId node) {
  running_.insert(node);
  if (starts_on_other_disk_[node] == 0) return;
  --starts_on_other_disk_[node];
  checker_.tell(history::DiskReplaced{node});
}

void RecordedFaults::process_ended(const handover::Process& process) {
  running_.erase(process.node);
  std::vector<std::uint64_t> mine;
  for (const auto& [id, fault] : faults_) {
    if (fault.parts.contains(process)) mine.push_back(id);
  }
  for (const std::uint64_t id : mine) ended(process, id);
}

// What a fault does beyond being one.
void RecordedFaults::act(const handover::Process& performer, const Order& order, bool begins) {
  const Effect effect = order.kind->effect;
  if (effect == Effect::kDriftClock) {
    const std::int64_t ppm =
        order.value("direction") == 0 ? order.value("ppm") : -order.value("ppm");
    checker_.tell(history::ClockRate{performer.node, begins ? ppm : 0});
  }
  if (fault::loses_synced_writes(effect)) {
    // When the fault ends, a process may still be starting on the wrong disk. The process after
    // that one finds the original disk.
    for (const NodeId node : concerned(order, nodes_)) {
      starts_on_other_disk_[node] = begins ? std::numeric_limits<int>::max() : 2;
    }
  }
  if (effect == Effect::kFreeze) {
    for (const NodeId node : concerned(order, nodes_)) {
      if (!running_.contains(node)) continue;
      if (begins) checker_.tell(history::ProcessStopped{node});
      if (!begins) checker_.tell(history::ProcessContinued{node});
    }
  }
  for (const fault::Link& link : cut_links(performer.node, order)) change_link(link, begins);
}

// Links over which the log says nothing any more.
std::vector<fault::Link> RecordedFaults::cut_links(NodeId performer, const Order& order) const {
  const Effect effect = order.kind->effect;
  const fault::Traffic control = fault::Traffic::kControl;
  if (effect != Effect::kCut && effect != Effect::kHold && effect != Effect::kGrey) return {};
  if (order.only_traffic().value_or(control) != control) return {};
  if (order.only_network() != 0) return {};  // another may be whole; these cuts are not added up
  auto links = fault::named_links(order, nodes_, performer);
  if (!links) return {};
  std::vector<fault::Link> cut = links.take();
  std::erase_if(cut, fault::is_of_volume);
  return cut;
}

void RecordedFaults::change_link(const fault::Link& link, bool cuts) {
  int& count = cuts_[link];
  const bool was_cut = count > 0;
  count += cuts ? 1 : -1;
  const bool is_cut = count > 0;
  if (was_cut != is_cut) checker_.tell(history::LinkChanged{link.first, link.second, !is_cut});
}

}  // namespace failsim::cli
