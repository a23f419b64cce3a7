#include "tools/scenario/processes/process_actions.h"

#include <csignal>

#include "tools/client/errors.h"
#include "tools/client/nodes.h"
#include "tools/launcher/members.h"
#include "tools/scenario/processes/action_requests.h"

namespace failsim::cli {
namespace {

Performed perform_node_action(const scenario::Action& action, Client& client) {
  const std::string& node = action.words[0];
  const std::uint32_t number = node_number(client.directory(), node);
  if (action.verb == "node kill") end_node(client.directory(), node, SIGKILL);
  if (action.verb == "node stop") {
    // What is left there is started elsewhere, as the scenario will see.
    drain_for_stop(client, node, std::chrono::milliseconds(scenario::kDrainLimit / kMillisecond));
    end_node(client.directory(), node, SIGTERM);
  }
  const Start how = action.has("--force-quorum")     ? Start::kForcingQuorum
                    : action.has("--prevent-quorum") ? Start::kPreventingQuorum
                                                     : Start::kAsUsual;
  const bool runs_as_asked = how == Start::kAsUsual && process_of_node(client.directory(), node);
  if (action.verb == "node start" && !runs_as_asked) {
    start_node(client.directory(), client.description(), number, kActionLimit, how);
  }
  return {};
}

}  // namespace

Performed perform_action(const scenario::Action& action, const NewestJobs& jobs, Client& client) {
  try {
    if (scenario::is_of_launcher(action.verb)) return perform_node_action(action, client);
    const auto call = api_call_of(action, [&jobs](const std::string& vm) {
      const auto job = jobs.find(vm);
      return job == jobs.end() ? 0 : job->second;
    });
    if (!call) return {call.error().code, call.error().message, nullptr};
    json::value answer = client.write(call.value());
    if (action.verb == "node add" || action.verb == "node evict" || action.verb == "quorum set") {
      follow_members(client, action.verb == "node add" ? action.words[0] : "");
    }
    return {Code::kOk, "", std::move(answer)};
  } catch (const Failure& failure) {
    return {failure.error.code, failure.error.message, nullptr};
  }
}

}  // namespace failsim::cli
