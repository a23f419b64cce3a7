// Faults of this node: ordered, listed and healed where they act.
#include <algorithm>
#include <limits>
#include <utility>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include "cluster/base/unicode.h"
#include "node/api/api.h"
#include "node/api/json_words.h"
#include "node/base/boottime.h"
#include "node/faults/fault_desk.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

json::object fault_json(const NodeService& node, const FaultInForce& fault) {
  const ClusterNames& names = node.state().names();
  const Duration rest = std::max<Duration>(0, fault.until - true_boottime_now());
  return {{"id", fault.id},
          {"node", names.node(node.self())},
          {"order", fault::with_own_names(fault::to_text(fault.order), names)},
          {"kind", text(fault.order.kind->name)},
          {"by", fault.by},
          {"undo", text(fault.order.kind->undo)},
          {"remaining_ms", rest / kMillisecond}};
}

json::array fault_json(const NodeService& node, const std::vector<FaultInForce>& faults) {
  json::array rows;
  for (const FaultInForce& fault : faults) rows.push_back(fault_json(node, fault));
  return rows;
}

}  // namespace

bool Api::accepts_faults(const CallPtr& call) {
  if (node_.active_fault_count()) return true;
  refuse(call, {Code::kInvalidState,
                node_.state().names().node(node_.self()) +
                    " was started with --no-faults, so no fault can be injected into it.",
                "Restart the cluster without that option: failsim down && failsim up --detach"});
  return false;
}

FaultDesk* Api::desk_or_refuse(const CallPtr& call) {
  return accepts_faults(call) ? node_.fault_desk() : nullptr;
}

void Api::inject_fault(const CallPtr& call) {
  Arguments arguments = Arguments::of_body(call->request.body);
  const std::string order = arguments.required_text("order");
  const std::uint64_t id = arguments.number("id", 0, std::numeric_limits<std::uint32_t>::max());
  const std::string by = arguments.text("by", "api");
  if (!accepts(call, arguments)) return;
  FaultDesk* const desk = desk_or_refuse(call);
  if (desk == nullptr) return;
  const ClusterNames& names = node_.state().names();
  if (const auto parsed = fault::parse_order(order, names); !parsed) {
    return refuse(call, parsed.error());
  }
  const Result<FaultInForce> fault = desk->inject(fault::with_default_names(order, names), id, by);
  if (!fault) {
    const Error& error = fault.error();
    return refuse(call, {error.code, names.in_message(error.message), error.next});
  }
  answer(call, fault_json(node_, fault.value()));
}

void Api::get_faults(const CallPtr& call) {
  if (FaultDesk* const desk = desk_or_refuse(call)) {
    answer(call, fault_json(node_, desk->in_force()));
  }
}

void Api::heal_faults(const CallPtr& call) {
  Arguments none = Arguments::of_body(call->request.body);
  if (!accepts(call, none)) return;
  if (FaultDesk* const desk = desk_or_refuse(call)) {
    answer(call, fault_json(node_, desk->heal_all()));
  }
}

void Api::heal_fault(const CallPtr& call) {
  Arguments none = Arguments::of_body(call->request.body);
  if (!accepts(call, none)) return;
  FaultDesk* const desk = desk_or_refuse(call);
  if (desk == nullptr) return;
  const auto id = parse_number(call->names[0], std::numeric_limits<std::uint32_t>::max());
  if (!id) {
    return refuse(call, {Code::kInvalidParameter,
                         "'" + std::string(cut_to_bytes(call->names[0], 80)) +
                             "' is not the number of a fault.",
                         "See 'failsim fault list'."});
  }
  const Result<FaultInForce> healed = desk->heal(*id);
  if (!healed) return refuse(call, healed.error());
  answer(call, fault_json(node_, healed.value()));
}

// The launcher has no voice in the cluster of its own.
void Api::note_fault(const CallPtr& call) {
  Arguments arguments = Arguments::of_body(call->request.body);
  pb::Request request;
  pb::Request::NoteFault& note = *request.mutable_note_fault();
  note.set_what(static_cast<pb::Request::NoteFault::What>(
      arguments.choice("what", {"injected", "healed", "expired"}, 0)));
  note.set_fault(arguments.number("fault", 0, std::numeric_limits<std::uint32_t>::max()));
  note.set_order(arguments.required_text("order"));
  note.set_by(arguments.text("by"));
  note.set_time_ns(
      static_cast<std::int64_t>(arguments.number("time_ms", 0, kNever / kMillisecond)) *
      kMillisecond);
  if (!accepts(call, arguments)) return;
  ask(call, std::move(request), [call](const pb::Reply&) { answer(call, json::object()); });
}

}  // namespace failsim::node
