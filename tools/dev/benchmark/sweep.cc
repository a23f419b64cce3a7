// Measures a fault through the control endpoint, a reset to a snapshot, what a fault sweep adds to
// each run on real processes, how much faster than the simulated time it sweeps a PowerShell
// script, and what a run costs in which that script hangs.
#include <algorithm>
#include <cstdlib>
#include <fstream>

#include <sched.h>

#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/command.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kResets = 9;
constexpr std::uint32_t kFaults = 41;
constexpr int kVms = 20;
constexpr double kLeastSpeedup = 100;
constexpr double kMostRunsForHang = 5;
constexpr const char* kRollingReboot =
    FAILSIM_SOURCE_DIR "/tests/examples/maintenance/Restart-Nodes.ps1";

// A cluster, which may run another release.
class ResetCluster {
 public:
  explicit ResetCluster(std::string program, std::vector<std::string> options = {})
      : program_(std::move(program)) {
    options.insert(options.begin(), {"up", "--detach"});
    run(options);
  }
  ~ResetCluster() { remove(); }
  ResetCluster(const ResetCluster&) = delete;
  ResetCluster& operator=(const ResetCluster&) = delete;

  // Returns the time in milliseconds.
  double run(std::vector<std::string> words) const {
    words.insert(words.begin(), {program_, "--dir", (place_ / "cluster").string()});
    const CommandResult result =
        run_command(words, {"XDG_STATE_HOME=" + place_.string(), "FAILSIM_EXIT_WITH=parent"});
    if (result.exit != 0) cli::fail(Code::kInvalidState, result.errors, "");
    return result.seconds * 1e3;
  }

  // Returns the time of both requests to the control endpoint, in milliseconds.
  double inject_and_heal() const {
    const cli::ClusterDirectory directory(place_ / "cluster");
    cli::HttpRequest request{"POST",
                             directory.description().value().control_address(),
                             cli::kApiPort,
                             "/v1/faults",
                             directory.secret(),
                             "",
                             R"({"order": "link-cut node-1->node-2"})"};
    const auto send = [&request] {
      const cli::HttpAnswer answer = cli::exchange(request);
      if (answer.status != 200) cli::fail(Code::kInvalidState, answer.detail + answer.body, "");
      return cli::parse_object(answer.body).value();
    };
    const auto began = std::chrono::steady_clock::now();
    request.target += "/" + cli::plain(send().at("id"));
    request.method = "DELETE";
    request.body.clear();
    send();
    return std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - began)
        .count();
  }

  void create_vms(int count = kVms) const {
    std::vector<std::string> words = {"vm", "create", "--modelled", "--memory", "16MiB", "--start"};
    for (int vm = 1; vm <= count; ++vm) words.push_back("vm" + std::to_string(vm));
    run(words);
  }

 private:
  void remove() const {
    run_command({program_, "--dir", (place_ / "cluster").string(), "down"},
                {"XDG_STATE_HOME=" + place_.string()});
    discard(place_);
  }

  const std::string program_;
  const cli::fs::path place_ = new_directory();
  const Undo undo_{[this] { remove(); }};
};

void measure_resets(const Options& options, Report& report) {
  const char* const released = std::getenv("FAILSIM_RELEASED");
  const ResetCluster ours(beside("failsim"));
  const ResetCluster peer(released == nullptr ? beside("failsim")
                                              : std::string(released) + "/failsim");
  ours.create_vms();
  ours.run({"snapshot", "save", "start"});
  std::vector<double> to_snapshot;
  std::vector<double> plain;
  for (std::uint32_t run = 0; run < options.count.value_or(kResets); ++run) {
    peer.create_vms();
    plain.push_back(peer.run({"reset"}));
    to_snapshot.push_back(ours.run({"reset", "--to", "start"}));
  }
  report.add("3 nodes, 20 VMs", "reset_to_snapshot", to_snapshot, "ms",
             peer_of(released == nullptr ? "plain reset" : "released reset", plain));
}

void measure_virtual_resets(const Options& options, Report& report) {
  const auto times_on = [&options](const std::string& backend) {
    const ResetCluster cluster(beside("failsim"),
                               {"--on", backend, "--nodes", "8", "--profile", "2022"});
    cluster.create_vms(200);
    cluster.run({"snapshot", "save", "start"});
    std::vector<double> times(options.count.value_or(kResets));
    for (double& time : times) time = cluster.run({"reset", "--to", "start"});
    return times;
  };
  const std::vector<double> real = times_on("processes");
  const std::vector<double> simulated = times_on("virtual");
  report.add("8 nodes, 200 VMs", "virtual_reset_to_snapshot", simulated, "ms",
             peer_of("real processes", real));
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

CommandResult sweep_script(const std::string& script, int nodes, int vms,
                           const std::vector<std::string>& options) {
  const cli::fs::path place = new_directory();
  const Undo undo([&place] { discard(place); });
  const std::string cluster = (place / "cluster.yaml").string();
  std::ofstream(cluster) << cluster_file(nodes, vms);
  std::vector<std::string> words = {"sh", "-c", R"(PATH=$0:$PATH exec "$@")", powershell_folder()};
  words.insert(words.end(), {"taskset", "--cpu-list", std::to_string(::sched_getcpu())});
  words.insert(words.end(), {beside("failsim"), "fault", "sweep", "--output", "json", "--report",
                             place.string(), "--import", cluster, "--script", script});
  words.insert(words.end(), options.begin(), options.end());
  CommandResult swept = run_command(words);
  discard(place);
  return swept;
}

json::object result_of_sweep(const CommandResult& swept) {
  const std::optional<json::object> result = cli::parse_object(swept.output);
  if (!result || !result->contains("runs")) cli::fail(Code::kInvalidState, swept.errors, "");
  return *result;
}

// Returns the real time of a run with its reset and its checks, in seconds.
double cost_of_run(const json::value& run) {
  return (run.at("real_ms").to_number<double>() + run.at("overhead_ms").to_number<double>()) / 1e3;
}

// Returns the rolling reboot without its deadline, and with a poll every 5 s.
std::string endless_rolling_reboot() {
  std::ifstream original(kRollingReboot);
  std::string text;
  for (std::string line; std::getline(original, line);) {
    if (line.ends_with("# check: deadline")) continue;
    text += line.find("Start-Sleep") == std::string::npos ? line : "Start-Sleep -Seconds 5";
    text += '\n';
  }
  return text;
}

// Returns the simulated time of the script's runs, divided by the real time of the whole command
// with its start, baselines and report. A run that hangs counts in neither.
double measure_speedup(int nodes, int vms, const std::vector<std::string>& options,
                       Report& report) {
  const CommandResult swept = sweep_script(kRollingReboot, nodes, vms, options);
  const json::object result = result_of_sweep(swept);
  double simulated = 0;
  double real = swept.seconds;
  std::vector<double> costs;
  for (const json::value& run : result.at("runs").as_array()) {
    const double cost = cost_of_run(run);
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

void bench_control(const Options& options, Report& report) {
  const char* const released = std::getenv("FAILSIM_RELEASED");
  if (released == nullptr) {
    cli::fail_usage("This benchmark compares with the release 1bf982ad.",
                    "Set FAILSIM_RELEASED to the folder of its programs.");
  }
  for (const std::string backend : {"processes", "virtual"}) {
    const ResetCluster ours(beside("failsim"), {"--on", backend});
    const ResetCluster peer(std::string(released) + "/failsim", {"--on", backend});
    std::vector<double> our_times;
    std::vector<double> peer_times;
    for (std::uint32_t run = 0; run < options.count.value_or(kFaults); ++run) {
      peer_times.push_back(peer.inject_and_heal());
      our_times.push_back(ours.inject_and_heal());
    }
    report.add("3 nodes, " + backend, "inject_and_heal", our_times, "ms",
               peer_of("release", peer_times));
    report.expect(
        median(our_times) <= median(peer_times) / 2,
        "a fault is injected and healed in half the time of the release (" + backend + ")");
  }
}

void bench_script_sweep(const Options& options, Report& report) {
  const std::uint32_t minutes = options.count.value_or(options.is_short ? 1 : 2);
  report.expect(
      measure_speedup(3, 6, {}, report) >= kLeastSpeedup,
      "a rolling reboot of three nodes is swept 100 times faster than its simulated time");
  measure_speedup(8, 200, {"--budget", std::to_string(minutes) + "m"}, report);
}

void bench_hang(const Options& options, Report& report) {
  const cli::fs::path place = new_directory();
  const Undo undo([&place] { discard(place); });
  const std::string script = (place / "Restart-Nodes.ps1").string();
  std::ofstream(script) << endless_rolling_reboot();
  std::vector<std::string> selection;
  if (options.is_short) selection = {"--kinds", "node-never-returns,answer-slow,migration-fails"};
  const json::object result = result_of_sweep(sweep_script(script, 3, 6, selection));
  discard(place);
  std::vector<double> hangs;
  std::vector<double> ordinary;
  for (const json::value& run : result.at("runs").as_array()) {
    if (run.at("outcome") != "hang") {
      ordinary.push_back(cost_of_run(run));
    } else if (run.at("kind") == "node-never-returns") {
      hangs.push_back(cost_of_run(run));
    }
  }
  if (hangs.empty() || ordinary.empty())
    cli::fail(Code::kInvalidState, "The sweep lacks a run that hangs, or one that ends.", "");
  const double ratio = median(hangs) / median(ordinary);
  report.add("3 nodes, 6 VMs", "hang_real_time", hangs, "s");
  report.add("3 nodes, 6 VMs", "ordinary_real_time", ordinary, "s");
  report.add("3 nodes, 6 VMs", "hang_over_ordinary", ratio, "times");
  report.expect(ratio <= kMostRunsForHang,
                "a script that polls every 5 s for ever costs at most five ordinary runs");
}

void bench_sweep(const Options& options, Report& report) {
  measure_resets(options, report);
  measure_virtual_resets(options, report);
  measure_overhead(report);
}

}  // namespace failsim::bench
