#include "tools/cli/evidence_source.h"

#include "cluster/base/units.h"
#include "node/incident/evidence_json.h"
#include "tools/backend/operations/cluster_evidence.h"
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

}  // namespace

incident::Evidence chosen_evidence(Context& context) {
  return cluster_evidence(context.directory_or_last_stopped());
}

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

}  // namespace failsim::cli
