// The dashboard under load. The browser is driven by the scripts of its tests, which print a line
// of JSON for each figure.
#include <sstream>

#include "tools/benchmark/bench.h"
#include "tools/benchmark/command.h"
#include "tools/client/json.h"

namespace failsim::bench {

void bench_dashboard(const Options& options, Report& report) {
  const std::uint32_t minutes = options.count.value_or(options.is_short ? 1 : 10);
  const std::string runner = FAILSIM_SOURCE_DIR "/tests/e2e/dashboard/run";
  const CommandResult result =
      run_command({runner, beside("failsim"), "measure.js", std::to_string(minutes)});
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

}  // namespace failsim::bench
