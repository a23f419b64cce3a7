// explore: swarm testing in virtual time; explore merge: its shards put together.
#include <iostream>
#include <limits>
#include <tuple>

#include "tools/analysis/explore/explore.h"
#include "tools/cli/plant.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

constexpr std::uint64_t kMost = std::numeric_limits<std::uint64_t>::max();

void refuse_contradictions_of_search(const Arguments& arguments) {
  const bool is_one = arguments.given("--seed");
  for (const char* of_one : {"--write", "--verbose"}) {
    if (is_one || !arguments.given(of_one)) continue;
    fail_usage(std::string(of_one) + " requires --seed.",
               std::string("Write it like: failsim explore --seed 7 ") + of_one +
                   (std::string(of_one) == "--write" ? " generated" : ""));
  }
  for (const char* of_many : {"--seeds", "--first-seed", "--budget", "--jobs", "--corpus",
                              "--shard", "--stop", "--coverage", "--require-coverage"}) {
    if (!is_one || !arguments.given(of_many)) continue;
    fail_usage(std::string(of_many) +
                   " applies to a search over many seeds, but --seed replays a single seed.",
               "Leave out one of them.");
  }
}

std::chrono::nanoseconds budget_of(const Arguments& arguments) {
  const Duration budget = arguments.duration("--budget");
  if (budget > 0) return std::chrono::nanoseconds(budget);
  fail_usage("A search for --budget " + arguments.text("--budget") + " would run nothing.",
             "Give it time, for example --budget 60s.");
}

explore::Tell teller(const Context& context) {
  return [is_json = context.json()](const Error& error) { print_error(error, is_json); };
}

explore::ExploreOptions report_options(const Context& context, const Arguments& arguments) {
  explore::ExploreOptions options;
  options.requires_coverage = arguments.flag("--require-coverage");
  options.shows_coverage = arguments.flag("--coverage");
  options.json = context.json();
  return options;
}

int run_explore(Context& context, const Arguments& arguments) {
  refuse_contradictions_of_search(arguments);
  explore::ExploreOptions options = report_options(context, arguments);
  explore::CampaignOptions& campaign = options.campaign;
  if (arguments.given("--seed")) options.seed = arguments.count("--seed", 0, kMost);
  campaign.first_seed = arguments.count("--first-seed", 0, kMost / 2);
  if (arguments.given("--seeds")) campaign.seeds = arguments.count("--seeds", 1, 1'000'000'000);
  if (arguments.given("--budget") || !campaign.seeds) {
    campaign.budget = budget_of(arguments);
  }
  campaign.jobs = static_cast<std::uint32_t>(arguments.count("--jobs", 1, 256));
  campaign.minimise_budget = std::chrono::nanoseconds(arguments.duration("--smaller-for"));
  campaign.stops_at_first = arguments.flag("--stop");
  if (arguments.given("--shard")) std::tie(campaign.shard, campaign.shards) = shard_in(arguments);
  options.write = arguments.text("--write");
  options.corpus = arguments.text("--corpus");
  options.keep = arguments.text("--keep");
  options.plant = plant_of(arguments);
  options.verbose = arguments.flag("--verbose");
  return explore::explore_main(options, teller(context), std::cout, std::cerr);
}

int run_merge(Context& context, const Arguments& arguments) {
  return explore::merge_main(arguments.all("FILE"), report_options(context, arguments),
                             teller(context), std::cout, std::cerr);
}

}  // namespace

std::vector<Verb> explore_verbs() {
  const Argument require_coverage =
      flag("--require-coverage",
           "Fail if the search never reached one of the coverage points in the code, or never "
           "exercised one of the invariants");
  const Argument coverage =
      flag("--coverage", "Print how often each coverage point and each invariant was reached");
  return {
      {"explore",
       "Search for bugs by running random scenarios. Each seed generates one scenario with a "
       "random cluster, workload and faults",
       {option("--budget", "DURATION", "How long to search, in wall-clock time", "60s"),
        option("--seeds", "COUNT",
               "The number of seeds to run (default: until the time budget is spent)"),
        option("--first-seed", "SEED", "The first seed to run", "1"),
        option("--jobs", "COUNT", "The number of seeds to run in parallel", "2"),
        option("--corpus", "DIR",
               "A directory of saved scenarios and seeds to run before the search starts"),
        option("--keep", "DIR",
               "The directory in which failing scenarios are saved after they are minimized",
               "failures"),
        option("--smaller-for", "DURATION", "The time limit for minimizing each failing scenario",
               "120s"),
        option("--shard", "I/N",
               "Divide the seeds round-robin into N shards, and run only shard number I"),
        plant_option(), option("--seed", "SEED", "Run this seed twice and compare the traces"),
        option("--write", "DIR", "With --seed: write the generated scenario into this new folder"),
        flag("--stop", "Stop at the first failure"), coverage, require_coverage,
        flag("--verbose", "With --seed: print the full trace")},
       "  failsim explore --budget 10m\n"
       "  failsim explore --seed 42 --write generated\n"
       "  failsim explore --seeds 1000 --shard 1/4 --output json > 1.json\n",
       run_explore},
      {"explore merge",
       "Merge the results of several shards",
       {repeated_positional("FILE", "The output of a shard that ran with --output json"), coverage,
        require_coverage},
       "  failsim explore merge 1.json 2.json 3.json 4.json\n",
       run_merge}};
}

}  // namespace failsim::cli
