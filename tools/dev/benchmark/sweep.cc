// The cost of a reset to a snapshot, and what a fault sweep adds to each run of its command.
#include <algorithm>
#include <cstdlib>

#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/command.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

constexpr std::uint32_t kResets = 9;
constexpr int kVms = 20;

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
    const CommandResult result = run_command(words, {"XDG_STATE_HOME=" + place_.string()});
    if (result.exit != 0) cli::fail(Code::kInvalidState, result.errors, "");
    return result.seconds * 1e3;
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
  report.expect(median(to_snapshot) <= 2 * median(plain),
                "a reset to a snapshot takes at most twice a plain reset");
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
  report.expect(median(simulated) <= median(real) / 4,
                "a virtual cluster is reset in at most a quarter of the time of real processes");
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

}  // namespace

void bench_sweep(const Options& options, Report& report) {
  measure_resets(options, report);
  measure_virtual_resets(options, report);
  measure_overhead(report);
}

}  // namespace failsim::bench
