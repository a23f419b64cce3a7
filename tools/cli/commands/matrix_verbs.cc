// matrix: every moment of a migration with everything that may happen there, in virtual time.
#include <algorithm>
#include <iostream>
#include <thread>

#include "cluster/base/units.h"
#include "tools/analysis/matrix/matrix.h"
#include "tools/analysis/matrix/page.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

std::vector<matrix::Case> chosen(const Arguments& arguments) {
  std::vector<matrix::Case> all = matrix::all_cases();
  if (arguments.given("--only")) {
    const std::string& part = arguments.text("--only");
    std::erase_if(all, [&part](const matrix::Case& one) {
      return matrix::name(one).find(part) == std::string::npos;
    });
  }
  if (all.empty()) {
    fail_usage("No case has '" + arguments.text("--only") + "' in its name.",
               "See them all: failsim matrix --list");
  }
  const std::uint64_t every = arguments.count("--every", 1, 1'000'000);
  std::vector<matrix::Case> some;
  for (std::size_t i = 0; i < all.size(); i += every) some.push_back(all[i]);
  return some;
}

json::object as_object(const matrix::Judged& one) {
  return {{"case", matrix::name(one.what)},
          {"phase", matrix::name(matrix::phase_of(one.what))},
          {"outcome", matrix::name(one.result.end)},
          {"answer", one.result.answer ? json::value(*one.result.answer) : json::value(nullptr)},
          {"detail", one.result.detail},
          {"wrong", one.wrong}};
}

void print_case(const matrix::Judged& one, std::ostream& out) {
  out << matrix::name(one.what) << " (" << matrix::name(matrix::phase_of(one.what))
      << "): " << matrix::name(one.result.end);
  if (one.result.answer) out << ", answered " << *one.result.answer;
  out << '\n';
  if (!one.result.detail.empty()) out << "  " << one.result.detail << '\n';
}

void print_wrong(const matrix::Judged& one, std::ostream& out) {
  out << matrix::name(one.what) << ": " << one.wrong << "\n  failsim matrix --only "
      << shell_word(matrix::name(one.what)) << "\n";
}

int list_cases(Context& context, const std::vector<matrix::Case>& cases) {
  json::array rows;
  for (const matrix::Case& one : cases) {
    if (!context.json()) std::cout << matrix::name(one) << '\n';
    rows.push_back(
        json::object{{"case", matrix::name(one)}, {"phase", matrix::name(matrix::phase_of(one))}});
  }
  if (context.json()) context.output().data(rows);
  return 0;
}

void refuse_contradictions_of_matrix(const Context& context, const Arguments& arguments) {
  for (const char* of_a_run : {"--markdown", "--verbose", "--jobs"}) {
    if (!arguments.flag("--list") || !arguments.given(of_a_run)) continue;
    fail_usage("--list runs no cases, so " + std::string(of_a_run) + " does not apply.",
               "Give one of them.");
  }
  if (arguments.flag("--markdown") && context.json()) {
    fail_usage("--markdown cannot be combined with --output json.", "Give one of them.");
  }
}

int run_matrix(Context& context, const Arguments& arguments) {
  refuse_contradictions_of_matrix(context, arguments);
  const std::vector<matrix::Case> cases = chosen(arguments);
  if (arguments.flag("--list")) return list_cases(context, cases);
  const auto threads = static_cast<unsigned>(arguments.count("--jobs", 1, 64));
  const std::vector<matrix::Judged> all = matrix::judge_cases(cases, threads);
  if (arguments.flag("--markdown")) std::cout << matrix::page(all);
  json::array rows;
  std::size_t wrong = 0;
  for (const matrix::Judged& one : all) {
    if (context.json()) rows.push_back(as_object(one));
    if (arguments.flag("--verbose")) print_case(one, std::cerr);
    if (one.wrong.empty()) continue;
    ++wrong;
    if (!context.json()) print_wrong(one, std::cerr);
  }
  if (context.json()) context.output().data(rows);
  context.output().message(counted(all.size(), "case") + ", " + std::to_string(wrong) +
                           " with an undocumented outcome");
  return wrong == 0 ? 0 : kExitFailed;
}

}  // namespace

std::vector<Verb> matrix_verbs() {
  return {{"matrix",
           "Inject every kind of disruption at every point of a migration, in simulation",
           {option("--only", "TEXT", "Run only the cases whose name contains this text"),
            option("--every", "N", "Run only every Nth case", "1"),
            option("--jobs", "COUNT", "The number of cases to run in parallel", "1"),
            flag("--list", "List the cases without running them"),
            flag("--markdown", "Print the page docs/reference/migration-outcomes.md"),
            flag("--verbose", "Print the outcome of each case")},
           "  failsim matrix --jobs 2 --markdown > docs/reference/migration-outcomes.md\n  failsim "
           "matrix "
           "--only 'kill source at blackout.held' --verbose\n",
           run_matrix}};
}

}  // namespace failsim::cli
