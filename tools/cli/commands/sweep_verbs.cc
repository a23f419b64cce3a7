// The command `fault sweep`.
#include <algorithm>
#include <array>

#include "cluster/base/units.h"
#include "tools/analysis/sweep/report.h"
#include "tools/analysis/sweep/sweep.h"
#include "tools/cli/import_option.h"
#include "tools/cli/launch_options.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

constexpr std::uint64_t kMostSweepJobs = 64;

// The options of `up` that describe the cluster of a sweep.
std::vector<Argument> sweep_cluster_arguments() {
  constexpr std::string_view kShared[] = {"--import", "-n,--nodes",  "--sites",   "--networks",
                                          "--name",   "--set",       "--profile", "--node-memory",
                                          "--strict", "--realistic", "--s2d"};
  std::vector<Argument> arguments = up_arguments();
  std::erase_if(arguments,
                [&](const Argument& one) { return std::ranges::count(kShared, one.name) == 0; });
  return arguments;
}

// The arguments that decide how a run goes. The command that repeats a run has them, too.
std::vector<Argument> sweep_run_arguments() {
  std::vector<Argument> arguments = sweep_cluster_arguments();
  arguments.insert(
      arguments.end(),
      {flag("--winrm", "Serve WinRM, and give the command an Ansible inventory"),
       sandbox_memory_option(),
       option("--setup", "COMMAND",
              "A shell command that prepares the cluster once, before all runs"),
       repeated_option("--expect", "CONDITION",
                       "A condition that must be true at the end of every run; may be repeated"),
       repeated_option("--always", "CONDITION",
                       "A condition that must be true throughout every run; may be repeated"),
       repeated_option(
           "--check", "COMMAND",
           "A shell command that must exit with 0 at the end of every run; may be repeated"),
       flag("--rerun",
            "If the command fails, run it again without faults, and check that it repairs the "
            "cluster"),
       option("--timeout", "DURATION",
              "The time limit of the command (default: 5 minutes for the baseline, then three "
              "times the baseline plus 30 s plus --for)"),
       option("--for", "DURATION",
              "How long a node stays dead, quorum is lost, or a slow answer takes", "3s")});
  return arguments;
}

std::vector<Argument> sweep_arguments() {
  std::vector<Argument> arguments = {
      repeated_positional(kCommandArgument, "The command and its arguments, after `--`")};
  for (const Argument& argument : sweep_run_arguments()) arguments.push_back(argument);
  arguments.insert(
      arguments.end(),
      {repeated_option(
           "--only", "CASE",
           "Run only this case, such as pauseNode/HV02:refused or 3:refused; may be repeated"),
       flag("--pairs", "After the single faults, add a second fault to each run that passed"),
       option("--budget", "DURATION",
              "Start no run after this time. The most different cases run first"),
       option("--jobs", "COUNT", "The number of clusters that run cases in parallel", "1"),
       option("--shard", "I/N", "Divide the cases into N shards, and run only shard number I"),
       repeated_option("--merge", "FILE",
                       "Run nothing, but merge the JSON output of shards; repeat it for each"),
       option("--report", "DIR", "The folder in which the report's directory is created", "runs")});
  return arguments;
}

std::string replay_words(const Context& context, const Arguments& arguments) {
  std::string words;
  if (!context.options().directory.empty())
    words = "--dir " + shell_word(context.options().directory) + " ";
  for (const Argument& argument : sweep_run_arguments()) {
    const std::string name = argument.name.substr(argument.name.find("--"));
    if (!arguments.given(name)) continue;
    if (argument.kind == Argument::Kind::kFlag) {
      words += name + " ";
      continue;
    }
    for (const std::string& value : arguments.all(name))
      words += name + " " + shell_word(value) + " ";
  }
  words += "--";
  for (const std::string& word : arguments.all(kCommandArgument)) words += " " + shell_word(word);
  return words;
}

std::chrono::milliseconds sweep_time(const Arguments& arguments, const std::string& option,
                                     Duration most) {
  const Duration time = arguments.duration(option);
  if (time >= kMillisecond && time <= most) return std::chrono::milliseconds(time / kMillisecond);
  fail_usage(option + " must be between 1 ms and " +
                 show_duration_ms(static_cast<std::uint64_t>(most / kMillisecond)) + ".",
             "");
}

// Every cluster has the same seed, so the IDs in requests are the same in every run.
std::function<void(const ClusterDirectory&)> sweep_launcher(Context& context, Arguments arguments) {
  std::optional<whatif::ClusterFile> file;
  if (arguments.given("--import")) file = file_to_import(context, arguments);
  if (!arguments.given("--name")) arguments.set("--name", {file ? file->name : "failsim"});
  if (arguments.given("--winrm")) arguments.set("--winrm", {"0"});
  arguments.set("--seed", {"1"});
  LaunchOptions launch = launch_options(context, arguments);
  launch.intercepts = true;
  return [&context, file, launch](const ClusterDirectory& directory) mutable {
    launch.directory = directory;
    if (file) return import_cluster(context, *file, launch, Life::kUntilCallerEnds);
    launch_in_background(launch, Life::kUntilCallerEnds);
  };
}

sweep::Options sweep_options(Context& context, const Arguments& arguments) {
  sweep::Options options;
  options.command = arguments.all(kCommandArgument);
  if (options.command.empty()) {
    fail_usage(
        "`failsim fault sweep` needs a command after `--`.",
        "Write it like: failsim fault sweep --import cluster.yaml -- pwsh ./Patch-Cluster.ps1");
  }
  options.setup = arguments.text("--setup");
  options.expect = arguments.all("--expect");
  options.always = arguments.all("--always");
  options.checks = arguments.all("--check");
  options.reruns = arguments.flag("--rerun");
  if (arguments.given("--timeout"))
    options.timeout = sweep_time(arguments, "--timeout", kMaximumDuration);
  if (arguments.given("--budget"))
    options.budget = sweep_time(arguments, "--budget", kMaximumDuration);
  options.fault_duration = sweep_time(arguments, "--for", kHour);
  options.time_limit = context.options().time_limit;
  options.only = arguments.all("--only");
  options.has_pairs = arguments.flag("--pairs");
  options.jobs = arguments.count("--jobs", 1, kMostSweepJobs);
  if (arguments.given("--shard")) std::tie(options.shard, options.shards) = shard_in(arguments);
  if (arguments.given("--shard") && arguments.given("--only"))
    fail_usage("--only and --shard both choose cases.", "Give one of them.");
  if (!context.options().directory.empty()) {
    if (options.jobs > 1)
      fail_usage("--dir is the directory of one cluster, but --jobs needs several.",
                 "Leave out one of them.");
    options.directory = context.directory();
  }
  options.runs = arguments.text("--report");
  options.replay = replay_words(context, arguments);
  options.launch = sweep_launcher(context, arguments);
  return options;
}

json::object merged_sweep(const Arguments& arguments) {
  for (const Argument& argument : sweep_arguments()) {
    const std::string name = argument.name.substr(argument.name.find(',') + 1);
    if (name == "--merge" || name == "--report" || !arguments.given(name)) continue;
    fail_usage("--merge runs nothing, so it takes no " + name + ".",
               "Write it like: failsim fault sweep --merge 1.json --merge 2.json");
  }
  return sweep::write_report(sweep::merge_results(arguments.all("--merge")),
                             arguments.text("--report"), {});
}

int run_fault_sweep(Context& context, const Arguments& arguments) {
  Output& output = context.output();
  const json::object result =
      arguments.given("--merge")
          ? merged_sweep(arguments)
          : sweep::run_sweep(sweep_options(context, arguments),
                             [&output](const std::string& line) { output.message(line); });
  if (context.json()) {
    output.data(result);
  } else {
    output.line(sweep::baseline_sentence(result));
    for (const std::string& line : sweep::summary_lines(result)) output.line(line);
    output.message("The report is " + text_in(result, "report") + ": open it in a browser.");
  }
  return sweep::exit_code_of(result);
}

}  // namespace

std::vector<Verb> sweep_verbs() {
  return {{"fault sweep",
           "Find out where your own script breaks: run it once for each of its requests and each "
           "fault (see docs/how-to/sweep.md)",
           sweep_arguments(),
           "  failsim fault sweep --import cluster.yaml -- pwsh ./Patch-Cluster.ps1\n"
           "  failsim fault sweep --setup 'failsim vm create web --start' --rerun -- ./move.sh\n"
           "  failsim fault sweep --import cluster.yaml --winrm --budget 10m -- ansible-playbook "
           "patch.yaml\n"
           "  failsim fault sweep --merge 1.json --merge 2.json\n",
           run_fault_sweep}};
}

}  // namespace failsim::cli
