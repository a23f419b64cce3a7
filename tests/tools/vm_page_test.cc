// Each row of the page of states names a scenario; that one has to show what the row says.
#include "tools/failsim/vm_page.h"

#include <string>
#include <vector>

#include <boost/algorithm/string.hpp>
#include <gtest/gtest.h>

#include "cluster/vm/lifecycle.h"
#include "cluster/vm/task_result.h"
#include "tests/file_content.h"

namespace failsim::cli {
namespace {

using PageCells = std::vector<std::string>;

std::vector<PageCells> rows_under(const std::string& heading) {
  const std::string page = vm_page();
  const std::size_t begin = page.find("## " + heading);
  std::vector<std::string> lines;
  boost::split(lines, page.substr(begin, page.find("\n## ", begin) - begin),
               boost::is_any_of("\n"));
  std::vector<PageCells> rows;
  for (const std::string& line : lines) {
    if (line.find("](../tests/scenarios/") == std::string::npos) continue;
    PageCells& cells = rows.emplace_back();
    boost::split(cells, line.substr(1, line.size() - 2), boost::is_any_of("|"));
    for (std::string& cell : cells) boost::trim(cell);
  }
  return rows;
}

std::string file_of_row(const PageCells& row, const std::string& file) {
  const std::string& link = row.back();
  const std::string scenario = link.substr(1, link.find(']') - 1);
  return content_of(FAILSIM_DOCS "/../tests/scenarios/" + scenario + "/" + file);
}

// "TurningOn, Running, ...": what was announced, in its order.
std::string states_announced(const PageCells& row) {
  std::vector<std::string> lines;
  boost::split(lines, file_of_row(row, "events.expected"), boost::is_any_of("\n"));
  std::string states;
  for (const std::string& line : lines) {
    if (!line.starts_with("vm-state")) continue;
    const std::size_t to = line.find("-> ") + 3;
    states += line.substr(to, line.find(' ', to) - to) + ", ";
  }
  return states;
}

TEST(VmPage, EveryStateIsReachedInItsScenarioButInvalid) {
  const std::vector<PageCells> rows = rows_under("VMVMState");
  ASSERT_EQ(rows.size(), kVmStateCount);
  for (const PageCells& row : rows) {
    const std::string events = file_of_row(row, "events.expected");
    const std::string shown = row[1] == "Invalid" ? "vm-deleted" : " " + row[1] + " ->";
    const bool is_announced = states_announced(row).find(row[1] + ",") != std::string::npos;
    EXPECT_TRUE(is_announced || events.find(shown) != std::string::npos) << row[1];
  }
}

TEST(VmPage, EveryTransitionIsAskedForAndAnnouncedInItsScenario) {
  const std::vector<PageCells> rows = rows_under("Transitions");
  ASSERT_EQ(rows.size(), plans().size());
  for (const PageCells& row : rows) {
    EXPECT_NE(states_announced(row).find(row[2]), std::string::npos) << row[0];
    const std::string verb = boost::trim_copy_if(row[0], boost::is_any_of("`"));
    const std::string action = verb == row[0] ? "task cancel" : verb;
    EXPECT_NE(file_of_row(row, "scenario.yaml").find("do: " + action), std::string::npos) << row[0];
  }
}

TEST(VmPage, ATaskEndsWithEveryResultInItsScenario) {
  const std::vector<PageCells> rows = rows_under("VMTaskResult");
  ASSERT_EQ(rows.size(), kVMTaskResultCount);
  for (const PageCells& row : rows) {
    EXPECT_NE(file_of_row(row, "events.expected").find("result=" + row[1]), std::string::npos)
        << row[1];
  }
}

}  // namespace
}  // namespace failsim::cli
