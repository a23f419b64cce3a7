#include "tools/scenario/processes/wait_command.h"

#include "cluster/base/units.h"
#include "tools/scenario/command_step.h"
#include "tools/scenario/processes/condition_wait.h"

namespace failsim::cli {

json::object wait_until_met(const Client& client, const scenario::Condition& condition,
                            Duration timeout, std::optional<std::uint64_t> since) {
  ConditionWait waiting(client.directory(), client.description(), condition, since);
  const std::optional<Duration> waited = waiting.run(timeout);
  if (!waited) {
    fail(Code::kTimeout,
         "The condition was not met within " +
             show_duration_ms(static_cast<std::uint64_t>(timeout / kMillisecond)) + ": " +
             waiting.values_text() + ".",
         "See: failsim status");
  }
  return {{"condition", to_text(condition)}, {"waited_ms", *waited / kMillisecond}};
}

json::object serve_wait(const Client& client, const WaitRequest& request) {
  const scenario::Condition condition = observable_condition(
      scenario::parse_condition(request.condition, nullptr, client.directory().names()));
  const Duration usual = parse_duration(scenario::kDefaultWaitTimeout).value();
  return wait_until_met(client, condition, request.timeout.value_or(usual), request.since);
}

}  // namespace failsim::cli
