// The writing half of the interface: requests to the cluster.
#include <limits>
#include <utility>

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "cluster/migration/told_habit.h"
#include "cluster/planner/requests.h"
#include "cluster/request/typed.h"
#include "cluster/state/object_name.h"
#include "cluster/state/planned_migration.h"
#include "cluster/vm/lifecycle.h"
#include "node/api/api.h"
#include "node/api/declared_request.h"
#include "node/api/render.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

}  // namespace

// Nothing if the arguments are wrong: the call is answered then.
std::optional<pb::Request> Api::asked(const CallPtr& call, std::string_view verb) {
  Arguments arguments = Arguments::of_body(call->request.body);
  pb::Request request =
      request_in(*request::find_form(verb), call->names, arguments, node_.state());
  if (!accepts(call, arguments)) return std::nullopt;
  return request;
}

void Api::ask_declared(const CallPtr& call, std::string_view verb) {
  std::optional<pb::Request> request = asked(call, verb);
  if (request) ask_for_task(call, std::move(*request));
}

void Api::vm_method(const CallPtr& call) {
  const auto method = vm_method_of_verb(call->names[1]);
  if (!method) {
    return refuse(call, {Code::kNotFound, "A VM has no method of that name.",
                         "GET /v1/openapi.json lists them: start, save, turn-off and so on."});
  }
  Arguments none = Arguments::of_body(call->request.body);
  if (!accepts(call, none)) return;
  pb::Request request;
  request.mutable_vm_method()->set_vm(call->names[0]);
  request.mutable_vm_method()->set_method(static_cast<std::uint32_t>(*method));
  ask_for_task(call, std::move(request));
}

// A read, although it takes what the write takes.
void Api::check_migration(const CallPtr& call) {
  const std::optional<pb::Request> request = asked(call, "migrate");
  if (!request) return;
  after_read(call, [this, call, request] {
    const pb::Request::Migrate asked = of_known_vm(request->migrate());
    const pb::Vm* const vm = node_.state().vm(asked.vm());
    if (vm == nullptr) return refuse(call, failsim::no_such_vm(asked.vm()));
    answer(call, render::migration_check(node_.state(), *vm, asked));
  });
}

// A read, although it takes what the write takes.
void Api::forecast_migration(const CallPtr& call) {
  const std::optional<pb::Request> request = asked(call, "migrate");
  if (!request) return;
  after_read(call, [this, call, request] {
    const pb::Request::Migrate asked = of_known_vm(request->migrate());
    const auto tell = [this, call, asked](const std::optional<pb::PeerMessage::LiveReply>& live) {
      const auto plan =
          plan_migration(node_.state(), asked, watched(asked.vm(), live), node_.wall_time());
      if (!plan) return refuse(call, plan.error());
      answer(call, render::forecast(node_.state(), asked, plan.value()));
    };
    node_.live(asked.vm(), asked.target(), tell);
  });
}

// As the leader and apply do it with a write.
pb::Request::Migrate Api::of_known_vm(pb::Request::Migrate asked) const {
  asked.set_vm(node_.state().vm_name(asked.vm()));
  planner::choose_place(node_.state(), asked);
  return asked;
}

// What its owner has seen of the guest and the link.
Watched Api::watched(const std::string& vm,
                     const std::optional<pb::PeerMessage::LiveReply>& live) const {
  const pb::Vm* const row = node_.state().vm(vm);
  if (row == nullptr || !live) return {};
  return {habit_told(*live, row->config().memory_bytes()), live->link_bytes_per_second()};
}

void Api::cancel_task(const CallPtr& call) {
  const auto id = parse_number(call->names[0], kNoLimit);
  if (id.value_or(0) == 0) return refuse(call, no_such_task(call->names[0]));
  ask_declared(call, "task cancel");
}

void Api::stop_unclustered_vms(const CallPtr& call) {
  Arguments none = Arguments::of_body(call->request.body);
  if (!accepts(call, none)) return;
  const pb::Node* const node = node_.state().find_node(call->names[0]);
  if (node == nullptr) return refuse(call, no_such_node(call->names[0]));
  pb::Request request;
  request.mutable_stop_unclustered_vms()->set_node(node->id());
  ask_for_task(call, std::move(request));
}

void Api::report_evidence(const CallPtr& call) {
  Arguments arguments = Arguments::of_body(call->request.body);
  const std::string name = arguments.required_text("node");
  if (!arguments.has("instance")) arguments.refuse("The argument 'instance' is missing.");
  const auto instance = static_cast<std::uint32_t>(arguments.number("instance", 0, kMost32));
  const bool left = arguments.flag("left", false);
  const bool computer_is_on = arguments.flag("computer_is_on", false);
  const bool is_forced = arguments.flag("force", false);
  if (!accepts(call, arguments)) return;
  const NodeId member = node_.state().names().find_node(name);
  if (node_.state().node(member) == nullptr && !is_witness(member)) {
    return refuse(call, no_such_node(name));
  }
  node_.process_died({member, instance, left, computer_is_on, is_forced});
  answer(call, json::object());
}

}  // namespace failsim::node
