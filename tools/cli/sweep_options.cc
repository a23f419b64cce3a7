#include "tools/cli/sweep_options.h"

#include <algorithm>

#include <boost/algorithm/string/join.hpp>

#include "cluster/base/units.h"
#include "tools/analysis/sweep/driver/invariant_probe.h"
#include "tools/analysis/sweep/program/mocks.h"
#include "tools/analysis/sweep/replay/replay_line.h"
#include "tools/backend/cluster_file/import.h"
#include "tools/backend/virtual/virtual_backend.h"
#include "tools/cli/build_commit.h"
#include "tools/cli/import_option.h"
#include "tools/cli/launch_options.h"
#include "tools/cli/service_option.h"

namespace failsim::cli {
namespace {

// The options of `up` that describe the cluster of a sweep.
std::vector<Argument> sweep_cluster_arguments() {
  constexpr std::string_view kShared[] = {"--import",  "-n,--nodes",  "--sites",   "--networks",
                                          "--name",    "--set",       "--profile", "--node-memory",
                                          "--strict",  "--realistic", "--s2d",     "--column",
                                          "--encoding"};
  std::vector<Argument> arguments = up_arguments();
  std::erase_if(arguments,
                [&](const Argument& one) { return std::ranges::count(kShared, one.name) == 0; });
  return arguments;
}

// These arguments decide how a run goes. The command that repeats a run has them, too.
std::vector<Argument> sweep_run_arguments() {
  std::vector<Argument> arguments = {
      option("--script", "FILE",
             "Run this PowerShell file in a sandbox that emulates Windows, with a copy of its "
             "folder"),
      option("--service", "FILE",
             "Test the services of this file in VMs, with its workload and its check, instead of a "
             "program (see docs/reference/services.md)"),
      option("--run-on", "NODE", "Run the script on this node instead of a management computer"),
      option("--mocks", "FILE",
             "Load the functions of this PowerShell file into every PowerShell of the run, as "
             "stand-ins for commands that failsim lacks"),
      repeated_option(
          "--answer", "[PROMPT=]TEXT",
          "Answer the prompts that contain PROMPT, or the other prompts in order; may be repeated"),
      option("--on", "BACKEND",
             "`virtual` skips time while the program waits, and `processes` runs real processes "
             "(default: virtual, but processes for --service)")};
  std::ranges::move(sweep_cluster_arguments(), std::back_inserter(arguments));
  arguments.insert(
      arguments.end(),
      {flag("--no-realistic", "Use the profile `fast` instead of the newest Windows Server's"),
       flag("--winrm", "Serve WinRM, and give the command an Ansible inventory"),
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
       repeated_option("--allow", "NAME",
                       "Accept the finding that a report shows with this name, such as intended "
                       "harm or an expected refusal; may be repeated"),
       option("--timeout", "DURATION",
              "The program fails unless it ends within this time, on the cluster's clock. The "
              "default limit only makes a run inconclusive. A service gets this long to start and "
              "to recover"),
       option("--for", "DURATION",
              "How long the fault of a case lasts (default: 3 s, or longer for some faults; see "
              "docs/reference/sweep.md)")});
  return arguments;
}

// The answers are left out, because only the runs reveal which of them are passwords.
std::string replay_words(const Context& context, const Arguments& arguments,
                         const sweep::Secrets& secrets) {
  std::vector<std::string> words;
  if (!context.options().directory.empty()) words = {"--dir", context.options().directory};
  for (const Argument& argument : sweep_run_arguments()) {
    const std::string name = argument.key();
    if (!arguments.given(name) || name == "--answer") continue;
    if (argument.kind == Argument::Kind::kFlag) {
      words.push_back(name);
      continue;
    }
    for (const std::string& value : arguments.all(name)) words.insert(words.end(), {name, value});
  }
  if (arguments.flag("--rerun")) words.emplace_back("--rerun");
  if (arguments.given(kCommandArgument)) words.emplace_back("--");
  for (const std::string& word : arguments.all(kCommandArgument))
    words.push_back(secrets.redacted_argument(word));
  for (std::string& word : words) word = sweep::pastable_word(word);
  return boost::join(words, " ");
}

void refuse_placeholders(const Arguments& arguments) {
  for (const std::string name : {"--answer", "--setup", "--check", kCommandArgument}) {
    for (const std::string& value : arguments.all(name)) {
      if (value.find(sweep::kRedacted) == std::string::npos) continue;
      fail_usage(
          (name.starts_with("--") ? "The value of " + name : "An argument after `--`") +
              " contains " + sweep::kRedacted +
              ", the placeholder for a password or another text that a report must not show.",
          "Replace the placeholder with what you gave in the original command.");
    }
  }
}

void read_services(const Arguments& arguments, sweep::Options& options) {
  for (const std::string name :
       {"--script", "--run-on", "--mocks", "--answer", "--winrm", "--expect", "--always", "--check",
        "--rerun", "--interrupt", "--twice", "--pairs", "--baseline", kCommandArgument}) {
    if (!arguments.given(name)) continue;
    fail_usage(
        "--service cannot be combined with " + (name.starts_with("--") ? name : "a command") + ".",
        "Leave one of them out.");
  }
  if (arguments.text("--on") == "virtual")
    fail_usage("Services need real time, so they cannot run with --on virtual.", "Leave it out.");
  options.service = sweep::read_service_file(arguments.text("--service"));
  if (options.service->workload.empty() || options.service->check.empty()) {
    fail_usage(arguments.text("--service") + " needs the keys workload and check for a verdict.",
               "Without them, only `failsim up --service` can use it.");
  }
}

void read_program(const Arguments& arguments, const std::string& verb, sweep::Options& options) {
  refuse_placeholders(arguments);
  if (arguments.given("--service")) return read_services(arguments, options);
  options.secrets->add_from_arguments(arguments.all(kCommandArgument));
  for (const std::string& answer : arguments.all("--answer")) {
    const std::size_t equals = answer.find('=');
    options.answers.push_back(
        {equals == std::string::npos ? "" : answer.substr(0, equals), answer.substr(equals + 1)});
  }
  if (arguments.given("--script")) {
    options.script = {arguments.text("--script"), arguments.all(kCommandArgument),
                      arguments.text("--run-on"), sandbox_memory(arguments),
                      arguments.flag("--strict")};
    return;
  }
  options.command = arguments.all(kCommandArgument);
  if (options.command.empty()) {
    fail_usage(
        "`failsim " + verb + "` needs --script, --service, or a command after `--`.",
        "Write it like: failsim " + verb + " --import cluster.yaml --script Patch-Cluster.ps1");
  }
  if (arguments.given("--run-on"))
    fail_usage("--run-on needs --script, because a command runs on this machine.", "Leave it out.");
}

// Every cluster has the same seed, so the IDs in requests are the same in every run.
Arguments as_arguments_of_up(Arguments arguments,
                             const std::optional<sweep::ServiceFile>& services) {
  if (!arguments.given("--on")) arguments.set("--on", {services ? "processes" : "virtual"});
  if (services) arguments = with_nodes_for(*services, arguments);
  if (arguments.flag("--no-realistic") && arguments.flag("--realistic"))
    fail_usage("--no-realistic contradicts --realistic.", "Give one of them.");
  if (!arguments.flag("--no-realistic") && !services) arguments.set("--realistic", {});
  if (arguments.flag("--no-realistic") && !arguments.given("--profile"))
    arguments.set("--profile", {std::string(kFastProfile)});
  if (arguments.given("--winrm")) arguments.set("--winrm", {"0"});
  arguments.set("--seed", {"1"});
  return arguments;
}

void check_run_on(const std::string& typed, CreationOptions cluster,
                  const std::optional<whatif::ClusterFile>& file) {
  if (file) whatif::take_creation_options_from(*file, cluster);
  const NodeId node = cluster.names.find_node(typed);
  if (node != kNoNode && node <= cluster.nodes) return;
  fail_usage("--run-on: the cluster has no node \"" + shortened(typed) + "\".",
             "Name a node such as " + cluster.names.node(1) + ".");
}

// Standard input cannot be read twice, so the cluster itself stands for it.
std::string imported_text(const Arguments& arguments, const whatif::ClusterFile& file) {
  std::string text;
  for (const std::string& path : arguments.all("--import"))
    text += fs::is_regular_file(path) ? read_file(path).value_or("")
                                      : whatif::to_cluster_file(file.state, file.names);
  return text;
}

void read_cluster(Context& context, Arguments arguments, sweep::Options& options) {
  std::optional<whatif::ClusterFile> file;
  if (arguments.given("--import")) {
    file = file_to_import(context, arguments);
    options.imported = imported_text(arguments, *file);
    if (!file->described.vm_sizes) {
      fail_usage("The file lacks the VM of a role, so a run could not tell whether the role fits.",
                 "Add the VM to the file, and remove the file's warning about it.");
    }
  } else {
    refuse_column_option(arguments);
    if (!options.script && !options.mocks) refuse_encoding_option(arguments);
  }
  if (!arguments.given("--name")) arguments.set("--name", {file ? file->name : "failsim"});
  LaunchOptions launch = launch_options(context, arguments);
  if (arguments.given("--run-on")) check_run_on(arguments.text("--run-on"), launch.birth, file);
  launch.intercepts = !options.service;
  options.is_virtual = launch.birth.is_virtual;
  if (options.is_virtual)
    launch.make_backend = virtual_backend_factory(sweep::make_invariant_probe);
  options.launch = [&context, file, launch](const ClusterDirectory& directory,
                                            std::int64_t start_time_ns) mutable {
    launch.directory = directory;
    if (launch.birth.is_virtual) launch.birth.start_time_ns = start_time_ns;
    if (file) return import_cluster(context, *file, launch, Life::kUntilCallerEnds);
    launch_in_background(launch, Life::kUntilCallerEnds);
  };
}

}  // namespace

std::vector<Argument> program_arguments(const std::vector<Argument>& more) {
  std::vector<Argument> arguments = {repeated_positional(
      kCommandArgument, "After `--`: the command and its arguments, or the arguments of --script")};
  std::ranges::move(sweep_run_arguments(), std::back_inserter(arguments));
  arguments.insert(arguments.end(), more.begin(), more.end());
  arguments.push_back(
      option("--report", "DIR", "The folder in which the report's directory is created", "runs"));
  return arguments;
}

sweep::Options program_options(Context& context, const Arguments& arguments,
                               const std::string& verb) {
  sweep::Options options;
  read_program(arguments, verb, options);
  options.encoding = chosen_encoding(arguments);
  if (arguments.given("--mocks"))
    options.mocks = sweep::read_mocks(arguments.text("--mocks"), options.encoding);
  options.setup = arguments.text("--setup");
  options.expect = arguments.all("--expect");
  options.always = arguments.all("--always");
  options.checks = arguments.all("--check");
  options.allowed = arguments.all("--allow");
  if (arguments.given("--timeout"))
    options.timeout = sweep_time(arguments, "--timeout", kMaximumDuration);
  if (arguments.given("--for")) options.fault_duration = sweep_time(arguments, "--for", kHour);
  options.time_limit = context.options().time_limit;
  if (!context.options().directory.empty()) options.directory = context.directory();
  options.runs = arguments.text("--report");
  options.replay = replay_words(context, arguments, *options.secrets);
  options.build = std::string(FAILSIM_VERSION " ").append(build_commit());
  read_cluster(context, as_arguments_of_up(arguments, options.service), options);
  return options;
}

std::chrono::milliseconds sweep_time(const Arguments& arguments, const std::string& option,
                                     Duration most) {
  const Duration time = arguments.duration(option);
  if (time >= kMillisecond && time <= most) return std::chrono::milliseconds(time / kMillisecond);
  fail_usage(option + " must be between 1 ms and " +
                 show_duration_ms(static_cast<std::uint64_t>(most / kMillisecond)) + ".",
             "");
}

}  // namespace failsim::cli
