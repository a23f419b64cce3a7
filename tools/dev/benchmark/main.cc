// failsim-bench: measures failsim, and checks what it is expected to keep.
//
//   failsim-bench [all | NAME...] [--output json] [--seed N] [--count N] [--short]
//   failsim-bench compare BEFORE AFTER [--output json]
//   failsim-bench markdown RESULT
//
// Figures go to standard output, what happens meanwhile to standard error. The exit status is 1 if
// an expectation was not met or a bench could not be run.
#include <algorithm>
#include <iostream>

#include <CLI/CLI.hpp>

#include "tools/base/errors.h"
#include "tools/base/files.h"
#include "tools/dev/benchmark/catalog.h"
#include "tools/dev/benchmark/compare.h"
#include "tools/dev/benchmark/page.h"

namespace failsim::bench {
namespace {

constexpr int kUsage = 64;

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
  if (std::ranges::find(names, "all") != names.end()) report_machine(report);
  for (const Bench& bench : chosen(names)) run_one(bench, options, report);
  std::cout << (json ? to_json(report.rows()) + "\n" : to_table(report.rows())) << std::flush;
  if (report.missed().empty()) return 0;
  std::cerr << "\nNot met:\n";
  for (const std::string& claim : report.missed()) std::cerr << "  " << claim << "\n";
  return 1;
}

std::vector<Row> read_rows(const std::string& file) {
  return rows_in(cli::read_file(file).value_or(""), file);
}

int compare_files(const std::string& before, const std::string& after, bool json) {
  const std::vector<Difference> differences = compare(read_rows(before), read_rows(after));
  std::cout << (json ? to_json(differences) + "\n" : to_table(differences));
  return 0;
}

int print_markdown(const std::string& file) {
  const PageTables tables = page_tables(read_rows(file));
  std::cout << tables.markdown;
  for (const std::string& figure : tables.missing)
    std::cerr << file << " lacks " << figure << ".\n";
  return tables.missing.empty() ? 0 : 1;
}

}  // namespace
}  // namespace failsim::bench

int main(int argc, char** argv) {
  using namespace failsim::bench;
  CLI::App app("Measures failsim.", "failsim-bench");
  app.footer(list_of_benches());
  std::vector<std::string> names;
  std::string output = "text";
  Options options;
  app.add_option("NAME", names, "What to measure, or all")->check(check_name);
  app.add_option("--output", output, "text or json")->check(CLI::IsMember({"text", "json"}));
  app.add_option("--seed", options.seed, "Of what is drawn at random");
  app.add_option("--count", options.count, "How often, instead of what the bench says")
      ->check(CLI::Range(1U, 1'000'000U));
  app.add_option("--lazyfs", options.lazyfs, "The program of LazyFS, a peer of `disk`")->check(CLI::ExistingFile);
  app.add_option("--toxiproxy", options.toxiproxy, "The server of Toxiproxy, a peer of `network`")
      ->check(CLI::ExistingFile);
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
  CLI::App* const markdown =
      app.add_subcommand("markdown", "Print the tables of the performance page");
  std::string result;
  markdown->add_option("RESULT", result, "The output of all --output json")
      ->required()
      ->check(CLI::ExistingFile);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : kUsage;
  }
  try {
    if (comparing->parsed()) return compare_files(before, after, output == "json");
    if (markdown->parsed()) return print_markdown(result);
  } catch (const failsim::cli::Failure& failure) {
    std::cerr << failure.error.message << " " << failure.error.next << "\n";
    return kUsage;
  }
  return run(names, options, output == "json");
}
