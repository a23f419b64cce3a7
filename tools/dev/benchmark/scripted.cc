// The dashboard under load, commands over WinRM, and programs in VMs. Browser and clients are
// driven by scripts beside their tests, which print a line of JSON for each figure.
#include <sstream>

#include "tools/base/json.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/command.h"

namespace failsim::bench {
namespace {

void report_figures(const std::vector<std::string>& command, Report& report) {
  const CommandResult result = run_command(command);
  report.expect(result.exit == 0, "the measurement comes to its end: " + result.errors);
  std::istringstream lines(result.output);
  for (std::string line; std::getline(lines, line);) {
    const boost::json::object row = cli::parse_object(line).value();
    const std::string metric = cli::text_in(row, "metric");
    const auto value = row.at("value").to_number<double>();
    std::optional<Peer> limit;
    if (row.contains("most")) limit = Peer{"limit", row.at("most").to_number<double>()};
    report.add(cli::text_in(row, "of"), metric, value, cli::text_in(row, "unit"), limit);
    report.expect(!limit || value <= limit->value, metric + " keeps its limit");
  }
}

}  // namespace

void bench_dashboard(const Options& options, Report& report) {
  const std::uint32_t minutes = options.count.value_or(options.is_short ? 1 : 10);
  const std::string runner = FAILSIM_SOURCE_DIR "/tests/e2e/dashboard/run";
  report_figures({runner, beside("failsim"), "measure.js", std::to_string(minutes)}, report);
}

void bench_large_dashboard(const Options&, Report& report) {
  const std::string runner = FAILSIM_SOURCE_DIR "/tests/e2e/dashboard/run";
  report_figures({runner, beside("failsim"), "measure.js", "large"}, report);
}

void bench_winrm(const Options& options, Report& report) {
  const std::string runner = FAILSIM_SOURCE_DIR "/tests/clients/run";
  report_figures({runner, beside("failsim"), FAILSIM_POWERSHELL_DIR, "--measure",
                  std::to_string(options.count.value_or(0))},
                 report);
}

void bench_programs(const Options&, Report& report) {
  const std::string runner = FAILSIM_SOURCE_DIR "/tests/programs/run";
  report_figures({runner, beside("failsim"), "--measure"}, report);
}

void bench_busy_programs(const Options& options, Report& report) {
  const std::uint32_t minutes = options.count.value_or(options.is_short ? 1 : 10);
  const std::string runner = FAILSIM_SOURCE_DIR "/tests/programs/run";
  report_figures({runner, beside("failsim"), "--measure", std::to_string(minutes)}, report);
}

}  // namespace failsim::bench
