// scenario run, lint and list; record is in scenario_record.cc.
#include <algorithm>
#include <iostream>
#include <optional>
#include <set>
#include <utility>

#include <boost/json/value_from.hpp>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "tools/backend/processes/cluster_network.h"
#include "tools/cli/commands/watch_verbs.h"
#include "tools/cli/import_option.h"
#include "tools/cli/listing.h"
#include "tools/cli/scenario_runs.h"
#include "tools/cli/verb.h"
#include "tools/scenario/folder.h"
#include "tools/scenario/index.h"
#include "tools/scenario/outcome.h"

namespace failsim::cli {
namespace {

using scenario::Loaded;
using scenario::Scenario;
using scenario::Verdict;

// Returns share/failsim/scenarios of the installation or build tree that contains this program.
std::optional<fs::path> bundled_scenarios() {
  std::error_code error;
  const fs::path prefix = fs::read_symlink("/proc/self/exe", error).parent_path().parent_path();
  if (error) return std::nullopt;
  const fs::path folder = fs::canonical(prefix / "share/failsim/scenarios", error);
  if (error) return std::nullopt;
  return folder;
}

// Returns the folder of the bundled scenario with this name. Anything that exists or contains a
// slash is a path, and is returned unchanged.
std::string resolve_name(const std::string& name) {
  std::error_code error;
  if (name.find('/') != std::string::npos || fs::exists(name, error)) return name;
  const std::optional<fs::path> bundled = bundled_scenarios();
  if (!bundled) return name;
  std::vector<std::string> names;
  for (const fs::directory_entry& entry : fs::directory_iterator(*bundled, error)) {
    if (!fs::exists(entry.path() / scenario::kScenarioFile, error)) continue;
    if (entry.path().filename() == name) return entry.path().string();
    names.push_back(entry.path().filename().string());
  }
  std::sort(names.begin(), names.end());
  const std::string list =
      "'failsim scenario list' lists the bundled scenarios in " + bundled->string() + ".";
  const std::string guess = did_you_mean(name, {names.begin(), names.end()}, "");
  throw Failure{{Code::kNotFound,
                 "There is no scenario at \"" + shortened(name) +
                     "\", and no bundled scenario has that name.",
                 guess.empty() ? list : guess + " " + list},
                kExitUsage};
}

std::vector<std::string> files_of(const Arguments& arguments) {
  if (arguments.all("PATH").empty()) {
    fail_usage(
        "No scenario was given.",
        "Give a folder, a YAML file or the name of a bundled scenario, such as link-cut-in-move.");
  }
  std::vector<std::string> paths;
  for (const std::string& given : arguments.all("PATH")) paths.push_back(resolve_name(given));
  auto files = scenario::find_scenarios(paths);
  if (!files) throw Failure{files.error(), kExitUsage};
  return files.take();
}

scenario::Import import_of(const Arguments& arguments) {
  if (!arguments.given("--import")) {
    refuse_column_option(arguments);
    refuse_encoding_option(arguments);
    if (!arguments.given("--node-memory")) return {};
    fail_usage("--node-memory works only with --import.",
               "Use the key node-memory in the scenario.");
  }
  whatif::ClusterInput input =
      cluster_in_files(arguments.all("--import"), arguments, /*is_realistic=*/false);
  return {arguments.all("--import"),
          std::make_shared<whatif::ClusterFile>(std::move(*input.cluster)),
          std::move(input.warnings)};
}

struct AllLoaded {
  std::vector<Scenario> scenarios;
  std::vector<std::string> problems;
};

void print_warnings(Context& context, const std::vector<Scenario>& scenarios) {
  std::set<std::string> printed;
  for (const Scenario& one : scenarios) {
    std::vector<std::string> lines = one.imported.warnings;
    for (const scenario::Problem& key : one.warnings) lines.push_back(to_line(one.file, key));
    for (const std::string& line : lines) {
      if (printed.insert(line).second) context.output().message("Warning: " + as_one_line(line));
    }
  }
}

AllLoaded load_files(Context& context, const Arguments& arguments,
                     const std::vector<std::string>& files) {
  const scenario::Import imported = import_of(arguments);
  AllLoaded all;
  for (const std::string& file : files) {
    Loaded loaded = scenario::load(file, imported);
    all.problems.insert(all.problems.end(), loaded.problems.begin(), loaded.problems.end());
    if (loaded.scenario) all.scenarios.push_back(std::move(*loaded.scenario));
  }
  print_warnings(context, all.scenarios);
  return all;
}

// Every scenario, or no run at all: what is wrong with one of them is told before anything starts.
std::vector<Scenario> load_all(Context& context, const Arguments& arguments,
                               const std::vector<std::string>& files) {
  AllLoaded all = load_files(context, arguments, files);
  if (all.problems.empty()) return std::move(all.scenarios);
  std::string last = all.problems.back();
  all.problems.pop_back();
  std::string before;
  for (const std::string& problem : all.problems) before += problem + "\n";
  if (context.json()) last = before + last;  // one error is one object
  for (const std::string& problem : all.problems) context.output().message(problem);
  throw Failure{{Code::kInvalidParameter, last, ""}, kExitUsage};
}

void print_result(const json::object& result) {
  const std::string verdict = text_in(result, "verdict");
  const bool has_failed =
      result.contains("cause") && verdict != scenario::name(Verdict::kInconclusive);
  std::cout << (has_failed ? "FAIL" : verdict) << "  " << as_lines(text_in(result, "name"));
  if (result.contains("cause")) std::cout << ": " << text_in(result, "cause");
  if (result.contains("skipped")) std::cout << ": " << text_in(result, "skipped");
  for (const auto& [key, what] :
       {std::pair("virtual_ms", "of virtual time"), std::pair("real_ms", "on processes")}) {
    if (!result.contains(key)) continue;
    std::cout << "  (" << show_duration_ms(number_in(result, key)) << " " << what << ")";
  }
  std::cout << std::endl;
  for (const json::value& line : array_in(result, "lead_up"_opt)) {
    std::cerr << "    " << as_lines(plain(line)) << '\n';
  }
  for (const json::value& violation : array_in(result, "violations"_opt)) {
    std::cerr << "  " << text_in(violation.as_object(), "label") << ": "
              << as_lines(text_in(violation.as_object(), "text")) << '\n';
  }
  if (result.contains("note")) std::cerr << "  " << text_in(result, "note") << '\n';
  if (result.contains("error")) {
    print_error(error_from_json(object_in(result, "error")), false);
  }
  if (result.contains("directory")) {
    std::cerr << "  The cluster's logs and recordings are in " << text_in(result, "directory")
              << ".\n";
  }
}

int run_and_print(Context& context, const Arguments& arguments,
                  const std::vector<Scenario>& scenarios) {
  json::array results;
  Verdict worst = Verdict::kPass;
  bool has_error = false;
  const auto add = [&](json::object result) {
    worst = scenario::worse(worst, static_cast<Verdict>(number_in(result, "exit"_opt)));
    result.erase("exit");
    has_error = has_error || result.contains("error");
    if (!context.json()) print_result(result);
    results.push_back(std::move(result));
  };
  run_scenarios(scenarios, arguments.text("--on") == "processes", arguments, add);
  if (context.json()) context.output().data(results);
  // The verdict of a run matters more than an error of failsim beside it.
  return worst == Verdict::kPass && has_error ? kExitInternal : static_cast<int>(worst);
}

void refuse_contradictions(const Arguments& arguments) {
  const std::string world = arguments.text("--on");
  const bool on_processes = world == "processes";
  if (!on_processes && world != "virtual") {
    fail_usage("--on cannot be \"" + shortened(world) + "\".", "Give virtual or processes.");
  }
  for (const char* virtual_only : {"--rewrite", "--verbose", "--require-events"}) {
    if (!on_processes || !arguments.flag(virtual_only)) continue;
    fail_usage(std::string(virtual_only) + " works only in simulation.",
               "Leave it out, or leave out --on processes.");
  }
  if (arguments.flag("--rewrite") && arguments.flag("--require-events")) {
    fail_usage("--rewrite cannot be combined with --require-events.", "Give one of them.");
  }
  if (arguments.flag("--netns") && !on_processes) {
    fail_usage("--netns works only on real processes.", "Add --on processes.");
  }
}

// Of a lone file nothing can be pinned.
void refuse_lone_files(const Arguments& arguments, const std::vector<std::string>& files) {
  for (const char* option : {"--rewrite", "--require-events"}) {
    if (!arguments.flag(option)) continue;
    for (const std::string& file : files) {
      if (scenario::pins_events(file)) continue;
      fail_usage(
          std::string(option) + " needs a scenario.yaml in its own folder, not " + file + ".",
          "Leave the option out, or move the file into its own folder as scenario.yaml.");
    }
  }
}

int run(Context& context, const Arguments& arguments) {
  refuse_contradictions(arguments);
  if (arguments.flag("--netns")) {
    if (const auto error = ClusterNetwork::try_out()) fail(*error);
  }
  const std::vector<std::string> files = files_of(arguments);
  refuse_lone_files(arguments, files);
  const std::vector<Scenario> scenarios = load_all(context, arguments, files);
  if (wants_page(arguments, {"--on", "--jobs", "--timeout", "--report", "--rewrite",
                             "--require-events", "--verbose"})) {
    if (scenarios.size() != 1) fail_usage("--ui shows one scenario.", "Name its folder or file.");
    return static_cast<int>(watch::watch_virtual(scenarios[0], {}, announcer(context, arguments)));
  }
  return run_and_print(context, arguments, scenarios);
}

// What is wrong with them is the answer here, and no error.
int lint_as_json(Context& context, const Arguments& arguments,
                 const std::vector<std::string>& files) {
  const AllLoaded all = load_files(context, arguments, files);
  context.output().data(json::object{{"scenarios", files.size()},
                                     {"ready", all.scenarios.size()},
                                     {"problems", json::value_from(all.problems)}});
  return all.problems.empty() ? 0 : kExitUsage;
}

int lint(Context& context, const Arguments& arguments) {
  const std::vector<std::string> files = files_of(arguments);
  if (context.json()) return lint_as_json(context, arguments, files);
  const std::size_t count = load_all(context, arguments, files).size();
  context.output().message(counted(count, "scenario") + (count == 1 ? " is" : " are") +
                           " ready to run.");
  return 0;
}

int list_scenarios(Context& context, const Arguments& arguments) {
  if (arguments.flag("--markdown") && context.json()) {
    fail_usage("--markdown cannot be combined with --output json.", "Give one of them.");
  }
  const std::optional<fs::path> bundled = bundled_scenarios();
  const bool lists_bundled = bundled && !arguments.given("PATH");
  const std::vector<Scenario> scenarios =
      load_all(context, arguments,
               files_of(lists_bundled ? arguments.with("PATH", bundled->string()) : arguments));
  if (arguments.flag("--markdown")) {
    std::cout << scenario::index_page(scenarios);
    return 0;
  }
  json::array rows;
  for (const Scenario& one : scenarios) {
    rows.push_back(json::object{{"name", one.name},
                                {"nodes", one.topology.nodes},
                                {"steps", one.steps.size()},
                                {"world", one.virtual_only ? "virtual" : "any"},
                                {"sentence", one.sentence},
{"description", one.description},
                                {"file", one.file}});
  }
  print_list(context, arguments,
             {.columns = {"name", "nodes", "steps", "world", "sentence"},
              .if_none = "There are no scenarios."},
             rows);
  return 0;
}

}  // namespace

std::vector<Verb> scenario_verbs() {
  const Argument paths = repeated_positional("PATH",
                                             "A scenario folder, a directory of scenario folders, "
                                             "a YAML file, or the name of a bundled scenario");
  const Argument imports =
      repeated_option("--import", "FILE",
                      "Start from a cluster file or from CSV files, like `failsim up --import`");
  const Argument node_memory =
      option("--node-memory", "SIZE",
             "With --import: the memory of the nodes for which the files give none");
  return {
      {"scenario",
       "Run, lint, list and record test scenarios",
       {},
       "  failsim scenario run link-cut-in-move\n",
       nullptr},
      {"scenario run",
       "Run scenarios in simulation or on real processes, and check the results. In simulation, "
       "each scenario runs twice",
       {paths,
        option("--on", "BACKEND", "Where to run: virtual (simulation) or processes", "virtual"),
        imports, column_option(), encoding_option(), node_memory,
        option("--jobs", "COUNT", "The number of scenarios to run in parallel", "1"),
        option("--timeout", "DURATION", "The wall-clock time limit for each scenario", "10m"),
        optional_option("--report", "DIR",
                        "Write a report into the folder `runs`, or into the folder given as "
                        "`--report=DIR`. A failed run always gets a report"),
        flag("--netns", "With --on processes: use network namespaces, like `failsim up --netns`"),
        flag("--ui", "Watch one simulated scenario on the dashboard"), print_flag(),
        flag("--rewrite", "Update the file `events.expected` for the scenarios that pass"),
        flag("--require-events", "Fail a scenario that has no file `events.expected`"),
        flag("--verbose", "Print the full trace on standard error")},
       "  failsim scenario run link-cut-in-move\n"
       "  failsim scenario run cancel-in-setup --report\n"
       "  failsim scenario run owner-killed --on processes\n"
       "  failsim scenario run tests/scenarios --output json\n",
       run},
      {"scenario lint",
       "Check scenarios for errors without running them",
       {paths, imports, column_option(), encoding_option(), node_memory},
       "  failsim scenario lint tests/scenarios\n",
       lint},
      {"scenario list",
       "List scenarios; by default, the bundled ones",
       {paths,
        flag("--markdown",
             "Print the list as a Markdown page, with the scenarios grouped by kind of fault"),
        where_option(), select_option()},
       "  failsim scenario list\n  failsim scenario list --where \"name LIKE '%quorum%'\"\n",
       list_scenarios},
      scenario_record_verb(),
  };
}

}  // namespace failsim::cli
