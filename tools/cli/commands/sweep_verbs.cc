// The command `fault sweep`.
#include <boost/algorithm/string/split.hpp>
#include <boost/algorithm/string/trim.hpp>

#include "cluster/base/units.h"
#include "tools/analysis/sweep/report/report.h"
#include "tools/analysis/sweep/report/text.h"
#include "tools/analysis/sweep/sweep.h"
#include "tools/cli/sweep_options.h"

namespace failsim::cli {
namespace {

constexpr std::uint64_t kMostSweepJobs = 64;
// The runs of services mostly wait.
constexpr std::size_t kServiceJobs = 4;

std::vector<Argument> sweep_arguments() {
  return program_arguments(
      {flag("--rerun",
            "If the command fails, run it again without faults, and check that it repairs the "
            "cluster"),
       repeated_option("--kinds", "FAULTS",
                       "Try only these kinds of faults, separated by commas, such as "
                       "read-fails,node-never-returns"),
       flag("--interrupt", "Also kill the program after each change, and run it again"),
       flag("--twice", "Also run two copies of the program at once"),
       repeated_option(
           "--only", "CASE",
           "Run only this case, such as pauseNode/HV02:refused or 3:refused; may be repeated"),
       option("--baseline", "DIR",
              "Use the baseline of this report if nothing has changed since, and compare the "
              "requests of each run with the recorded ones"),
       flag("--fail-fast", "Start no run after the first one that fails"),
       flag("--pairs", "After the single faults, add a second fault to each run that passed"),
       option("--budget", "DURATION",
              "Start no run after this time. The most different cases run first"),
       option("--jobs", "COUNT",
              "The number of clusters that run cases in parallel; with --service, the default is 4",
              "1"),
       option("--shard", "I/N", "Divide the cases into N shards, and run only shard number I"),
       repeated_option("--merge", "FILE",
                       "Run nothing, but merge the JSON output of shards; repeat it for each")});
}

std::vector<std::string> kinds_asked_for(const Arguments& arguments) {
  std::vector<std::string> kinds;
  for (const std::string& list : arguments.all("--kinds")) {
    std::vector<std::string> names;
    boost::split(names, list, [](char c) { return c == ','; });
    for (const std::string& name : names) kinds.push_back(boost::trim_copy(name));
  }
  return kinds;
}

sweep::Options sweep_options(Context& context, const Arguments& arguments) {
  sweep::Options options = program_options(context, arguments, "fault sweep");
  options.reruns = arguments.flag("--rerun");
  options.kinds = kinds_asked_for(arguments);
  options.interrupts = arguments.flag("--interrupt");
  options.runs_twice = arguments.flag("--twice");
  options.only = arguments.all("--only");
  options.has_pairs = arguments.flag("--pairs");
  options.fails_fast = arguments.flag("--fail-fast");
  if (arguments.given("--baseline")) options.recorded = arguments.text("--baseline");
  if (arguments.given("--budget"))
    options.budget = sweep_time(arguments, "--budget", kMaximumDuration);
  options.jobs = arguments.count("--jobs", 1, kMostSweepJobs);
  if (options.service && !arguments.given("--jobs") && !options.directory)
    options.jobs =
        options.only.empty() ? kServiceJobs : std::min(options.only.size(), kServiceJobs);
  if (arguments.given("--shard")) std::tie(options.shard, options.shards) = shard_in(arguments);
  if (arguments.given("--shard") && arguments.given("--only"))
    fail_usage("--only and --shard both choose cases.", "Give one of them.");
  if (options.directory && options.jobs > 1)
    fail_usage("--dir is the directory of one cluster, but --jobs needs several.",
               "Leave out one of them.");
  return options;
}

json::object merged_sweep(const Arguments& arguments) {
  for (const Argument& argument : sweep_arguments()) {
    const std::string name = argument.key();
    if (name == "--merge" || name == "--report" || !arguments.given(name)) continue;
    fail_usage("--merge runs nothing, so it takes no " + name + ".",
               "Write it like: failsim fault sweep --merge 1.json --merge 2.json");
  }
  return sweep::write_merged_report(arguments.all("--merge"), arguments.text("--report"));
}

std::string replay_sentence(const std::string& name, const json::value& replayed) {
  if (replayed.is_null())
    return "The recorded sweep has no request log of " + name + " to compare with.";
  const std::string start = "The replay of " + name;
  if (!replayed.at("is_identical").as_bool())
    return start + " differs from the recorded run: " + sweep::text_at(replayed, "difference") +
           ".";
  return start + (replayed.at("with_times").as_bool()
                      ? " sent the same requests at the same times."
                      : " asked for the same changes in the same order.");
}

void print_sweep(Output& output, const json::object& result) {
  for (const std::string& line : sweep::summary_lines(result)) output.line(line);
  for (const json::value& run : result.at("runs").as_array()) {
    if (const json::value* replayed = run.as_object().if_contains("replayed"))
      output.line(replay_sentence(sweep::text_at(run, "case"), *replayed));
  }
}

int run_fault_sweep(Context& context, const Arguments& arguments) {
  auto [result, failure] =
      arguments.given("--merge")
          ? sweep::SweepEnd{merged_sweep(arguments)}
          : sweep::run_sweep(sweep_options(context, arguments), !context.json());
  if (!context.json()) print_sweep(context.output(), result);
  const std::string report =
      "The report is " + sweep::text_at(result, "report") + ": open it in a browser.";
  if (failure) {
    failure->error.next += (failure->error.next.empty() ? "" : " ") + report;
    throw Failure(*failure);
  }
  if (context.json()) context.output().data(result);
  context.output().message(report);
  return sweep::exit_code_of(result);
}

}  // namespace

std::vector<Verb> sweep_verbs() {
  return {
      {"fault sweep",
       "Find out where your own script breaks, or your service loses data: run it once for each "
       "fault (see docs/how-to/sweep.md)",
       sweep_arguments(),
       "  failsim fault sweep --import cluster.yaml --script Patch-Cluster.ps1\n"
       "  failsim fault sweep --setup 'failsim vm create web --start' --rerun -- ./move.sh\n"
       "  failsim fault sweep --import cluster.yaml --winrm --budget 10m -- ansible-playbook "
       "patch.yaml\n"
       "  failsim fault sweep --service redis.yaml\n"
       "  failsim fault sweep --merge 1.json --merge 2.json\n",
       run_fault_sweep}};
}

}  // namespace failsim::cli
