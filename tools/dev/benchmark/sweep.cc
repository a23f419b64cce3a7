// Measures a reset to a snapshot, what a fault sweep adds to each run on real processes, and how
// much faster than the simulated time it sweeps a PowerShell script.
#include <algorithm>
#include <fstream>

#include <sched.h>

#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/command.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kResets = 9;
constexpr int kVms = 20;
constexpr double kLeastSpeedup = 100;
constexpr const char* kRollingReboot =
    FAILSIM_SOURCE_DIR "/tests/examples/maintenance/Restart-Nodes.ps1";

void measure_resets(const std::string& metric, std::uint32_t nodes, int vms,
                    const std::vector<std::string>& up_options, const Options& options,
                    Report& report) {
  const TestCluster cluster(nodes, up_options, Beats::kDefault);
  std::vector<std::string> create = {"vm", "create", "--modelled", "--memory", "16MiB", "--start"};
  for (int vm = 1; vm <= vms; ++vm) create.push_back("vm" + std::to_string(vm));
  cluster.verb(create);
  cluster.verb({"snapshot", "save", "start"});
  std::vector<double> times(options.count.value_or(kResets));
  for (double& time : times) {
    const VerbResult reset = cluster.try_verb({"reset", "--to", "start"});
    if (reset.exit != 0) cli::fail(Code::kInvalidState, reset.message, "");
    time = reset.seconds * 1e3;
  }
  report.add(std::to_string(nodes) + " nodes, " + std::to_string(vms) + " VMs", metric, times,
             "ms");
}

void measure_overhead(Report& report) {
  const cli::fs::path place = new_directory();
  const Undo undo([&place] { discard(place); });
  const CommandResult swept =
      run_command({beside("failsim"), "fault", "sweep", "--output", "json", "--report",
                   place.string(), "--for", "500ms", "--setup",
                   "failsim vm create $(seq -f vm%g " + std::to_string(kVms) +
                       ") --modelled --memory 16MiB --start",
                   "--", "sh", "-c", "failsim node drain node-2 && failsim node resume node-2"});
  discard(place);
  const std::optional<json::object> result = cli::parse_object(swept.output);
  if (!result) cli::fail(Code::kInvalidState, swept.errors, "");
  std::vector<double> overhead;
  for (const json::value& run : cli::array_in(*result, "runs")) {
    overhead.push_back(static_cast<double>(cli::number_in(run.as_object(), "overhead_ms")));
  }
  const auto baseline =
      static_cast<double>(cli::number_in(cli::object_in(*result, "baseline"), "duration_ms"));
  const double limit = std::max(500.0, baseline / 4);
  report.add("3 nodes, 20 VMs", "sweep_cost_per_run", overhead, "ms", Peer{"limit", limit});
  report.expect(median(overhead) <= limit,
                "a sweep adds at most a quarter of the baseline, or 500 ms, to a run");
}

std::string cluster_file(int nodes, int vms) {
  std::string text = "failsim-cluster: 1\nname: LAB\nsettings: {RebootTime: 3min}\nnodes:\n";
  for (int node = 1; node <= nodes; ++node)
    text += "  HV" + std::to_string(node) + ": {memory: 256GiB}\n";
  text += "vms:\n";
  for (int vm = 0; vm < vms; ++vm) {
    text += "  vm" + std::to_string(vm + 1) + ": {owner: HV" + std::to_string((vm % nodes) + 1) +
            ", memory: 4GiB}\n";
  }
  return text;
}

// Returns the folder of the tests' PowerShell, which it installs if necessary. The tests' settings
// of .NET stay in that shell, because users do not have them.
std::string powershell_folder() {
  const std::string installer = FAILSIM_SOURCE_DIR "/tests/powershell/install.sh";
  const CommandResult result = run_command(
      {"bash", "-c", R"(source "$0" && install_powershell "$1" >&2 && printf %s "${pwsh%/*}")",
       installer, FAILSIM_POWERSHELL_DIR});
  if (result.exit != 0) cli::fail(Code::kInvalidState, result.errors, "");
  return result.output;
}

CommandResult sweep_script(int nodes, int vms, const std::vector<std::string>& options) {
  const cli::fs::path place = new_directory();
  const Undo undo([&place] { discard(place); });
  const std::string cluster = (place / "cluster.yaml").string();
  std::ofstream(cluster) << cluster_file(nodes, vms);
  std::vector<std::string> words = {"sh", "-c", R"(PATH=$0:$PATH exec "$@")", powershell_folder()};
  words.insert(words.end(), {"taskset", "--cpu-list", std::to_string(::sched_getcpu())});
  words.insert(words.end(), {beside("failsim"), "fault", "sweep", "--output", "json", "--report",
                             place.string(), "--import", cluster, "--script", kRollingReboot});
  words.insert(words.end(), options.begin(), options.end());
  CommandResult swept = run_command(words);
  discard(place);
  return swept;
}

// Returns the simulated time of the script's runs, divided by the real time of the whole command
// with its start, baselines and report. A run that hangs counts in neither.
double measure_speedup(int nodes, int vms, const std::vector<std::string>& options,
                       Report& report) {
  const CommandResult swept = sweep_script(nodes, vms, options);
  const json::object result = cli::parse_object(swept.output).value_or(json::object());
  if (!result.contains("runs")) cli::fail(Code::kInvalidState, swept.errors, "");
  double simulated = 0;
  double real = swept.seconds;
  std::vector<double> costs;
  for (const json::value& run : result.at("runs").as_array()) {
    const double cost =
        (run.at("real_ms").to_number<double>() + run.at("overhead_ms").to_number<double>()) / 1e3;
    if (run.at("outcome") == "hang") {
      real -= cost;
    } else {
      simulated += run.at("duration_ms").to_number<double>() / 1e3;
      costs.push_back(cost);
    }
  }
  if (costs.empty()) cli::fail(Code::kInvalidState, "No run has ended. " + swept.errors, "");
  const std::string size = std::to_string(nodes) + " nodes, " + std::to_string(vms) + " VMs";
  report.add(size, "script_runs", static_cast<double>(costs.size()), "runs");
  report.add(size, "script_cases_not_run", result.at("not_run").to_number<double>(), "cases");
  report.add(size, "script_real_time_per_run", costs, "s");
  report.add(size, "script_real_time", real, "s");
  report.add(size, "script_simulated_over_real", simulated / real, "times");
  return simulated / real;
}

}  // namespace

void bench_script_sweep(const Options& options, Report& report) {
  const std::uint32_t minutes = options.count.value_or(options.is_short ? 1 : 2);
  report.expect(
      measure_speedup(3, 6, {}, report) >= kLeastSpeedup,
      "a rolling reboot of three nodes is swept 100 times faster than its simulated time");
  measure_speedup(8, 200, {"--budget", std::to_string(minutes) + "m"}, report);
}

void bench_sweep(const Options& options, Report& report) {
  measure_resets("reset_to_snapshot", 3, kVms, {}, options, report);
  measure_resets("reset_to_snapshot", 8, 200, {"--profile", "2022"}, options, report);
  measure_resets("virtual_reset_to_snapshot", 8, 200, {"--profile", "2022", "--on", "virtual"},
                 options, report);
  measure_overhead(report);
}

}  // namespace failsim::bench
