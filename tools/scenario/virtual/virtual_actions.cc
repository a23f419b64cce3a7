#include "tools/scenario/virtual/virtual_actions.h"

#include <memory>
#include <optional>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "cluster/request/commands.h"
#include "cluster/state/control_code.h"
#include "cluster/state/job_row.h"
#include "cluster/state/node_ids.h"
#include "cluster/state/object_name.h"
#include "cluster/state/resource_view.h"
#include "tools/scenario/own_names.h"
#include "tools/scenario/requests.h"

namespace failsim::scenario {
namespace {

constexpr Duration kEndGlance = 10 * kMillisecond;  // at a job that is about to change its state

}  // namespace

// The launcher does its part when the cluster has answered.
void VirtualActions::change_members(const pb::Request& request, const Operator::Done& done) {
  operator_.ask(request, [this, done](const pb::Reply& reply) {
    if (const ClusterState* agreed = view_.state()) world_.follow_members(*agreed);
    done(reply);
  });
}

// ---- What the node's interface answers itself (node/api/) ---------------------------------------

void VirtualActions::answer_malformed_interval(const Action& action, const Operator::Done& done) {
  Action plain = action;
  plain.options.erase("--timeout");
  const auto nodes = view_.state() == nullptr ? kLastNode : view_.state()->last_node();
  const auto request =
      request_of(plain, nodes, [this](const std::string& vm) { return view_.newest_job(vm); });
  if (!request) return answer(done, request.error().code, request.error().message);
  const ClusterState* state = view_.state();
  const TaskId job = request.value().request_state_change().job();
  const pb::Task* task = state == nullptr ? nullptr : state->task(job);
  if (task == nullptr || !task->has_job()) {
    return answer(done, Code::kNotFound, "There is no such job.");
  }
  pb::Reply reply;
  reply.set_return_value(static_cast<std::uint32_t>(ReturnValue::kInvalidParameter));
  reply.set_job_state(task->job().job_state());
  done(reply);
}

// Timeout when nothing has been answered within the period. What was asked stays asked.
Operator::Done VirtualActions::within(Duration period, TaskId job, const Operator::Done& done) {
  const auto is_answered = std::make_shared<bool>(false);
  const Operator::Done once = [is_answered, done](const pb::Reply& reply) {
    if (!std::exchange(*is_answered, true)) done(reply);
  };
  world_.queue().after(period, [this, job, once] {
    const ClusterState* state = view_.state();
    const pb::Task* task = state == nullptr ? nullptr : state->task(job);
    pb::Reply reply;
    reply.set_return_value(static_cast<std::uint32_t>(ReturnValue::kTimeout));
    reply.set_job_state(task == nullptr ? 0 : task->job().job_state());
    once(reply);
  });
  return once;
}

// Who gives a period wants to know whether the state is reached in it.
void VirtualActions::request_state(const pb::Request& request, const Operator::Done& done) {
  const pb::Request::RequestStateChange change = request.request_state_change();
  if (change.timeout_ns() == 0) return operator_.ask(request, done);
  const Time give_up_at = world_.now() + change.timeout_ns();
  const Operator::Done once = within(change.timeout_ns(), change.job(), done);
  operator_.ask(request, [this, change, give_up_at, once](const pb::Reply& reply) {
    const bool is_accepted = reply.code() == 0 && reply.return_value() == 0;
    if (!is_accepted) return once(reply);
    wait_for_state(change, give_up_at, once);
  });
}

void VirtualActions::wait_for_state(const pb::Request::RequestStateChange& change, Time give_up_at,
                                    const Operator::Done& done) {
  if (world_.now() >= give_up_at) return;  // answered by now
  const ClusterState* state = view_.state();
  const pb::Task* task = state == nullptr ? nullptr : state->task(change.job());
  const auto outcome = task == nullptr
                           ? std::nullopt
                           : outcome_of(standing_of(task->job()), task->job().requested_state(),
                                        change.requested_state());
  if (!outcome.has_value()) {
    world_.queue().after(
        kEndGlance, [this, change, give_up_at, done] { wait_for_state(change, give_up_at, done); });
    return;
  }
  pb::Reply reply;
  reply.set_return_value(static_cast<std::uint32_t>(*outcome));
  reply.set_job_state(task->job().job_state());
  done(reply);
}

// The number that a control code returns is an answer, whatever it is.
void VirtualActions::control(const Action& action, const pb::Request& request,
                             const Operator::Done& done) {
  const ControlCode code = *control_code_of(action.words[1]);
  operator_.ask(request, [code, done](const pb::Reply& reply) {
    pb::Reply returned;
    returned.set_return_value(control_return(code, reply));
    done(returned);
  });
}

// ---- Commands for one migration -----------------------------------------------------------------

// If it returns null, it has answered with the reason.
const pb::Vm* VirtualActions::find_vm(const std::string& name, const Operator::Done& done) const {
  const ClusterState* state = view_.state();
  const pb::Vm* vm = state == nullptr ? nullptr : state->vm(state->vm_name(name));
  const Error error = state == nullptr ? Error{Code::kConnectionRefused, "", ""} : no_such_vm(name);
  if (vm == nullptr) answer(done, error.code, error.message);
  return vm;
}

void VirtualActions::start_with_fault(const Action& action, const fault::MigrationFault& fault,
                                      const Operator::Done& done) {
  const pb::Vm* vm = find_vm(action.words[0], done);
  if (vm == nullptr) return;
  const auto begin = [&](const Operator::Done& begun) {
    if (action.verb == "migrate") return start_part(action, begun);
    pb::Reply found;
    found.set_task(view_.newest_job(vm->name()));
    begun(found);
  };
  migration_faults_.aim(fault, *vm, begin, done);
}

void VirtualActions::suspend_or_resume(const std::string& name, RequestedState state,
                                       const Operator::Done& done) {
  const pb::Vm* vm = find_vm(name, done);
  if (vm == nullptr) return;
  const pb::Task* task = view_.state()->open_migration(*vm);
  if (task == nullptr) {
    return answer(done, Code::kInvalidState, request::no_migration_under_way(name).message);
  }
  const bool is_in_setup = standing_of(task->job()).phase == MigrationState::kSetup;
  if (state == RequestedState::kSuspend && is_in_setup && view_.leader() != kNoNode) {
    world_.queue().after(kMillisecond, [=, this] { suspend_or_resume(name, state, done); });
    return;
  }
  pb::Request request;
  request.mutable_request_state_change()->set_job(task->id());
  request.mutable_request_state_change()->set_requested_state(static_cast<std::uint32_t>(state));
  request.mutable_request_state_change()->set_timeout_ns(Operator::kTimeLimit);
  request_state(request, [name, done](const pb::Reply& reply) {
    if (reply.code() != 0 || reply.return_value() == 0) return done(reply);
    if (return_value_of(reply.return_value()) == ReturnValue::kTimeout) {
      return answer(done, Code::kTimeout);
    }
    answer(done, Code::kInvalidState,
           reply.message().empty() ? request::state_not_reached(name).message : reply.message());
  });
}

// ---- Actions and their parts --------------------------------------------------------------------

// Without a leader nothing can be read, and the first part reports why.
std::optional<Error> VirtualActions::missing(const ObjectName& object) const {
  if (view_.leader() == kNoNode) return std::nullopt;
  const ClusterState& state = *view_.state();
  const std::string& name = object.name;
  if (state.has(object.kind, name) || state.has(object.kind, state.vm_name(name)) ||
      state.has(object.kind, resource_called(state, name)) ||
      (object.kind == ObjectKind::kNode && state.find_node(name) != nullptr)) {
    return std::nullopt;
  }
  if (object.kind == ObjectKind::kVm) return no_such_vm(name);
  if (object.kind == ObjectKind::kGroup) return no_such_group(name);
  if (object.kind == ObjectKind::kResource) return no_such_resource(name);
  return object.kind == ObjectKind::kNode ? no_such_node(name) : no_such_volume(name);
}

bool VirtualActions::is_at_destination(const Action& action) const {
  const std::string destination = destination_of(action);
  if (version_ == Version::k1 || destination.empty() || view_.leader() == kNoNode) return false;
  const ClusterState& state = *view_.state();
  const pb::Vm* group = state.group(state.vm_name(action.words[0]));
  if (group == nullptr || group->owner() != state.names().find_node(destination)) return false;
  return action.verb == "group move" ||
         (!group->only_group() && state.open_migration(*group) == nullptr);
}

void VirtualActions::start(const Action& action, const Operator::Done& done) {
  const auto fault = fault::migration_fault_of(action);
  if (!fault) return answer(done, fault.error().code, fault.error().message);
  if (fault.value()) return start_with_fault(action, *fault.value(), done);
  if (const auto state = request::requested_state_of_command(action.verb)) {
    return suspend_or_resume(action.words[0], *state, done);
  }
  const auto plan = std::make_shared<const ActionPlan>(plan_of(action));
  for (const ObjectName& object : plan->required) {
    if (const auto error = missing(object)) return answer(done, error->code, error->message);
  }
  start_parts(plan, 0, {}, done);
}

void VirtualActions::start_parts(const std::shared_ptr<const ActionPlan>& plan, std::size_t next,
                                 const pb::Reply& so_far, const Operator::Done& done) {
  const bool is_refused = so_far.code() != 0;
  if (next == plan->parts.size() || (is_refused && plan->stops_at_refusal)) return done(so_far);
  start_part(plan->parts[next], [=, this](const pb::Reply& reply) {
    start_parts(plan, next + 1, is_refused ? so_far : reply, done);
  });
}

void VirtualActions::start_part(const Action& action, const Operator::Done& done) {
  if (is_of_launcher(action.verb) || is_of_cluster(action.verb)) return nodes_.run(action, done);
  if (is_at_destination(action)) return answer(done, Code::kOk);
  if (has_malformed_interval(action)) return answer_malformed_interval(action, done);
  const auto nodes = view_.state() == nullptr ? kLastNode : view_.state()->last_node();
  if (action.verb == "node add" && action.words.empty()) {
    const NodeId next = view_.state() == nullptr ? kNoNode : id_for_new_node(*view_.state());
    return start_part(
        {action.verb, {node_name(next == kNoNode ? nodes + 1 : next)}, action.options}, done);
  }
  if (action.verb == "node add" && version_ == Version::k1 && view_.state() != nullptr) {
    const pb::Node* former = view_.state()->node(request::node_named(action.words[0]));
    if (former != nullptr && former->evicted()) {
      const Error error = reuse_needs_version_2(action.words[0]);
      return answer(done, error.code, error.message);
    }
  }
  const auto request = request_of(
      action, nodes, [this](const std::string& vm) { return view_.newest_job(vm); },
      view_.state() == nullptr ? world_.names() : view_.state()->names());
  if (!request) return answer(done, request.error().code, request.error().message);
  if (action.verb == "vm control") return control(action, request.value(), done);
  if (request.value().has_request_state_change()) return request_state(request.value(), done);
  if (request.value().has_add_node() || request.value().has_set_quorum()) {
    return change_members(request.value(), done);
  }
  operator_.ask(request.value(), done);
}

}  // namespace failsim::scenario
