// The command `scenario record`, which turns what was done to a cluster into a scenario.
#include <chrono>
#include <iostream>
#include <optional>
#include <utility>

#include <boost/json/value_from.hpp>

#include "cluster/base/units.h"
#include "node/journal/action_journal.h"
#include "node/journal/program_files.h"
#include "storage/recording.h"
#include "tools/analysis/explore/archive.h"
#include "tools/backend/operations/store_content.h"
#include "tools/base/errors.h"
#include "tools/base/files.h"
#include "tools/check/wording.h"
#include "tools/cli/verb.h"
#include "tools/scenario/folder.h"
#include "tools/scenario/new_folder.h"
#include "tools/scenario/session.h"

namespace failsim::cli {
namespace {

using scenario::RecordedSession;
using scenario::Scenario;

// The log of the node that has got furthest, as far as it is agreed. The cluster may be down.
scenario::Session session_of(const ClusterDirectory& directory) {
  const StoreContent furthest = newest_store_content(directory);
  scenario::Session session;
  session.journal = node::ActionJournal(directory.path()).read();
  session.bootstrap = furthest.identity.bootstrap;
  const Recovered& recovered = furthest.recovered;
  if (recovered.log_start.index() != 0) {
    fail(Code::kInvalidData, "The Raft log no longer starts at its first entry.",
         "A session can be recorded only until the cluster first compacts its Raft log, and not "
         "after an import or a conversion.");
  }
  for (const EntryPtr& entry : recovered.entries) {
    if (entry->index() <= recovered.applied) session.entries.push_back(entry);
  }
  return session;
}

std::int64_t begin_of(Context& context, const Arguments& arguments) {
  if (!arguments.given("--since")) return 0;
  return context.client().clock().wall_time().count() - arguments.duration("--since");
}

std::string readme_of(const Scenario& scenario, const ClusterDescription& description,
                      const std::vector<std::string>& remarks) {
  std::string text = "A session with the cluster " + description.name +
                     ", recorded: " + std::to_string(scenario.steps.size()) + " steps.\n";
  if (!remarks.empty()) text += "\nNot recorded:\n\n";
  for (const std::string& remark : remarks) text += "* " + remark + "\n";
  return text;
}

int record(Context& context, const Arguments& arguments) {
  const std::string folder = arguments.text("DIR");
  if (const auto refused = scenario::refuse_folder(folder)) fail(*refused);
  const ClusterDescription description = context.description();
  auto recorded =
      scenario::record_session(session_of(context.directory()), begin_of(context, arguments));
  if (!recorded) fail(recorded.error());
  RecordedSession session = recorded.take();
  for (const ProgramStatus& program : node::read_programs(context.directory().path())) {
    session.remarks.push_back("The guest program of " + program.vm +
                              " is left out, because a scenario cannot run one.");
  }
  for (const std::string& idle : explore::remove_idle_faults(session.scenario)) {
    session.remarks.push_back("The fault \"" + idle +
                              "\" hits nothing in the simulation, and is left out.");
  }
  const auto tried = explore::write_tried(
      folder, session.scenario, readme_of(session.scenario, description, session.remarks));
  if (!tried) fail(tried.error());
  const scenario::Outcome& outcome = tried.value();
  for (const std::string& remark : session.remarks) std::cerr << "failsim: " << remark << '\n';
  const bool passes = outcome.verdict == scenario::Verdict::kPass;
  for (const auto& violation : outcome.violations)
    std::cerr << "failsim: The scenario does not pass: " << violation.text << '\n';
  const std::string file = (fs::path(folder) / scenario::kScenarioFile).string();
  const std::string verdict(scenario::name(outcome.verdict));
  if (context.json()) {
    context.output().data(json::object{{"scenario", file},
                                       {"steps", session.scenario.steps.size()},
                                       {"in_virtual_time", json::string(verdict)},
                                       {"remarks", json::value_from(session.remarks)}});
  } else {
    context.output().message("Recorded " + std::to_string(session.scenario.steps.size()) +
                             " steps into " + file +
                             (passes ? ". The scenario passes in virtual time. Run it"
                                     : ". The scenario does not repeat the session. Try it") +
                             " with: failsim scenario run " + shell_word(folder));
  }
  return static_cast<int>(outcome.verdict);
}

}  // namespace

Verb scenario_record_verb() {
  return {
      "scenario record",
      "Turn the history of a running cluster into a scenario, and run the scenario in simulation",
      {positional("DIR", "The folder to create for the scenario"),
       option("--since", "DURATION", "Include only this recent period, for example 10m")},
      "  failsim scenario record my-scenario\n"
      "  failsim scenario record my-scenario --since 10m\n"
      "  failsim scenario run my-scenario --on processes\n",
      record};
}

}  // namespace failsim::cli
