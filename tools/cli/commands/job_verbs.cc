// job list, show, get-error and request-state-change: Msvm_MigrationJob.
#include <algorithm>
#include <limits>

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "cluster/migration/outcome_words.h"
#include "node/model/classes.h"
#include "tools/cli/listing.h"
#include "tools/cli/verb.h"
#include "tools/scenario/requests.h"

namespace failsim::cli {
namespace {

std::uint64_t job_id(const Arguments& arguments) {
  return arguments.count("ID", 1, std::numeric_limits<std::uint64_t>::max());
}

// A number as it is, however reserved: the job's answer to it is the documented one.
std::uint64_t requested_state(const Arguments& arguments) {
  const std::string text = arguments.text("STATE");
  if (const auto named = scenario::requested_state_named(text)) return *named;
  if (const auto number = parse_count(text, 0, UINT32_MAX)) return number.value();
  fail_usage("STATE: \"" + shortened(text) + "\" is not a valid requested state.",
             "Give a number, or Start, Suspend, Terminate, Kill or Service.");
}

// A CIM interval goes to the job as it was typed; a duration is turned into one.
json::value timeout_period(const Arguments& arguments) {
  if (!arguments.given("--timeout")) return nullptr;
  const std::string text = arguments.text("--timeout");
  if (scenario::is_interval(text)) return json::value(text);
  return json::value(format_interval(arguments.duration("--timeout")));
}

std::string job_target(const Arguments& arguments) {
  return "/v1/jobs/" + std::to_string(job_id(arguments));
}

std::string job_state_word(const json::object& job) {
  return std::string(outcome_word(enum_name_in(job, "job_state")));
}

Listing job_listing() {
  return {.columns = {{"job_id", "job"},
                      "vm",
                      {"job_state", "state", job_state_word},
                      "percent_complete",
                      {"destination_host", "destination"},
                      {"elapsed_time", "elapsed"}},
          .if_none = "There are no jobs. Each migration creates one: failsim migrate VM --to NODE",
          .type = &model::kJob,
          .name_key = "vm",
          .state_key = "job_state",
          .node_keys = {"destination_host"}};
}

int show_job(Context& context, const Arguments& arguments) {
  const json::object job = context.client().get(job_target(arguments)).as_object();
  print_details(context,
                {{"job_id", "job"},
                 {"vm", "VM"},
                 {"job_state", "state", job_state_word},
                 "percent_complete",
                 {"destination_host", "destination"},
                 "cancellable",
                 {"start_time", "started"},
                 {"elapsed_time", "elapsed"},
                 {"error_description", "error"}},
                job);
  const json::array& requests = array_in(job, "requests");
  if (context.json() || requests.empty()) return 0;
  context.output().line("");
  context.output().table_of(requests,
                            {"time", "requested_state", "return_value", "deadline", "outcome"});
  return 0;
}

int get_error(Context& context, const Arguments& arguments) {
  const json::value answer = context.client().get(job_target(arguments) + "/error");
  const json::object result = answer.is_object() ? answer.get_object() : json::object{};
  if (context.json()) {
    context.output().data(result);
  } else if (is_null_in(result, "error")) {
    context.output().message("The job has not failed.");
  } else {
    context.output().fields(object_in(result, "error"));
  }
  return 0;
}

int request_state_change(Context& context, const Arguments& arguments) {
  const std::string target = job_target(arguments) + "/request-state-change";
  const json::object body = {{"requested_state", requested_state(arguments)},
                             {"timeout", timeout_period(arguments)}};
  const json::value answer = context.client().write("POST", target, body);
  json::object result = answer.is_object() ? answer.get_object() : json::object{};
  const int exit = enum_value_in(result, "return_value") == 0 ? 0 : kExitFailed;
  if (context.json()) {
    context.output().data(result);
    return exit;
  }
  const Error error = error_from_json(object_in(result, "error"_opt));
  result.erase("error");
  context.output().fields(result);
  if (!error.message.empty()) throw Failure{error, exit};
  return exit;
}

}  // namespace

std::vector<Verb> job_verbs() {
  const Argument id = positional("ID", "The job ID of a migration");
  return {
      {"job",
       "Inspect and control migration jobs (Msvm_MigrationJob)",
       {},
       "  failsim job list\n  failsim job request-state-change 7 Suspend\n",
       nullptr},
      list_verb("job list", "List the migration jobs", job_listing(), rows_at("/v1/jobs")),
      {"job show",
       "Show a migration job and the outcome of each state change request",
       {id},
       "  failsim job show 7\n",
       show_job},
      {"job get-error",
       "Show why a migration job failed (Msvm_MigrationJob.GetError)",
       {id},
       "  failsim job get-error 7\n",
       get_error},
      {"job request-state-change",
       "Request a state change of a migration job (Msvm_MigrationJob.RequestStateChange)",
       arguments_of("job request-state-change", {}),
       "  failsim job request-state-change 7 Suspend --timeout 5s\n"
       "  failsim job request-state-change 7 Start\n"
       "  failsim job request-state-change 7 5 --timeout 2s\n",
       request_state_change},
  };
}

}  // namespace failsim::cli
