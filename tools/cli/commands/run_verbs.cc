// The command `run`.
#include <iostream>

#include "node/incident/phrases.h"
#include "node/incident/render.h"
#include "tools/analysis/sweep/report/result.h"
#include "tools/analysis/sweep/report/text.h"
#include "tools/analysis/sweep/single_run.h"
#include "tools/cli/sweep_options.h"

namespace failsim::cli {
namespace {

std::string duration_sentence(const json::object& run, const sweep::Options& options) {
  const auto time = [](const json::value& milliseconds) {
    return incident::span_text(milliseconds.to_number<Duration>() * kMillisecond);
  };
  const auto ending = [&time](const json::object& end) {
    const json::value& exit = end.at("exit");
    return (exit.is_null() ? "was stopped" : "exited with " + plain(exit)) + " after " +
           time(end.at("duration_ms"));
  };
  std::string text = (options.script ? "The script " : "The command ") + ending(run);
  if (const json::object* second = run.at("second_run").if_object())
    text += ", and its second run " + ending(*second);
  return text + (options.is_virtual
                     ? " of virtual time, which took " + time(run.at("real_ms")) + " to simulate."
                     : ".");
}

std::string real_time_sentence(const json::array& waits) {
  std::string causes;
  for (const json::value& one : waits) {
    const std::string program = plain(one.at("program"));
    causes += (causes.empty() ? "" : "; ") + plain(one.at("wait"));
    if (!program.empty()) causes += " in the process `" + program + "`";
  }
  return "Virtual time had to follow real time, so a replay may differ. The " +
         std::string(waits.size() == 1 ? "cause was " : "causes were ") + causes + ".";
}

void print_single_run(Output& output, const json::object& run, const sweep::Options& options) {
  const std::string printed = sweep::text_at(run, "output");
  if (!printed.empty()) output.line(printed.ends_with('\n') ? "" : "\n");
  if (const json::object* account = run.at("account").if_object()) {
    if (!options.service) output.line(duration_sentence(run, options));
    output.line(incident::account_text(*account, 0, SIZE_MAX));
  }
  if (const json::object* account = run.at("account_after_healing").if_object())
    output.line(incident::account_text(*account, 0, SIZE_MAX));
  if (const json::array& waits = run.at("real_time_waits").as_array(); !waits.empty())
    output.line(real_time_sentence(waits));
  for (const std::string& line : sweep::outcome_lines(run)) output.line(line);
  if (!run.at("prompt").as_string().empty()) output.message("Answer the prompt with --answer.");
  output.message("The report is " + sweep::text_at(run, "report") + ": open it in a browser.");
}

int run_program_once(Context& context, const Arguments& arguments) {
  const sweep::Options options = program_options(context, arguments, "run");
  const sweep::SingleRunEnd end =
      sweep::run_single(options, arguments.all("--fault"), [&context](std::string_view text) {
        if (!context.json()) std::cout << text << std::flush;
      });
  if (context.json()) {
    context.output().data(end.row);
  } else {
    print_single_run(context.output(), end.row, options);
  }
  return end.exit;
}

}  // namespace

std::vector<Verb> run_verbs() {
  return {{"run",
           "Run your own script or service once on a temporary cluster, and show how long it takes "
           "and which "
           "outages it causes (see docs/how-to/run.md)",
           program_arguments(
               {repeated_option("--fault", "FAULT",
                                "A case of a sweep, such as 2:migration-fails, or a fault such as "
                                "'kill HV02 at=5m for=10m'; a fault may be repeated")}),
           "  failsim run --import vms.csv --script Patch-Cluster.ps1\n"
           "  failsim run --import vms.csv --script Patch-Cluster.ps1 --fault 'kill HV02 at=5m'\n"
           "  failsim run --service redis.yaml --fault db/4s:blackout\n"
           "  failsim run --import vms.csv --on virtual --fault 2:migration-fails -- ./patch.sh\n",
           run_program_once}};
}

}  // namespace failsim::cli
