// Serves the states of the computers. It needs neither quorum nor the Cluster service.
#include "cluster/base/incarnation.h"
#include "node/api/api.h"
#include "node/api/model_json.h"
#include "node/base/time_text.h"
#include "node/model/classes.h"
#include "node/model/records/changes.h"

namespace failsim::node {
namespace {

boost::json::object computer_json(const pb::Node& row, const ComputerStatus& status) {
  const bool is_silent = row.state() == pb::NODE_DOWN && !row.fenced() &&
                         row.quarantined_until_ns() == 0 &&
                         status.service == instance_of(row.incarnation());
  return {{"name", row.name()},
          {"id", row.id()},
          {"state", status.state_name()},
          {"service", status.service_state_name(&row)},
          {"answers_ping", status.answers_ping},
          {"is_unreachable", is_silent},
          {"is_changing", status.is_changing},
          {"is_shutdown_scheduled", status.is_shutdown_scheduled},
          {"is_shutdown_postponed", status.is_shutdown_postponed},
          {"booted",
           status.booted_ns == 0 ? nullptr : boost::json::value(rfc3339_utc(status.booted_ns))}};
}

}  // namespace

Computers NodeService::computers() const {
  Computers computers;
  for (const auto& [id, row] : state().nodes()) {
    if (row->state() != pb::NODE_DOWN || id == self())
      computers[id] = running_computer(instance_of(row->incarnation()));
  }
  return computers;
}

void Api::get_computers(const CallPtr& call) {
  Arguments arguments = Arguments::of_query(call->query);
  const bool has_nodes = arguments.choice("nodes", {"false", "true"}, 0) == 1;
  if (!accepts(call, arguments)) return;
  const auto serve = [this, call, has_nodes](Code) {
    const ClusterState& state = node_.state();
    const model::Snapshot snapshot{state, nullptr, node_.subnet()};
    Computers statuses = node_.computers();
    boost::json::array computers;
    for (const auto& [id, row] : state.nodes()) {
      boost::json::object computer = computer_json(*row, statuses[id]);
      computer["node"] =
          has_nodes ? boost::json::value(json_of(model::node_object(snapshot, *row))) : nullptr;
      computers.push_back(std::move(computer));
    }
    answer(
        call,
        {{"cluster", state.cluster().name()}, {"clock", clock(node_)}, {"computers", computers}});
  };
  // With quorum, the node first catches up. If that fails, its own copy still serves.
  node_.has_quorum() && node_.leader() != kNoNode ? node_.read(serve) : serve(Code::kNoQuorum);
}

void Api::announce_shutdown(const CallPtr& call) {
  Arguments arguments = Arguments::of_body(call->request.body);
  const std::string action = arguments.flag("restarts", false) ? "restart" : "power off";
  if (!accepts(call, arguments)) return;
  with_records_of(call, [this, call, action](const pb::Node& node) {
    const std::int64_t now = node_.wall_time() + node_.state().cluster().passed_ns();
    const records::Change entry{records::record_class_named("EventEntry").value(),
                                "shutdown-" + std::to_string(now),
                                {{"Time", now / kMillisecond},
                                 {"Log", "System"},
                                 {"Source", "User32"},
                                 {"EventId", 1074},
                                 {"Message", "A client has requested the " + action +
                                                 " of computer " + node.name() + "."}}};
    const auto add = [entry](records::RecordSet& set) {
      return apply_batch(set, std::vector{entry}, records::kAdministratorRole);
    };
    write_records(call, node.id(), add, [call](const Result<records::RecordSet>& set) {
      set ? answer(call, boost::json::object()) : refuse(call, set.error());
    });
  });
}

}  // namespace failsim::node
