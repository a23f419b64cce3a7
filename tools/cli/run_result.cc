#include "tools/cli/run_result.h"

#include <chrono>
#include <iostream>
#include <memory>
#include <utility>

#include <boost/json/serialize.hpp>
#include <boost/json/value_from.hpp>

#include "node/incident/evidence_json.h"
#include "node/incident/render.h"
#include "tools/base/files.h"
#include "tools/check/report/run_directory.h"
#include "tools/check/report/run_recorder.h"
#include "tools/scenario/yaml.h"

namespace failsim::cli {

json::object result_of(const scenario::Scenario& run, const scenario::Outcome& outcome) {
  json::array violations;
  for (const invariants::Violation& violation : outcome.violations) {
    violations.push_back(json::object{{"label", violation.label},
                                      {"at_ms", violation.at / kMillisecond},
                                      {"text", violation.text}});
  }
  return {{"name", run.name},
          {"verdict", json::string(scenario::name(outcome.verdict))},
          {"exit", static_cast<int>(outcome.verdict)},
          {"violations", std::move(violations)},
          {"coverage", json::value_from(outcome.coverage)},
          {"evaluations", json::value_from(outcome.evaluations)}};
}

std::string report_place(const Arguments& arguments, const scenario::Outcome& outcome) {
  if (!arguments.given("--report") && outcome.verdict == scenario::Verdict::kPass) return "";
  const std::string chosen = arguments.text("--report");
  return chosen.empty() ? "runs" : chosen;
}

std::optional<Error> write_report(
    const scenario::Scenario& run, const scenario::Outcome& outcome, const char* world,
    const std::string& replay, const std::string& runs,
    const std::function<Result<incident::Evidence>(history::Sink&)>& tell) {
  history::RunRecorder::About about;
  about.run.title = run.name;
  about.run.world = world;
  about.run.replay = replay;
  about.options = json::serialize(json::object{
      {"world", world}, {"scenario", run.name}, {"seed", run.seed}, {"nodes", run.topology.nodes}});
  about.scenario = run.file.empty() ? scenario::to_yaml(run) : read_file(run.file).value_or("");
  auto created =
      history::RunRecorder::create(runs, std::chrono::system_clock::now(), std::move(about));
  if (!created) return created.error();
  const std::unique_ptr<history::RunRecorder> recorder = created.take();
  const Result<incident::Evidence> evidence = tell(*recorder);
  std::optional<Error> error =
      evidence ? add_evidence(*recorder, evidence.value()) : evidence.error();
  const auto page = recorder->finish(outcome.violations, outcome.evaluations);
  if (!page) return page.error();
  std::cerr << "The report of " << run.name << " is " << page.value().string()
            << ": open it in a browser.\n";
  if (!error && outcome.verdict != scenario::Verdict::kPass) {
    std::cerr << "See what happened and why: failsim explain incident "
              << shell_word(recorder->directory().string()) << "\n";
  }
  return error;
}

std::optional<Error> add_evidence(history::RunRecorder& recorder,
                                  const incident::Evidence& evidence) {
  recorder.set_incidents(json::serialize(incident::to_json(incident::account_of(evidence))));
  const auto written = history::write_run_file(recorder.directory() / incident::kEvidenceFile,
                                               encode_evidence(evidence));
  return written ? std::nullopt : std::optional(written.error());
}

}  // namespace failsim::cli
