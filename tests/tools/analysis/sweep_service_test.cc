// Tests the service file, and the verdict on a service.
#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "tools/analysis/sweep/run.h"
#include "tools/analysis/sweep/service/service_file.h"
#include "tools/analysis/sweep/service/verdict.h"

namespace failsim::cli::sweep {
namespace {

constexpr const char* kOneService = "failsim-service: 1\nservices:\n  db:\n    command: serve\n";

std::string first_problem_of(const std::string& text) {
  std::vector<scenario::Problem> problems;
  parse_service_file(text, problems);
  return problems.empty() ? "" : scenario::to_line("f", problems.front());
}

TEST(ServiceFile, ACommandIsALineOrAList) {
  std::vector<scenario::Problem> problems;
  const ServiceFile file = parse_service_file(
      std::string(kOneService) + "workload: [a, b c]\nmax-unavailable: 2s\n", problems);
  ASSERT_TRUE(problems.empty());
  EXPECT_EQ(file.services.at(0).command, (Command{"sh", "-c", "serve"}));
  EXPECT_EQ(file.workload, (Command{"a", "b c"}));
  EXPECT_EQ(file.max_unavailable, 2 * kSecond);
}

TEST(ServiceFile, EachMistakeIsNamedWithItsLine) {
  const std::pair<std::string, std::string> cases[] = {
      {"    image: redis\n", "f:5:"},
      {"  DB:\n    command: x\n", "Two services"},
      {"  ../up:\n    command: x\n", "cannot be the name"},
      {"  b:\n    setup: x\n", "has no command"},
      {"  b:\n    command: x\ncheck: x {address}\n", "ambiguous"},
      {"check: x {address:b}\n", "no such service"},
      {"check: {address}\n", "in quotes"},
      {"max-unavailable: soon\n", "f:5:"}};
  for (const auto& [addition, expected] : cases)
    EXPECT_NE(first_problem_of(kOneService + addition).find(expected), std::string::npos)
        << addition;
}

TEST(ServiceFile, OnlyAddressesAreReplaced) {
  const auto named = [](const std::string& name) { return "<" + name + ">"; };
  EXPECT_EQ(with_addresses("{address}{address:b}:1", named), "<><b>:1");
  for (const char* word : {"${address}", "{addresses}", "{address:}", "{address:a b}", "{address"})
    EXPECT_EQ(with_addresses(word, named), word);
}

TEST(ServiceAudit, FindsExactlyTheWritesThatTheCheckLacks) {
  Random random(106);
  for (int round = 0; round < 200; ++round) {
    Acknowledgements acknowledged;
    std::vector<std::int64_t> lost;
    std::string printed = "unacknowledged";
    for (std::int64_t number = 0; number < 30; ++number) {
      const std::string write = "k " + std::to_string(number);
      acknowledged.writes.push_back(write);
      acknowledged.times_ns.push_back(number);
      if (random.below(8) == 0) {
        lost.push_back(number);
      } else {
        printed.insert(0, write + (random.below(2) == 0 ? "\n" : " \r\n"));
      }
    }
    const Audit audit = audit_of(acknowledged, printed);
    EXPECT_EQ(audit.lost_ns, lost);
    EXPECT_EQ(audit.repeated, "");
  }
}

TEST(ServiceVerdict, AFailureCountsOnlyAfterAFault) {
  sweep::Run run;
  ServiceRun& seen = run.service.emplace();
  seen.vms = {{"db"}};
  seen.acknowledged_ns = {0, kSecond};
  seen.stopped_ns = 4 * kSecond;
  seen.audit.emplace();
  const auto judged = [&run] { return judge_service(run, {}); };
  EXPECT_TRUE(judged().problems.empty() && !judged().doubt);

  seen.max_unavailable = 2 * kSecond;
  EXPECT_TRUE(judged().doubt);
  seen.has_struck = true;
  EXPECT_FALSE(judged().doubt);
  EXPECT_EQ(judged().problems.at(0).text, "db took no write for 3 s, which is more than 2 s");
  EXPECT_TRUE(judge_service(run, {"unavailable"}).problems.empty());

  seen.max_unavailable.reset();
  run.missed_fault = "the fault never struck";
  EXPECT_TRUE(judged().doubt);
}

}  // namespace
}  // namespace failsim::cli::sweep
