#include "tools/scenario/processes/process_actions.h"

#include <csignal>

#include <sys/wait.h>

#include "cluster/request/commands.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/computers.h"
#include "tools/backend/client/migration_control.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/client/tasks.h"
#include "tools/backend/launcher.h"
#include "tools/backend/operations/aimed_fault.h"
#include "tools/backend/operations/members.h"
#include "tools/backend/operations/node_commands.h"
#include "tools/base/errors.h"
#include "tools/base/spawn.h"
#include "tools/scenario/action_plan.h"
#include "tools/scenario/fault_text.h"
#include "tools/scenario/own_names.h"
#include "tools/scenario/processes/action_requests.h"

namespace failsim::cli {
namespace {

using scenario::Version;

// `node start` and `node stop` of version 1, which refuse less and wait less than the command line.
void perform_unchecked(const scenario::Action& action, std::uint32_t number, Client& client) {
  const std::string& node = action.words[0];
  if (action.verb == "node stop") {
    // What is left there is started elsewhere, as the scenario will see.
    drain_for_stop(client, node, std::chrono::milliseconds(scenario::kDrainLimit / kMillisecond));
    shut_down(client, number, {});
  }
  const Start how = action.has("--force-quorum")     ? Start::kForcingQuorum
                    : action.has("--prevent-quorum") ? Start::kPreventingQuorum
                                                     : Start::kAsUsual;
  const bool runs_as_asked = how == Start::kAsUsual && runs_service(client.directory(), number);
  if (action.verb == "node start" && !runs_as_asked) {
    start_node(client.directory(), client.description(), number, kActionLimit, how);
  }
}

void perform_node_action(const scenario::Action& action, Client& client, Version version) {
  const std::string& node = action.words[0];
  const std::uint32_t number = node_number(client.directory(), node);
  if (action.verb == "node kill") {
    cut_power(client.directory(), number);
  } else if (action.verb == "node cancel-shutdown") {
    cancel_shutdown(client.directory(), number);
  } else if (version == Version::k1) {
    perform_unchecked(action, number, client);
  } else if (action.verb == "node start") {
    run_node_start(client, action);
  } else {
    run_node_stop(client, action);
  }
}

json::value get_object(Client& client, const ObjectName& object) {
  return client.get("/v1/" + std::string(name(object.kind)) + "s/" + percent_encoded(object.name));
}

bool is_at_destination(const scenario::Action& action, Client& client) {
  const std::string destination = scenario::destination_of(action);
  if (destination.empty()) return false;
  const ObjectKind kind = action.verb == "migrate" ? ObjectKind::kVm : ObjectKind::kGroup;
  const json::value row = get_object(client, {kind, action.words[0]});
  return text_in(row.as_object(), "owner_node") == destination &&
         is_null_in(row.as_object(), "job_id");
}

json::value perform_part(scenario::Action action, const NewestJobs& jobs, Client& client,
                         Version version) {
  if (action.verb == "down") {
    if (action.has("--offline") && client.directory().processes()) take_groups_offline(client);
    take_down(client.directory());
    return nullptr;
  }
  if (action.verb == "cluster stop") return stop_all_nodes(client, action.has("--service"));
  if (action.verb == "cluster start") return start_all_nodes(client, action.has("--service"));
  if (scenario::is_of_launcher(action.verb)) {
    perform_node_action(action, client, version);
    return nullptr;
  }
  if (const auto state = request::requested_state_of_command(action.verb)) {
    return suspend_or_resume(client, action.words[0], *state);
  }
  if (version != Version::k1 && is_at_destination(action, client)) return nullptr;
  if (action.verb == "node add" && action.words.empty()) {
    action.words.push_back(text_in(quorum_of(client), "next_node"));
  }
  if (action.verb == "node add" && version == Version::k1 &&
      client.directory().is_evicted(request::node_named(action.words[0]))) {
    fail(scenario::reuse_needs_version_2(action.words[0]));
  }
  const auto call = api_call_of(
      action,
      [&jobs](const std::string& vm) {
        const auto job = jobs.find(vm);
        return job == jobs.end() ? 0 : job->second;
      },
      client.directory().names());
  if (!call) fail(call.error());
  json::value answer = client.write(call.value());
  // A step that does not wait for the job's state has succeeded once its request is accepted.
  if (flag_in(call.value().body, "no_wait") &&
      enum_value_in(answer.as_object(), "return_value") ==
          static_cast<std::uint32_t>(ReturnValue::kTransitionStarted)) {
    answer.at("return_value").at("value") = 0;
  }
  if (action.verb == "node add" || action.verb == "node evict" || action.verb == "quorum set") {
    follow_members(client, action.verb == "node add" ? action.words[0] : "");
  }
  return answer;
}

json::value perform_with_fault(const scenario::Action& action, const fault::MigrationFault& fault,
                               Client& client, Version version) {
  AimedFault aimed(client, action.words[0], fault);
  aimed.adjust = [version](fault::Order order) {
    return scenario::fault_to_inject(std::move(order), version);
  };
  const std::uint64_t job = action.verb == "migrate"
                                ? task_in(perform_part(action, {}, client, version))
                                : aimed.job_under_way();
  aimed.strike(job);
  return json::object{{"task", job}};
}

}  // namespace

Performed result_of_call(const std::function<json::value()>& call) {
  try {
    return {Code::kOk, "", call()};
  } catch (const Failure& failure) {
    return {failure.error.code, failure.error.message, nullptr};
  }
}

Performed perform_action(const scenario::Action& action, const NewestJobs& jobs, Client& client,
                         Version version) {
  const auto fault = fault::migration_fault_of(action);
  if (!fault) return {fault.error().code, fault.error().message, nullptr};
  if (const auto& aimed = fault.value()) {
    return result_of_call([&] { return perform_with_fault(action, *aimed, client, version); });
  }
  const scenario::ActionPlan plan = scenario::plan_of(action);
  for (const ObjectName& object : plan.required) {
    Performed found = result_of_call([&] { return get_object(client, object); });
    if (found.code != Code::kOk) return found;
  }
  Performed result;
  for (const scenario::Action& part : plan.parts) {
    Performed one = result_of_call([&] { return perform_part(part, jobs, client, version); });
    if (result.code == Code::kOk) result = std::move(one);
    if (result.code != Code::kOk && plan.stops_at_refusal) break;
  }
  return result;
}

// The runner has threads by now, so it cannot fork a supervisor. It runs `failsim up` instead.
std::future<Performed> bring_up(const ClusterDirectory& directory, bool netns) {
  if (directory.supervised()) {
    std::promise<Performed> refused;
    refused.set_value({Code::kAlreadyExists, "The cluster is already running.", nullptr});
    return refused.get_future();
  }
  std::vector<std::string> command = {fs::read_symlink("/proc/self/exe").string(), "up",
                                      "--output=json", "--dir", directory.path().string()};
  command.emplace_back("--exit-with=parent");
  if (netns) command.emplace_back("--netns");
  const pid_t supervisor = spawn(command, directory.supervisor_log());
  return std::async(std::launch::async, [directory, supervisor] {
    const auto is_ready = [&directory] { return fs::exists(directory.endpoints_file()); };
    poll_until_true(2 * kActionLimit,
                    [&] { return is_ready() || ::waitpid(supervisor, nullptr, WNOHANG) != 0; });
    if (is_ready()) return Performed{};
    return Performed{Code::kTimeout,
                     "The cluster did not come up: " + last_line(directory.supervisor_log()),
                     nullptr};
  });
}

}  // namespace failsim::cli
