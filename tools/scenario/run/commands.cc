#include "tools/scenario/run/commands.h"

#include "cluster/request/commands.h"
#include "tools/control/computers.h"
#include "tools/control/drain.h"
#include "tools/control/migrations.h"
#include "tools/control/nodes.h"
#include "tools/scenario/action_plan.h"
#include "tools/scenario/own_names.h"
#include "tools/scenario/requests.h"

namespace failsim::scenario {
namespace {

control::Task<pb::Reply> change_members(CommandTarget& target, Action action) {
  const control::Quorum quorum = target.cluster().quorum();
  if (action.verb == "node add" && action.words.empty()) action.words.push_back(quorum.next_node);
  const Result<pb::Request> request = request_of(action, kLastNode, nullptr, quorum.names);
  if (!request) cli::fail(request.error());
  co_return co_await control::change_members(target.cluster(), request.value());
}

control::Task<pb::Reply> perform_part(CommandTarget& target, Action action) {
  control::Cluster& cluster = target.cluster();
  const std::string& verb = action.verb;
  pb::Reply reply;
  if (verb == "down") {
    if (action.has("--offline") && !target.is_down())
      co_await control::take_groups_offline(cluster, false);
    co_await target.take_down();
  } else if (verb == "cluster stop") {
    co_await control::stop_all_nodes(cluster, action.has("--service"));
  } else if (verb == "cluster start") {
    co_await control::start_all_nodes(cluster, action.has("--service"));
  } else if (is_of_launcher(verb)) {
    co_await control::run_node_command(cluster, action);
  } else if (verb == "node add" || verb == "node evict" || verb == "quorum set") {
    reply = co_await change_members(target, action);
  } else if (const auto state = request::requested_state_of_command(verb)) {
    co_await control::suspend_or_resume(cluster, action.words[0], *state);
  } else {
    const std::string destination = destination_of(action);
    if (destination.empty() || !target.is_on_node(moved_object(action), destination))
      reply = co_await target.send(action);
  }
  co_return reply;
}

control::Task<pb::Reply> perform_with_fault(CommandTarget& target, Action action,
                                            fault::MigrationFault fault) {
  control::AimedFault aimed = co_await control::aim_fault(target.cluster(), action.words[0], fault);
  pb::Reply reply;
  reply.set_task(aimed.job_under_way);
  if (action.verb == "migrate") reply = co_await perform_part(target, action);
  if (reply.code() == 0)
    co_await control::strike(target.cluster(), std::move(aimed), reply.task(), nullptr);
  co_return reply;
}

}  // namespace

pb::Reply reply_of(const Error& error) {
  pb::Reply reply;
  reply.set_code(static_cast<std::uint32_t>(error.code));
  reply.set_message(error.message);
  reply.set_next(error.next);
  return reply;
}

control::Task<pb::Reply> perform_command(CommandTarget& target, Action action) {
  try {
    const auto fault = fault::migration_fault_of(action);
    if (!fault) cli::fail(fault.error());
    if (const auto& aimed = fault.value())
      co_return co_await perform_with_fault(target, action, *aimed);
    const ActionPlan plan = plan_of(action);
    for (const ObjectName& object : plan.required) target.require(object);
    pb::Reply result;
    for (const Action& part : plan.parts) {
      pb::Reply reply;
      try {
        reply = co_await perform_part(target, part);
      } catch (const cli::Failure& failure) {
        reply = reply_of(failure.error);
      }
      if (result.code() == 0) result = reply;
      if (result.code() != 0 && plan.stops_at_refusal) break;
    }
    co_return result;
  } catch (const cli::Failure& failure) {
    co_return reply_of(failure.error);
  }
}

}  // namespace failsim::scenario
