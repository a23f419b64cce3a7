#include "tools/backend/client/fault_rows.h"

#include "cluster/fault/describe.h"
#include "tools/backend/client/control.h"

namespace failsim::cli {
namespace {

json::object part_row(NodeId node, const fault::Order& order, const ClusterNames& names) {
  return {{"node", node == kNoNode ? "launcher" : names.node(node)},
          {"order", fault::with_own_names(fault::to_text(order), names)}};
}

}  // namespace

json::object fault_row(const control::ActiveFault& fault, const ClusterNames& names) {
  json::object row = {{"id", fault.id}};
  for (const auto& [key, value] : part_row(fault.node, fault.order, names)) row[key] = value;
  row.insert({{"kind", fault.order.kind->name},
              {"by", fault.by},
              {"undo", fault.order.kind->undo},
              {"remaining_ms", fault.remaining / kMillisecond}});
  if (fault.counts)
    row.insert({{"hits", fault.counts->hits}, {"performed", fault.counts->performed}});
  return row;
}

json::array fault_rows(const std::vector<control::ActiveFault>& faults, const ClusterNames& names) {
  json::array rows;
  for (const control::ActiveFault& fault : faults) rows.push_back(fault_row(fault, names));
  return rows;
}

std::vector<control::ActiveFault> faults_in(const json::array& rows, const ClusterNames& names) {
  std::vector<control::ActiveFault> faults;
  for (const json::value& value : rows) {
    const json::object& row = value.as_object();
    Result<fault::Order> order = fault::parse_order(text_in(row, "order"), names);
    if (!order) fail(order.error());
    faults.push_back({number_in(row, "id"), names.find_node(text_in(row, "node")), order.take(),
                      text_in(row, "by"),
                      static_cast<Duration>(number_in(row, "remaining_ms")) * kMillisecond});
    if (row.contains("hits"))
      faults.back().counts = {number_in(row, "hits"), number_in(row, "performed")};
  }
  return faults;
}

json::object injection_row(const control::InjectedFault& fault, const std::string& by,
                           const ClusterNames& names) {
  json::array hits;
  for (const auto& [node, order] : fault.parts) hits.push_back(part_row(node, order, names));
  return {{"id", fault.id},
          {"order", fault::to_text(fault.order)},
          {"by", by},
          {"lease_ms", fault.order.lease / kMillisecond},
          {"weakened", fault.weakened},
          {"is_over", fault::is_over_at_once(*fault.order.kind)},
          {"hits", std::move(hits)}};
}

std::vector<control::ActiveFault> supervised_faults(const ClusterDirectory& directory) {
  const json::object answer = command_supervisor(directory, {{"command", "fault-list"}});
  return faults_in(array_in(answer, "faults"), directory.names());
}

}  // namespace failsim::cli
