// simulate: what seeds draw, in virtual time, with a cluster of a chosen size.
#include <chrono>
#include <functional>
#include <iostream>
#include <limits>
#include <set>

#include <boost/json/value_from.hpp>

#include "tools/analysis/explore/assertion.h"
#include "tools/analysis/explore/draw.h"
#include "tools/analysis/explore/explore.h"
#include "tools/check/verdict.h"
#include "tools/check/wording.h"
#include "tools/cli/commands/watch_verbs.h"
#include "tools/cli/plant.h"
#include "tools/cli/run_result.h"
#include "tools/cli/side_by_side.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

constexpr std::uint64_t kNodesMost = 7;
constexpr std::size_t kReportsMost = 3;  // of many seeds: more would be read by nobody
constexpr std::chrono::milliseconds kNoTimeout{std::chrono::hours(24 * 365)};

// An assertion that fails, and a run that does not end, end a process of its own.
int in_child(const Arguments& arguments, const std::function<int()>& work) {
  std::chrono::milliseconds timeout = kNoTimeout;
  if (arguments.given("--timeout")) {
    timeout = std::chrono::milliseconds(arguments.duration("--timeout") / kMillisecond);
  }
  int exit = kExitInternal;
  const auto run = [&work](std::size_t) { return json::object{{"exit", work()}}; };
  side_by_side(1, 1, timeout, run, [&exit](std::size_t, const ChildEnd& end) {
    if (end.failure) throw *end.failure;
    if (end.result) {
      exit = static_cast<int>(number_in(*end.result, "exit"));
    } else if (end.timed_out) {
      throw Failure{{Code::kTimeout, "The simulation had not ended within its --timeout.",
                     "Give it more time, or fewer seeds."},
                    kExitTimeout};
    } else {
      throw Failure{{Code::kOperationAborted, "The process of the simulation " + end.how + ".",
                     "See the output above, which names the seed."},
                    kExitFailed};
    }
  });
  return exit;
}

// Runs the seed once more: recording changes nothing of a run.
std::optional<Error> report_seed(std::uint64_t seed, const explore::Worlds& worlds,
                                 const scenario::Outcome& outcome, const std::string& runs) {
  const scenario::Scenario drawn = worlds.draw(seed);
  return write_report(drawn, outcome, "virtual", worlds.replay(seed), runs,
                      [&](auto& sink) {
incident::Evidence evidence;
explore::run_drawn(drawn, nullptr, &sink, &evidence);
return evidence; });
}

double seconds(Duration duration) {
  return static_cast<double>(duration) / static_cast<double>(kSecond);
}

// ---- One seed -----------------------------------------------------------------------------------

void show(std::uint64_t seed, const scenario::Scenario& drawn, const scenario::Outcome& outcome,
          Duration wall, Output& output) {
  for (const invariants::Violation& violation : outcome.violations) {
    std::cerr << history::violation_line(violation) << '\n';
  }
  const Duration virtual_seconds = outcome.duration / kSecond;
  const std::string trace = history::hexadecimal(outcome.trace_hash);
  if (!output.json()) {
    return output.line(
        "seed " + std::to_string(seed) + " of " + counted(drawn.topology.nodes, "node") + ": " +
        counted(outcome.violations.size(), "violation") + "; " + std::to_string(virtual_seconds) +
        " virtual seconds in " + history::in_seconds(wall) + ", trace " + trace);
  }
  json::object object = result_of(drawn, outcome);
  object["seed"] = seed;
  object["nodes"] = drawn.topology.nodes;
  object["trace_hash"] = trace;
  object["virtual_seconds"] = virtual_seconds;
  object["wall_seconds"] = seconds(wall);
  output.data(object);
}

int simulate_one(Context& context, const Arguments& arguments, const explore::Worlds& worlds) {
  const std::uint64_t seed =
      arguments.count("--seed", 0, std::numeric_limits<std::uint64_t>::max());
  const scenario::Scenario drawn = worlds.draw(seed);
  explore::tell_failed_assertions();
  explore::now_running(worlds.replay(seed));
  const auto begin = explore::Wall::now();
  const scenario::Outcome outcome =
      worlds.run(drawn, arguments.flag("--verbose") ? &std::cerr : nullptr);
  const std::chrono::nanoseconds wall = explore::Wall::now() - begin;
  show(seed, drawn, outcome, wall.count(), context.output());
  const std::string runs = report_place(arguments, outcome);
  const auto error = runs.empty() ? std::nullopt : report_seed(seed, worlds, outcome, runs);
  if (error) print_error(*error, context.json());
  const bool is_lost = error && outcome.verdict == scenario::Verdict::kPass;
  return is_lost ? kExitInternal : static_cast<int>(outcome.verdict);
}

// ---- Many seeds ---------------------------------------------------------------------------------

void show(const explore::Report& report, const std::set<std::uint64_t>& failed, std::uint64_t nodes,
          bool is_verbose, Output& output) {
  const Duration virtual_seconds = report.virtual_time / kSecond;
  if (output.json()) {
    return output.data(json::object{{"seeds", report.seeds},
                                    {"nodes", nodes},
                                    {"failed_seeds", json::value_from(failed)},
                                    {"virtual_seconds", virtual_seconds},
                                    {"wall_seconds", seconds(report.wall_time)}});
  }
  output.line(counted(report.seeds, "seed") + " of " + counted(nodes, "node") + ", each twice: " +
              std::to_string(failed.size()) + " failed; " + std::to_string(virtual_seconds) +
              " virtual seconds in " + history::in_seconds(report.wall_time));
  if (is_verbose) explore::print_coverage(report, std::cout);
}

int simulate_many(Context& context, const Arguments& arguments, const explore::Worlds& worlds) {
  explore::CampaignOptions options;
  options.seeds = arguments.count("--seeds", 1, 1'000'000'000);
  options.twice_every = 1;
  const explore::Report report = explore::run_campaign(options, {}, worlds, std::cerr);
  explore::print_failures(report, std::cerr);
  std::set<std::uint64_t> failed;  // one may both break a rule and differ from its second run
  for (const explore::Failure& failure : report.failures) {
    if (!failed.insert(*failure.seed).second || failed.size() > kReportsMost) continue;
    const scenario::Outcome outcome = worlds.run(worlds.draw(*failure.seed), nullptr);
    const auto error = report_seed(*failure.seed, worlds, outcome, "runs");
    if (error) print_error(*error, context.json());
  }
  show(report, failed, arguments.count("--nodes", 1, kNodesMost), arguments.flag("--verbose"),
       context.output());
  return explore::exit_status(report, false);
}

int simulate_on_page(Context& context, const Arguments& arguments) {
  const bool is_drawn = arguments.given("--seed");
  const auto nodes = static_cast<std::uint32_t>(
      arguments.count("--nodes", 1, is_drawn ? kNodesMost : scenario::kMostNodes));
  if (!is_drawn) {
    watch::play_virtual(nodes, announcer(context, arguments));
    return 0;
  }
  const auto seed = arguments.count("--seed", 0, std::numeric_limits<std::uint64_t>::max());
  return static_cast<int>(watch::watch_virtual(
      explore::draw(seed, nodes), {.skips_refused_faults = true, .stops_at_violation = true},
      announcer(context, arguments)));
}

int simulate(Context& context, const Arguments& arguments) {
  if (wants_page(arguments, {"--seeds", "--timeout", "--report", "--plant", "--verbose"})) {
    return simulate_on_page(context, arguments);
  }
  if (listed_planted_bugs(arguments)) return 0;
  if (arguments.given("--seed") == arguments.given("--seeds")) {
    fail_usage("`failsim simulate` needs either --seeds N or --seed S.",
               "Write it like: failsim simulate --seeds 100");
  }
  if (arguments.given("--seeds") && arguments.given("--report")) {
    fail_usage(
        "--report requires --seed. With --seeds, every failing seed gets a report automatically.",
        "Leave it out, or give --seed S instead of --seeds.");
  }
  const auto nodes = static_cast<std::uint32_t>(arguments.count("--nodes", 1, kNodesMost));
  const explore::Worlds worlds =
      explore::drawn_worlds("failsim simulate", nodes, plant_of(arguments));
  return in_child(arguments, [&] {
    return arguments.given("--seed") ? simulate_one(context, arguments, worlds)
                                     : simulate_many(context, arguments, worlds);
  });
}

}  // namespace

std::vector<Verb> simulate_verbs() {
  return {
      {"simulate",
       "Simulate a cluster under random faults and check the invariants",
       {option("--seeds", "COUNT",
               "Run the seeds 1 to COUNT, and run each seed twice to check determinism"),
        option("--seed", "SEED", "Run or replay one seed"),
        option("--nodes", "COUNT", "The number of nodes in the cluster", "3"),
        option("--timeout", "DURATION", "The time limit for the whole command (default: none)"),
        optional_option("--report", "DIR",
                        "With `--seed`, write a report into the folder `runs`, or into the folder "
                        "given as `--report=DIR`. A failing seed always gets a report"),
        plant_option(),
        flag("--ui",
             "Open an interactive simulated cluster on the dashboard. With `--seed`, the dashboard "
             "shows the run of the given seed"),
        print_flag(),
        flag(
            "--verbose",
            "With `--seed`, print the full trace. With `--seeds`, print the coverage of the runs")},
       "  failsim simulate --seeds 100\n  failsim simulate --seed 42 --report\n  failsim "
       "simulate --seed 42 --output json\n",
       simulate}};
}

}  // namespace failsim::cli
