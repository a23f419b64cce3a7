// The processor time of the simulation, beside that of the release 1bf982ad. Both programs run the
// same scenario files, because a seed generates a different scenario in each release.
#include <cstdlib>
#include <optional>

#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/cleanup.h"
#include "tools/dev/benchmark/command.h"
#include "tools/dev/benchmark/statistics.h"
#include "tools/dev/benchmark/test_cluster.h"

namespace failsim::bench {
namespace {

constexpr char kRelease[] = "1bf982ad";
constexpr std::uint32_t kRounds = 3;
constexpr std::uint64_t kSeeds = 50;

// Returns the processor seconds of a command that must succeed.
double run(const std::vector<std::string>& words) {
  const CommandResult result = run_command(words);
  if (result.exit != 0) cli::fail(Code::kInvalidState, result.output + result.errors, "");
  return result.cpu_seconds;
}

// The scenarios of the release come from the history of this repository.
void extract_scenarios(const cli::fs::path& folder) {
  const std::string archive = folder.string() + ".tar";
  run({"git", "-C", FAILSIM_SOURCE_DIR, "archive", "--output", archive,
       std::string(kRelease) + ":tests/scenarios"});
  cli::fs::create_directory(folder);
  run({"tar", "--extract", "--file", archive, "--directory", folder.string()});
}

void write_seeds(const std::string& program, const cli::fs::path& folder) {
  cli::fs::create_directory(folder);
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    const std::string number = std::to_string(seed);
    run({program, "explore", "--seed", number, "--write", (folder / number).string()});
  }
}

// The releases differ in some events, and a difference would cost another run for the report.
void remove_expected_events(const cli::fs::path& folder) {
  for (const cli::fs::directory_entry& scenario : cli::fs::directory_iterator(folder)) {
    if (scenario.is_directory()) cli::fs::remove(scenario.path() / "events.expected");
  }
}

// Small changes of timing can make a random fault miss its target, which ends the run early.
// Returns the number of seeds that remain.
std::uint64_t remove_inconclusive_seeds(const std::string& program, const cli::fs::path& place) {
  std::uint64_t remaining = kSeeds;
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    const cli::fs::path folder = place / "seeds" / std::to_string(seed);
    const CommandResult result = run_command(
        {program, "scenario", "run", folder.string(), "--report", (place / "runs").string()});
    if (!result.output.starts_with("inconclusive")) continue;
    cli::fs::remove_all(folder);
    --remaining;
  }
  return remaining;
}

// The processor seconds of one program in each round.
struct Times {
  std::string program;
  std::vector<double> scenarios = {};
  std::vector<double> seeds = {};
  std::vector<double> total = {};

  void measure(const cli::fs::path& place) {
    scenarios.push_back(run({program, "scenario", "run", (place / "scenarios").string()}));
    seeds.push_back(run({program, "scenario", "run", (place / "seeds").string()}));
    total.push_back(scenarios.back() + seeds.back());
  }
};

}  // namespace

void bench_search(const Options& options, Report& report) {
  Times ours{beside("failsim")};
  std::optional<Times> released;
  if (const char* const folder = std::getenv("FAILSIM_RELEASED")) {
    released = Times{std::string(folder) + "/failsim"};
  }
  const cli::fs::path place = new_directory();
  const Undo undo([&place] { discard(place); });
  extract_scenarios(place / "scenarios");
  write_seeds(released.value_or(ours).program, place / "seeds");
  remove_expected_events(place / "scenarios");
  remove_expected_events(place / "seeds");
  const std::uint64_t seeds = remove_inconclusive_seeds(ours.program, place);
  for (std::uint32_t round = 0; round < options.count.value_or(kRounds); ++round) {
    if (released) released->measure(place);
    ours.measure(place);
  }
  discard(place);
  const auto add = [&](const std::string& of, std::vector<double> Times::*times) {
    report.add(of, "processor_time", ours.*times, "s",
               released ? std::optional(peer_of(kRelease, *released.*times)) : std::nullopt);
  };
  add("released scenarios", &Times::scenarios);
  add(std::to_string(seeds) + " written seeds", &Times::seeds);
  add("scenarios and seeds", &Times::total);
  if (!released) return;
  report.expect(median(ours.total) <= 1.1 * median(released->total),
                "the scenarios and seeds take at most 1.1 times the release's processor time");
}

}  // namespace failsim::bench
