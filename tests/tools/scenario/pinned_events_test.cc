#include "tools/scenario/pinned_events.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "tools/scenario/virtual/virtual_run.h"
#include "tools/scenario/yaml.h"

namespace failsim::scenario {
namespace {

class PinnedEvents : public testing::Test {
 protected:
  PinnedEvents() {
    run_.events = {sql_paused_, server_paused_, sql_resumed_, server_resumed_};
    run_.event_objects = {"vm/SQL", "vm/SQL Server"};
  }

  // Returns the line number and the text of the difference, or "same".
  std::string compared(const std::vector<std::string>& expected) const {
    const auto difference = first_event_difference(expected, run_);
    return difference ? std::to_string(difference->line + 1) + ": " + difference->text : "same";
  }

  const std::string sql_paused_ = "vm-state vm/SQL Running -> Paused @node-1";
  const std::string sql_resumed_ = "vm-state vm/SQL Paused -> Running @node-1";
  const std::string server_paused_ = "vm-state vm/SQL Server Running -> Paused @node-2";
  const std::string server_resumed_ = "vm-state vm/SQL Server Paused -> Running @node-2";
  Outcome run_;
};

TEST_F(PinnedEvents, MayHaveAnyOrderBetweenObjects) {
  EXPECT_EQ(compared(run_.events), "same");
  EXPECT_EQ(compared({server_paused_, server_resumed_, sql_paused_, sql_resumed_}), "same");
}

TEST_F(PinnedEvents, MustHaveTheOrderOfEachObject) {
  EXPECT_EQ(compared({sql_paused_, server_resumed_, sql_resumed_, server_paused_}),
            "2: Expected " + server_resumed_ + ", but got " + server_paused_ + ".");
}

TEST_F(PinnedEvents, MustAllOccur) {
  for (const std::string& missing : {sql_resumed_, std::string("vm-created vm/web")}) {
    std::vector<std::string> expected = run_.events;
    expected.push_back(missing);
    EXPECT_EQ(compared(expected),
              "5: Expected " + missing + ", but its object had no more events.");
  }
}

TEST_F(PinnedEvents, AllowNoExtraEvent) {
  const std::string extra = ": Expected no more events of its object, but got ";
  EXPECT_EQ(compared({sql_paused_, server_paused_, server_resumed_}),
            "4" + extra + sql_resumed_ + ".");
  EXPECT_EQ(compared({sql_paused_, sql_resumed_}), "3" + extra + server_paused_ + ".");
  EXPECT_EQ(compared({sql_resumed_, server_paused_, server_resumed_}),
            "1: Expected " + sql_resumed_ + ", but got " + sql_paused_ + ".");
}

TEST_F(PinnedEvents, OfASimulationAreGroupedByTheirObjects) {
  run_ = run_virtual(read_yaml("failsim: 2\nvms: {a: {modelled: true}, a b: {modelled: true}}\n")
                         .scenario.value());
  std::vector<std::string> expected = run_.events;
  const auto is_of_a_b = [](const std::string& line) {
    return line.find(" vm/a b") != std::string::npos;
  };
  std::ranges::stable_partition(expected, is_of_a_b);
  EXPECT_NE(expected, run_.events);
  EXPECT_EQ(compared(expected), "same");
  std::ranges::reverse(expected);
  EXPECT_NE(compared(expected), "same");
}

}  // namespace
}  // namespace failsim::scenario
