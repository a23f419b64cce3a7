// The commands `explain incident` and `explain migration`.
#include <sstream>

#include "node/incident/page.h"
#include "node/incident/render.h"
#include "tools/cli/evidence_source.h"
#include "tools/cli/page_option.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

incident::Evidence evidence_asked_for(Context& context, const Arguments& arguments) {
  return arguments.given("DIRECTORY") ? evidence_in(context, arguments.text("DIRECTORY"))
                                      : chosen_evidence(context);
}

int print_explanation(Context& context, const std::optional<OutputFile>& page,
                      const json::object& account, const std::string& text) {
  if (page) page->write(incident::page_of(account));
  if (context.json()) {
    context.output().data(account);
  } else {
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) context.output().line(line);
  }
  if (page)
    context.output().message("The page is " + page->path().string() + ": open it in a browser.");
  return 0;
}

int explain_incident(Context& context, const Arguments& arguments) {
  since_time(arguments, 0);  // A malformed time is reported before anything is read.
  const std::optional<OutputFile> page = page_asked_for(arguments, kAccountPage);
  const incident::Evidence evidence = evidence_asked_for(context, arguments);
  const json::object account = incident::to_json(
      incident::account_of(evidence, since_time(arguments, present_of(evidence))));
  return print_explanation(context, page, account, incident::account_text(account));
}

int explain_migration(Context& context, const Arguments& typed) {
  const std::string first = typed.text("VM");
  const bool has_only_path = !typed.given("DIRECTORY") && first.find('/') != std::string::npos;
  const Arguments arguments = has_only_path ? typed.with("DIRECTORY", first).with("VM", "") : typed;
  const std::optional<OutputFile> page = page_asked_for(arguments, kAccountPage);
  const auto found =
      incident::migration_account_of(evidence_asked_for(context, arguments), arguments.text("VM"));
  if (!found) fail(found.error());
  const json::object account = incident::to_json(found.value());
  return print_explanation(context, page, account, incident::migration_text(account));
}

}  // namespace

std::vector<Verb> incident_verbs() {
  const Argument directory = optional_positional(
      "DIRECTORY", "Explain the run, the cluster or the scenario in this directory");
  const Argument page =
      option("--page", "FILE", "Also write the account, with a timeline, to this HTML file");
  return {
      {"explain incident",
       "Show what happened and why, even if the cluster has no quorum or has stopped",
       {directory,
        option("--since", "TIME",
               "Leave out what ended before this time in UTC, such as 14:02, or before a recent "
               "period, such as 10m"),
        page},
       "  failsim explain incident\n  failsim explain incident --since 10m --page incident.html\n"
       "  failsim explain incident runs/latest\n",
       explain_incident},
      {"explain migration",
       "Show the steps of one live migration, and why it failed or took long",
       {optional_positional(
            "VM", "The name of a VM, or the ID of a job. The default is the latest migration"),
        directory, page},
       "  failsim explain migration web\n  failsim explain migration 2 runs/latest\n",
       explain_migration}};
}

}  // namespace failsim::cli
