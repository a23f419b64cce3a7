// failsim-bench: measures failsim, and checks what it is expected to keep.
//
//   failsim-bench [all | NAME...] [--output json] [--seed N] [--count N] [--short]
//   failsim-bench compare BEFORE AFTER [--output json]
//
// Figures go to standard output, what happens meanwhile to standard error. The exit status is 1 if
// an expectation was not met or a bench could not be run.
#include <algorithm>
#include <iostream>

#include <CLI/CLI.hpp>

#include "tools/base/errors.h"
#include "tools/base/files.h"
#include "tools/base/table.h"
#include "tools/dev/benchmark/bench.h"
#include "tools/dev/benchmark/compare.h"

namespace failsim::bench {
namespace {

constexpr int kUsage = 64;

std::string list_of_benches() {
  std::string text;
  for (const auto& [chosen, title] : {std::pair(Chosen::kUsually, "Without a name:"),
                                      std::pair(Chosen::kByAll, "With `all`, these too:"),
                                      std::pair(Chosen::kByName, "Only when named:")}) {
    text += std::string(title) + "\n";
    for (const Bench& bench : all_benches()) {
      if (bench.chosen != chosen) continue;
      text += "  " + cli::padded(bench.name + " ", 17) + bench.help + "\n";
    }
  }
  return text;
}

std::vector<Bench> chosen(const std::vector<std::string>& names) {
  const auto is_named = [&names](const std::string& name) {
    return std::find(names.begin(), names.end(), name) != names.end();
  };
  std::vector<Bench> benches;
  for (const Bench& bench : all_benches()) {
    const bool is_meant = names.empty() ? bench.chosen == Chosen::kUsually
                                        : bench.chosen != Chosen::kByName && is_named("all");
    if (is_meant || is_named(bench.name)) benches.push_back(bench);
  }
  return benches;
}

void run_one(const Bench& bench, const Options& options, Report& report) {
  report.begin(bench.name);
  report.say(bench.help);
  try {
    bench.run(options, report);
  } catch (const cli::Failure& failure) {
    report.expect(false, failure.error.message + " " + failure.error.next);
  } catch (const std::exception& error) {
    report.expect(false, error.what());
  }
}

int run(const std::vector<std::string>& names, const Options& options, bool json) {
  Report report;
  for (const Bench& bench : chosen(names)) run_one(bench, options, report);
  std::cout << (json ? to_json(report.rows()) + "\n" : to_table(report.rows())) << std::flush;
  if (report.missed().empty()) return 0;
  std::cerr << "\nNot met:\n";
  for (const std::string& claim : report.missed()) std::cerr << "  " << claim << "\n";
  return 1;
}

int compare_files(const std::string& before, const std::string& after, bool json) {
  const auto rows = [](const std::string& file) {
    return rows_in(cli::read_file(file).value_or(""), file);
  };
  try {
    const std::vector<Difference> differences = compare(rows(before), rows(after));
    std::cout << (json ? to_json(differences) + "\n" : to_table(differences));
    return 0;
  } catch (const cli::Failure& failure) {
    std::cerr << failure.error.message << " " << failure.error.next << "\n";
    return kUsage;
  }
}

}  // namespace
}  // namespace failsim::bench

int main(int argc, char** argv) {
  using namespace failsim::bench;
  CLI::App app("Measures failsim.", "failsim-bench");
  app.footer(list_of_benches());
  std::vector<std::string> known = {"all"};
  for (const Bench& bench : all_benches()) known.push_back(bench.name);
  std::vector<std::string> names;
  std::string output = "text";
  Options options;
  app.add_option("NAME", names, "What to measure, or all")->check(CLI::IsMember(known));
  app.add_option("--output", output, "text or json")->check(CLI::IsMember({"text", "json"}));
  app.add_option("--seed", options.seed, "Of what is drawn at random");
  app.add_option("--count", options.count, "How often, instead of what the bench says")
      ->check(CLI::Range(1U, 1'000'000U));
  app.add_flag("--short", options.is_short, "Fewer runs and cases, where a bench takes minutes");
  CLI::App* const comparing =
      app.add_subcommand("compare", "Say which differences of two results are beyond noise");
  comparing->fallthrough();
  std::string before;
  std::string after;
  comparing->add_option("BEFORE", before, "What --output json wrote")
      ->required()
      ->check(CLI::ExistingFile);
  comparing->add_option("AFTER", after, "The same of a later run")
      ->required()
      ->check(CLI::ExistingFile);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : kUsage;
  }
  if (comparing->parsed()) return compare_files(before, after, output == "json");
  return run(names, options, output == "json");
}
