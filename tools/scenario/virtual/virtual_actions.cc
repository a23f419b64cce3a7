#include "tools/scenario/virtual/virtual_actions.h"

#include <algorithm>

#include "cluster/migration/job.h"
#include "cluster/state/control_code.h"
#include "cluster/state/node_trouble.h"
#include "cluster/state/resource_view.h"
#include "tools/scenario/action_plan.h"
#include "tools/scenario/requests.h"

namespace failsim::scenario {

void VirtualActions::start(const Action& action, const Done& done) {
  remove_ended_commands();
  control::Task<pb::Reply> command =
      action.verb == "up" ? bring_up() : perform_command(*this, action);
  commands_.push_back({finish(std::move(command), done), action.has("--fault")});
}

void VirtualActions::start(const pb::Request& request, const Done& done) {
  commands_.push_back({finish(cluster_.send(request), done)});
}

control::Task<> VirtualActions::finish(control::Task<pb::Reply> command, Done done) {
  done(co_await command);
}

void VirtualActions::remove_ended_commands() {
  std::erase_if(commands_, [](Command& command) {
    if (command.task.has_ended()) command.task.get();  // It throws what no command expects.
    return command.task.has_ended();
  });
}

void VirtualActions::end_commands() {
  cluster_.give_up_traps();
  const auto is_waiting = [](const Command& one) { return one.has_fault && !one.task.has_ended(); };
  world_.run_until([&] { return std::ranges::none_of(commands_, is_waiting); },
                   4 * cluster_.time_limit());
  remove_ended_commands();
}

// ---- The HTTP API -------------------------------------------------------------------------------

control::Task<pb::Reply> VirtualActions::send(Action action) {
  const ClusterState* state = view_.state();
  const auto request = request_of(
      action, state == nullptr ? kLastNode : state->last_node(),
      [this](const std::string& vm) { return view_.newest_job(vm); },
      state == nullptr ? world_.names() : state->names());
  if (!request) cli::fail(request.error());
  pb::Reply answer;
  if (has_malformed_interval(action)) {
    const TaskId job = request.value().request_state_change().job();
    const pb::Task* task = state == nullptr ? nullptr : state->task(job);
    if (task == nullptr || !task->has_job())
      cli::fail(Code::kNotFound, "There is no such job.", "");
    answer.set_return_value(static_cast<std::uint32_t>(ReturnValue::kInvalidParameter));
    answer.set_job_state(task->job().job_state());
    co_return answer;
  }
  const pb::Reply reply = co_await cluster_.send(request.value());
  if (action.verb != "vm control") co_return reply;
  // The number that a control code returns is an answer, whatever it is.
  answer.set_return_value(control_return(control_code_of(action.words[1]).value(), reply));
  co_return answer;
}

// Without a leader, nothing can be read, and the first request reports why.
void VirtualActions::require(const ObjectName& object) {
  if (view_.leader() == kNoNode) return;
  const ClusterState& state = *view_.state();
  const std::string& name = object.name;
  if (state.has(object.kind, name) || state.has(object.kind, state.vm_name(name)) ||
      state.has(object.kind, resource_called(state, name)) ||
      (object.kind == ObjectKind::kNode && state.find_node(name) != nullptr))
    return;
  if (object.kind == ObjectKind::kVm) cli::fail(no_such_vm(name));
  if (object.kind == ObjectKind::kGroup) cli::fail(no_such_group(name));
  if (object.kind == ObjectKind::kResource) cli::fail(no_such_resource(name));
  cli::fail(object.kind == ObjectKind::kNode ? no_such_node(name) : no_such_volume(name));
}

bool VirtualActions::is_on_node(const ObjectName& object, const std::string& node) {
  return view_.leader() != kNoNode && scenario::is_on_node(*view_.state(), object, node);
}

// ---- The supervisor -----------------------------------------------------------------------------

// All faults end, every member is asked to leave, and a late one is killed.
control::Task<> VirtualActions::take_down() {
  cluster_.set_down(true);
  faults_.injector().heal_all();
  world_.note(action_note(incident::Action::Kind::kStopCluster));
  world_.power().reset();
  const std::vector<NodeId> members = world_.members();
  for (const NodeId member : members) {
    cluster_.signal(member, control::Signal::kThaw);
    cluster_.signal(member, control::Signal::kLeave);
  }
  const control::Deadline deadline(cluster_, 10 * kSecond);
  co_await deadline.until(
      [&] { return std::ranges::none_of(members, std::bind_front(&sim::World::is_on, &world_)); });
  for (const NodeId member : members) world_.kill(member);
  world_.volume().restart();
}

control::Task<pb::Reply> VirtualActions::bring_up() {
  if (!is_down()) co_return reply_of({Code::kAlreadyExists, "The cluster is already running.", ""});
  cluster_.set_down(false);
  world_.start_all();
  const auto has_joined = [this](NodeId node) {
    const pb::Node* row = view_.node(node);
    if (row == nullptr) return false;
    return is_quarantined(*row, view_.state()->policy_time()) ||
           (row->state() == pb::NODE_UP && world_.is_running(node) &&
            row->incarnation() == world_.process(node)->incarnation());
  };
  const control::Deadline deadline(cluster_);
  const bool is_ready = co_await deadline.until(
      [&] { return view_.leader() != kNoNode && std::ranges::all_of(world_.nodes(), has_joined); });
  co_return is_ready ? pb::Reply() : reply_of({Code::kTimeout, "The cluster did not come up.", ""});
}

}  // namespace failsim::scenario
