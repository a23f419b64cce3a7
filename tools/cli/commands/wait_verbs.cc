// The command `wait`, which waits for a condition of the scenario language. It uses the parser of
// scenarios, and observes the cluster as a scenario on real processes does.
#include <chrono>
#include <optional>

#include <boost/algorithm/string/join.hpp>

#include "cluster/base/units.h"
#include "tools/cli/verb.h"
#include "tools/scenario/command_step.h"
#include "tools/scenario/processes/condition_wait.h"
#include "tools/scenario/processes/wait_command.h"

namespace failsim::cli {
namespace {

scenario::Condition typed_condition(Context& context, const std::string& text) {
  auto parsed = scenario::parse_condition(text, nullptr, context.names());
  // Without a cluster, its node names are unknown. The missing cluster is the cause to report.
  if (!parsed && parsed.error().next.find("name of a node") != std::string::npos)
    context.description();
  return observable_condition(std::move(parsed));
}

int wait_for_condition(Context& context, const Arguments& arguments) {
  const Duration timeout = arguments.duration("--timeout");
  std::optional<std::uint64_t> since;
  if (arguments.given("--since")) since = arguments.count("--since", 0, UINT64_MAX);
  const std::string text = boost::join(arguments.all("CONDITION"), " ");
  const scenario::Condition condition = typed_condition(context, text);

  if (!context.client().directory().supervised())
    context.client().get("/v1/status");  // It reports that nothing runs.
  const json::object waited = wait_until_met(context.client(), condition, timeout, since);
  if (context.json()) context.output().data(waited);
  context.output().message("The condition is met, after a wait of " +
                           show_duration_ms(number_in(waited, "waited_ms")) + ".");
  return 0;
}

}  // namespace

std::vector<Verb> wait_verbs() {
  return {{"wait",
           "Wait until a condition is met. The exit code is 124 if the timeout expires first",
           {some_positionals("CONDITION",
                             "A condition as in scenarios (see docs/reference/scenarios.md)"),
            option("--timeout", "DURATION", "How long to wait; 0 checks the condition once",
                   scenario::kDefaultWaitTimeout),
            option("--since", "NUMBER",
                   "Let `event()` count the events after this event number (default: the events "
                   "that occur during the wait)")},
           "  failsim wait 'vm(web).owner != node-1' --timeout 30s\n"
           "  failsim wait 'node(node-2).state == Up and cluster.quorum'\n"
           "  failsim wait 'count(vm(*).state != Running) == 0' --timeout 5m\n",
           wait_for_condition}};
}

}  // namespace failsim::cli
