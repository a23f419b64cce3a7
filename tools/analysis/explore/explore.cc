#include "tools/analysis/explore/explore.h"

#include <mutex>
#include <utility>

#include "tools/analysis/explore/archive.h"
#include "tools/analysis/explore/draw.h"

namespace failsim::explore {
namespace {

void print_result(const Report& report, const ExploreOptions& options, std::ostream& out,
                  std::ostream& err) {
  if (options.json) out << to_json(report) << '\n';
  std::ostream& text = options.json ? err : out;
  if (options.shows_coverage) print_coverage(report, text);
  print(report, options.requires_coverage, text, err);
}

// ---- Many seeds ---------------------------------------------------------------------------------

int explore_many(const ExploreOptions& options, Worlds worlds, const Tell& tell, std::ostream& out,
                 std::ostream& err) {
  std::vector<scenario::Scenario> corpus;
  const bool is_first_part = options.campaign.shard == 1;
  if (!options.corpus.empty() && is_first_part) {
    Result<Corpus> loaded = load_corpus(options.corpus);
    if (!loaded) {
      tell(loaded.error());
      return kUsage;
    }
    corpus = loaded.value().scenarios;
    for (const std::uint64_t seed : loaded.value().seeds) corpus.push_back(worlds.draw(seed));
  }
  std::mutex mutex;  // Several threads save their failures.
  bool has_failed_to_save = false;
  if (!options.keep.empty()) {
    worlds.save = [&](const Minimised& smallest, const Failure& failure) -> std::string {
      const Result<std::string> saved = save_failure(options.keep, smallest, failure);
      if (saved) return saved.value();
      const std::lock_guard lock(mutex);
      tell(saved.error());
      has_failed_to_save = true;
      return "";
    };
  }
  Report report = run_campaign(options.campaign, corpus, worlds, err);
  report.campaign.plant = options.plant;
  for (const Failure& failure : report.failures) {
    if (failure.verdict == scenario::Verdict::kNotDeterministic && failure.seed) {
      show_divergence(worlds.draw(*failure.seed), worlds, err);
    }
  }
  print_result(report, options, out, err);
  const int status = exit_status(report, options.requires_coverage);
  return status == 0 && has_failed_to_save ? kInternal : status;
}

// ---- Shards -------------------------------------------------------------------------------------

std::optional<Error> merge_file(Report& merged, const std::string& file) {
  const Result<std::string> text = read_file(file);
  if (!text) return text.error();
  const Result<Report> report = report_from_json(text.value(), file);
  return report ? merge(merged, report.value(), file) : report.error();
}

}  // namespace

Worlds drawn_worlds(const std::string& command, std::optional<std::uint32_t> nodes,
                    const std::string& plant) {
  Worlds worlds;
  worlds.draw = [nodes, plant](std::uint64_t seed) {
    scenario::Scenario drawn = draw(seed, nodes);
    drawn.plant = plant;
    return drawn;
  };
  worlds.run = [](const scenario::Scenario& drawn, std::ostream* trace) {
    return run_drawn(drawn, trace);
  };
  worlds.replay = [command, nodes, plant](std::uint64_t seed) {
    return command + " --seed " + std::to_string(seed) +
           (nodes ? " --nodes " + std::to_string(*nodes) : "") +
           (plant.empty() ? "" : " --plant " + plant);
  };
  return worlds;
}

int explore_main(const ExploreOptions& options, const Tell& tell, std::ostream& out,
                 std::ostream& err) {
  Worlds worlds = drawn_worlds("failsim explore", std::nullopt, options.plant);
  if (options.seed) return explore_one(options, worlds, tell, out, err);
  return explore_many(options, std::move(worlds), tell, out, err);
}

int merge_main(const std::vector<std::string>& files, const ExploreOptions& options,
               const Tell& tell, std::ostream& out, std::ostream& err) {
  Report merged;
  for (const std::string& file : files) {
    const std::optional<Error> error = merge_file(merged, file);
    if (!error) continue;
    tell(*error);
    return kUsage;
  }
  if (files.empty()) {
    tell({Code::kInvalidParameter, "There is nothing to merge.",
          "Give the files that the shards have printed."});
    return kUsage;
  }
  print_result(merged, options, out, err);
  return exit_status(merged, options.requires_coverage);
}

}  // namespace failsim::explore
