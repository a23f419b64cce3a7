// simulate as it is typed: what it prints and how it ends.
#include <gtest/gtest.h>

#include "tests/tools/program.h"
#include "tools/base/json.h"

namespace failsim::cli {
namespace {

using test::Outcome;

Outcome simulate(const std::string& words) {
  std::vector<std::string> all = test::split("simulate " + words);
  all.insert(all.begin(), FAILSIM_PROGRAM);
  return test::run_program(all);
}

TEST(Simulate, OneSeedPrintsAnObject) {
  const Outcome run = simulate("--seed 3 --output json");
  EXPECT_EQ(run.exit, 0) << run.err;
  const std::optional<json::object> object = parse_object(run.out);
  ASSERT_TRUE(object) << run.out;
  EXPECT_EQ(number_in(*object, "seed"), 3u);
  EXPECT_EQ(number_in(*object, "nodes"), 3u);
  EXPECT_EQ(text_in(*object, "trace_hash").size(), 16u);
  EXPECT_TRUE(object->contains("violations") && array_in(*object, "violations").empty());
  EXPECT_GT(number_in(*object, "virtual_seconds"), 0u);
  EXPECT_TRUE(object->contains("wall_seconds"));
}

TEST(Simulate, OneSeedIsASentenceForPeople) {
  const Outcome run = simulate("--seed 3 --nodes 1");
  EXPECT_EQ(run.exit, 0) << run.err;
  EXPECT_TRUE(run.out.starts_with("seed 3 of 1 node: 0 violations; ")) << run.out;
}

TEST(Simulate, LookingAtTheTraceChangesNothing) {
  const Outcome blind = simulate("--seed 3");
  const Outcome watched = simulate("--seed 3 --verbose");
  const auto trace_of = [](const std::string& out) { return out.substr(out.find("trace ")); };
  EXPECT_EQ(trace_of(blind.out), trace_of(watched.out));
  EXPECT_EQ(blind.err, "");
  EXPECT_NE(watched.err, "");
}

// /dev/null is a file: no directory can be created below it, whoever asks.
TEST(Simulate, AReportThatCannotBeWrittenIsNoSuccess) {
  const Outcome run = simulate("--seed 3 --report=/dev/null/runs");
  EXPECT_EQ(run.exit, 70);
  EXPECT_NE(run.out.find("0 violations"), std::string::npos) << run.out;
  EXPECT_TRUE(run.err.starts_with("failsim: ")) << run.err;
}

TEST(Simulate, SeveralSeedsAreSummarised) {
  const Outcome run = simulate("--seeds 2");
  EXPECT_EQ(run.exit, 0) << run.err;
  EXPECT_TRUE(run.out.starts_with("2 seeds of 3 nodes, each twice: 0 failed; ")) << run.out;
  const Outcome told = simulate("--seeds 2 --output json");
  const std::optional<json::object> object = parse_object(told.out);
  ASSERT_TRUE(object) << told.out;
  EXPECT_EQ(number_in(*object, "seeds"), 2u);
  EXPECT_TRUE(object->contains("failed_seeds") && array_in(*object, "failed_seeds").empty());
  EXPECT_NE(simulate("--seeds 2 --verbose").out.find("What happened"), std::string::npos);
}

TEST(Simulate, NothingToDoIsAMistake) {
  for (const char* words : {"", "--seeds 1 --nodes 8", "--seeds 1 --seed 1"}) {
    const Outcome run = simulate(words);
    EXPECT_EQ(run.exit, 64) << words;
    EXPECT_NE(run.err, "") << words;
  }
}

}  // namespace
}  // namespace failsim::cli
