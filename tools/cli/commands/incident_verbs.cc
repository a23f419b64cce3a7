// The commands `explain incident` and `explain migration`.
#include <sstream>

#include "cluster/base/units.h"
#include "node/incident/evidence.h"
#include "node/incident/evidence_json.h"
#include "node/incident/page.h"
#include "node/incident/render.h"
#include "tools/backend/operations/cluster_evidence.h"
#include "tools/cli/page_option.h"
#include "tools/cli/verb.h"
#include "tools/scenario/folder.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::cli {
namespace {

// `explore` keeps a run as a scenario, whose simulation is the same every time.
incident::Evidence simulated_evidence(Context& context, const fs::path& file) {
  const scenario::Loaded loaded = scenario::load(file);
  if (!loaded.scenario)
    fail_usage(file.string() + " is not a valid scenario.",
               "See why: failsim scenario lint " + shell_word(file.string()));
  context.output().message("This is a new simulation of " + file.string() + ".");
  incident::Evidence evidence;
  scenario::run_virtual(*loaded.scenario, {.evidence = &evidence});
  return evidence;
}

fs::path only_evidence_of_sweep(const fs::path& folder) {
  std::vector<fs::path> files;
  for (const fs::path& file : files_below(folder, ".json")) {
    if (file.string().ends_with(incident::kEvidenceFile)) files.push_back(file);
  }
  if (files.size() == 1) return files.front();
  if (files.empty())
    fail(Code::kNotFound, "This sweep has kept the evidence of no run.",
         "A sweep keeps it for the runs that do not pass, and for those of --only.");
  fail_usage("This sweep has kept the evidence of " + counted(files.size(), "run") + ".",
             "Name one of the files that sweep.json lists, such as " +
                 shell_word(files.front().string()) + ".");
}

// Reads the directory of a cluster, of a run or of a scenario, or a file with evidence.
incident::Evidence evidence_in(Context& context, const fs::path& path) {
  std::error_code absent;
  const auto has = [&](const fs::path& name) { return fs::is_regular_file(path / name, absent); };
  if (fs::is_regular_file(path, absent))
    return path.extension() == ".yaml" ? simulated_evidence(context, path)
                                       : read_evidence_file(path);
  if (has("cluster.json")) return cluster_evidence(ClusterDirectory(fs::absolute(path / "")));
  if (has(incident::kEvidenceFile)) return read_evidence_file(path / incident::kEvidenceFile);
  if (has("sweep.json")) return read_evidence_file(only_evidence_of_sweep(path));
  if (has("history.jsonl")) {
    fail(Code::kNotFound,
         "The run in " + path.string() +
             " has no evidence.json. An older release wrote it, or it did not finish.",
         "Run the command in its replay.txt again, with --report.");
  }
  if (has(scenario::kScenarioFile))
    return simulated_evidence(context, path / scenario::kScenarioFile);
  fail(Code::kNotFound, "There is no cluster and no run in \"" + shortened(path.string()) + "\".",
       "Give the directory of a cluster, or one such as runs/latest.");
}

incident::Evidence evidence_asked_for(Context& context, const Arguments& arguments) {
  return arguments.given("DIRECTORY") ? evidence_in(context, arguments.text("DIRECTORY"))
                                      : cluster_evidence(context.directory_or_last_stopped());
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
