#include "tools/cli/scenario_runs.h"

#include <chrono>
#include <cstdlib>
#include <iostream>
#include <optional>
#include <utility>

#include <unistd.h>

#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "tools/backend/tie.h"
#include "tools/check/wording.h"
#include "tools/cli/run_result.h"
#include "tools/cli/side_by_side.h"
#include "tools/scenario/folder.h"
#include "tools/scenario/processes/process_judge.h"
#include "tools/scenario/processes/process_run.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::cli {
namespace {

using scenario::Outcome;
using scenario::Scenario;
using scenario::Verdict;
using std::chrono::milliseconds;

// On processes a run ends itself, in order; this is for one that cannot.
constexpr milliseconds kLastResort{120'000};

// What failsim itself could not do is told beside the result, and hides nothing of it.
void add_error(json::object& result, const std::optional<Error>& error) {
  if (error) result["error"] = cli::to_json(*error);
}

// Adds the cause of a failure, and the steps and events before it, to result_of().
json::object explained_result(const Scenario& run, const Outcome& outcome) {
  json::object result = result_of(run, outcome);
  if (!run.description.empty()) result["description"] = run.description;
  if (outcome.verdict == Verdict::kPass) return result;
  result["cause"] = scenario::cause_of(outcome);
  result["lead_up"] = json::array(outcome.lead_up.begin(), outcome.lead_up.end());
  return result;
}

std::string replay_line(const Scenario& run, const Arguments& arguments) {
  std::string line = "failsim scenario run " + shell_word(run.file);
  for (const std::string option : {"--import", "--column", "--encoding", "--node-memory"}) {
    for (const std::string& value : arguments.all(option))
      line += " " + option + " " + shell_word(value);
  }
  return line;
}

// Renews the expected events, or compares with them. Returns a note where there are none.
std::optional<std::string> look_at_events(const Scenario& run, const Arguments& arguments,
                                          Outcome& outcome, std::optional<Error>& error) {
  if (arguments.flag("--rewrite")) {
    const fs::path path = fs::path(run.file).replace_filename(scenario::kEventsFile);
    const bool is_new = !fs::exists(path);
    const auto written = scenario::rewrite_events(run.file, outcome);
    if (!written) error = written.error();
    if (!written || !is_new) return std::nullopt;
    return path.string() + " is written. Later runs must have the same events.";
  }
  const std::optional<std::string> note = scenario::check_events(run.file, outcome);
  if (!note || !arguments.flag("--require-events")) return note;
  outcome.add("events", *note);
  return std::nullopt;
}

json::object run_virtual(const Scenario& run, const Arguments& arguments) {
  scenario::VirtualRunOptions options;
  if (arguments.flag("--verbose")) options.trace_lines = &std::cerr;
  Outcome outcome = scenario::run_virtual_twice(run, options);
  std::optional<std::string> note;
  std::optional<Error> error;
  // The events of what fails tell nothing more.
  if (outcome.verdict == Verdict::kPass) note = look_at_events(run, arguments, outcome, error);
  if (const std::string runs = report_place(arguments, outcome); !runs.empty()) {
    const auto failed = write_report(run, outcome, "virtual", replay_line(run, arguments), runs,
                                     [&run](auto& sink) {
                                       scenario::VirtualRunOptions recorded;
                                       recorded.sink = &sink;
                                       incident::Evidence evidence;
                                       recorded.evidence = &evidence;
                                       scenario::run_virtual(run, recorded);
                                       return evidence;
                                     });
    if (failed) error = failed;
  }
  json::object result = explained_result(run, outcome);
  result["virtual_ms"] = outcome.duration / kMillisecond;
  result["trace_hash"] = std::to_string(outcome.trace_hash);
  if (note) result["note"] = *note;
  add_error(result, error);
  return result;
}

milliseconds timeout_of(const Arguments& arguments) {
  return milliseconds(arguments.duration("--timeout") / kMillisecond);
}

// /var/tmp is on a disk where /tmp may be memory, and nodes sync what they write.
fs::path temporary_directory() {
  const char* chosen = std::getenv("TMPDIR");
  const fs::path parent = fs::current_path() / (chosen != nullptr ? chosen : "/var/tmp");
  if (::access((parent / ".").c_str(), W_OK) != 0) {
    fail_errno("Creating a temporary directory failed", "Set TMPDIR to a writable directory.");
  }
  // The launch creates the directory, so that it is removed if this process is killed.
  return parent / ("failsim-scenario-" + random_hex(8));
}

json::object run_in_directory(const Scenario& run, const Arguments& arguments) {
  const fs::path place = temporary_directory();
  const ClusterDirectory directory(place / "cluster");
  const ProcessStory story =
      run_on_processes(run, directory, timeout_of(arguments), arguments.flag("--netns"));
  const Outcome outcome = judge_process_run(directory, story, nullptr);
  json::object result = explained_result(run, outcome);
  if (const std::string runs = report_place(arguments, outcome); !runs.empty()) {
    const std::string replay = replay_line(run, arguments) + " --on processes" +
                               (arguments.flag("--netns") ? " --netns" : "");
    add_error(result, write_report(run, outcome, "processes", replay, runs, [&](auto& sink) {
                judge_process_run(directory, story, &sink);
                return story.evidence;
              }));
  }
  if (const std::vector<std::string>& keys = run.simulation_keys; !keys.empty()) {
    result["note"] = "These keys tune the simulation, and had no effect on real processes: " +
                     list_of({keys.begin(), keys.end()}) + ".";
  }
  result["real_ms"] = outcome.duration / kMillisecond;
  untie(directory);
  if (outcome.verdict == Verdict::kPass) {
    fs::remove_all(place);
  } else {
    result["directory"] = directory.path().string();
  }
  return result;
}

// A run that gave no result: ended by the clock, or by itself.
json::object lost(const Scenario& run, const ChildEnd& end, milliseconds timeout) {
  Outcome outcome;
  if (end.timed_out) {
    outcome.add("timeout", run.name + " had not ended after " +
                               show_duration_ms(static_cast<std::uint64_t>(timeout.count())) + ".");
  } else {
    outcome.add("crash", "The process of the run " + end.how + ".");
  }
  return explained_result(run, outcome);
}

json::object with_advice(const Scenario& run, json::object result) {
  if (!run.names_version_1 || !result.contains("cause")) return result;
  const std::string before = result.contains("note") ? text_in(result, "note") + "\n  " : "";
  result["note"] = before + scenario::advice_for_version_1(run.file);
  return result;
}

}  // namespace

void run_scenarios(const std::vector<Scenario>& scenarios, bool on_processes,
                   const Arguments& arguments, const std::function<void(json::object)>& add) {
  std::vector<const Scenario*> played;
  for (const Scenario& one : scenarios) {
    const auto reason = on_processes ? reason_to_skip(one) : std::nullopt;
    if (!reason) played.push_back(&one);
    if (reason) add({{"name", one.name}, {"verdict", "skipped"}, {"skipped", *reason}});
  }
  std::optional<Failure> failure;
  milliseconds timeout = timeout_of(arguments);
  if (on_processes) timeout += kLastResort;
  side_by_side(
      played.size(), arguments.count("--jobs", 1, 64), timeout,
      [&](std::size_t i) {
        return on_processes ? run_in_directory(*played[i], arguments)
                            : run_virtual(*played[i], arguments);
      },
      [&](std::size_t i, const ChildEnd& end) {
        if (end.failure) {
          failure = end.failure;
        } else if (end.result) {
          add(with_advice(*played[i], *end.result));
        } else if (end.timed_out || !on_processes) {
          add(with_advice(*played[i], lost(*played[i], end, timeout)));
        } else {  // no member runs there: it is the runner that failed
          failure = unexpected("the process that ran " + played[i]->name + " " + end.how);
        }
      });
  if (failure) throw *failure;
}

}  // namespace failsim::cli
