// The dashboard of a large cluster, commands over WinRM, and programs in VMs. Browser and clients
// are driven by scripts beside their tests, which print a line of JSON for each figure.
#include <sstream>

#include "tools/base/json.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/command.h"

namespace failsim::bench {
namespace {

constexpr const char* kProgramsRunner = FAILSIM_SOURCE_DIR "/tests/programs/run";

void report_figures(const std::vector<std::string>& command, Report& report) {
  const CommandResult result = run_command(command);
  report.expect(result.exit == 0, "the measurement comes to its end: " + result.errors);
  std::istringstream lines(result.output);
  for (std::string line; std::getline(lines, line);) {
    const boost::json::object row = cli::parse_object(line).value();
    const std::string metric = cli::text_in(row, "metric");
    const auto value = row.at("value").to_number<double>();
    std::optional<Peer> peer;
    if (row.contains("most")) peer = Peer{"limit", row.at("most").to_number<double>()};
    if (row.contains("peer"))
      peer = Peer{cli::text_in(row, "peer"), row.at("peer_value").to_number<double>()};
    const std::string of = cli::text_in(row, "of");
    report.add(of, metric, value, cli::text_in(row, "unit"), peer);
    if (row.contains("most")) report.expect(value <= peer->value, metric + " keeps its limit");
    if (row.contains("least_ratio")) {
      report.expect(value >= peer->value * row.at("least_ratio").to_number<double>(),
                    (of + ": ").append(metric).append(" reaches its ratio to ").append(peer->name));
    }
  }
}

}  // namespace

void bench_large_dashboard(const Options&, Report& report) {
  const std::string runner = FAILSIM_SOURCE_DIR "/tests/e2e/dashboard/run";
  report_figures({runner, beside("failsim"), "measure.js"}, report);
}

void bench_winrm(const Options&, Report& report) {
  const std::string runner = FAILSIM_SOURCE_DIR "/tests/clients/run";
  report_figures({runner, beside("failsim"), FAILSIM_POWERSHELL_DIR, "--measure"}, report);
}

void bench_programs(const Options&, Report& report) {
  report_figures({kProgramsRunner, beside("failsim"), "--measure", "programs"}, report);
}

void bench_disk(const Options& options, Report& report) {
  report_figures({kProgramsRunner, beside("failsim"), "--measure", "disk", options.lazyfs}, report);
}

void bench_network(const Options& options, Report& report) {
  report_figures({kProgramsRunner, beside("failsim"), "--measure", "network", options.toxiproxy},
                 report);
}

void bench_services(const Options&, Report& report) {
  report_figures({kProgramsRunner, beside("failsim"), "--measure", "services"}, report);
}

}  // namespace failsim::bench
