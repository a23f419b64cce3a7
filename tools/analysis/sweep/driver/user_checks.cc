#include "tools/analysis/sweep/driver/user_checks.h"

#include "cluster/base/units.h"
#include "tools/analysis/sweep/driver/time_limit.h"
#include "tools/analysis/sweep/program/command_program.h"
#include "tools/scenario/processes/condition_wait.h"

namespace failsim::cli::sweep {
namespace {

std::chrono::milliseconds auxiliary_time_limit(const Options& options) {
  return options.is_virtual ? std::chrono::hours(1) : kCommandTimeLimit;
}

}  // namespace

scenario::Condition user_condition(const std::string& text, const ClusterNames& names) {
  return observable_condition(scenario::parse_condition(text, nullptr, names));
}

void check_conditions(const Client& client, const Options& options) {
  const ClusterDirectory& directory = client.directory();
  for (const std::string& text : options.expect) user_condition(text, directory.names());
  for (const std::string& text : options.always)
    ConditionWait(directory, client.description(), user_condition(text, directory.names()),
                  std::nullopt)
        .run(0);
}

void run_setup(const Client& client, const Options& options, const Environment& environment,
               const fs::path& folder) {
  if (options.setup.empty()) return;
  RunClock clock(client.directory());
  const ProgramEnd end =
      run_command({"sh", "-c", options.setup}, environment, auxiliary_time_limit(options), clock,
                  folder, *options.secrets);
  if (end.exit != 0) fail(Code::kInvalidState, "The command of --setup " + ending_text(end), "");
}

std::vector<Problem> failed_expectations(const Client& client, const Options& options,
                                         std::uint64_t since) {
  std::vector<Problem> problems;
  for (const std::string& text : options.expect) {
    ConditionWait condition(client.directory(), client.description(),
                            user_condition(text, client.directory().names()), since);
    std::string reason;
    try {
      if (condition.run(0)) continue;
      reason = condition.values_text();
    } catch (const Failure& failure) {
      if (failure.exit != kExitNotFound) throw;
      reason = failure.error.message.substr(0, failure.error.message.rfind('.'));
    }
    problems.push_back({"expect " + text, "`" + text + "` is false at the end" +
                                              (reason.empty() ? "" : ": " + reason)});
  }
  return problems;
}

std::vector<Problem> failed_checks(RunClock& clock, const Options& options, Environment environment,
                                   const fs::path& folder, int exit) {
  std::vector<Problem> problems;
  environment["FAILSIM_SWEEP_EXIT"] = std::to_string(exit);
  for (const std::string& check : options.checks) {
    const ProgramEnd end = run_command({"sh", "-c", check}, environment,
                                       options.timeout.value_or(auxiliary_time_limit(options)),
                                       clock, folder, *options.secrets);
    if (end.exit != 0)
      problems.push_back(
          {"check " + check, "the check `" + shortened(check) + "` " + ending_text(end)});
  }
  return problems;
}

}  // namespace failsim::cli::sweep
