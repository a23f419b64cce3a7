// Each row of the page of states names a scenario; that one has to show what the row says.
#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "cluster/vm/lifecycle.h"
#include "cluster/vm/task_result.h"
#include "tests/file_content.h"
#include "tools/cli/pages/pages.h"

namespace failsim::cli {
namespace {

using PageCells = std::vector<std::string>;

std::vector<std::string> parts_between(const std::string& text, char separator) {
  std::vector<std::string> parts;
  std::istringstream stream(text);
  for (std::string part; std::getline(stream, part, separator);) parts.push_back(part);
  return parts;
}

std::vector<PageCells> rows_under(const std::string& heading) {
  const std::string page = vm_page();
  const std::size_t begin = page.find("## " + heading);
  const std::string section = page.substr(begin, page.find("\n## ", begin) - begin);
  std::vector<PageCells> rows;
  for (const std::string& line : parts_between(section, '\n')) {
    if (line.find("](../../tests/scenarios/") == std::string::npos) continue;
    rows.push_back(parts_between(line.substr(1), '|'));
    // A blank stands on either side; an empty cell has one in all.
    for (std::string& cell : rows.back()) cell = cell == " " ? "" : cell.substr(1, cell.size() - 2);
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
  std::string states;
  for (const std::string& line : parts_between(file_of_row(row, "events.expected"), '\n')) {
    if (!line.starts_with("vm-state")) continue;
    const std::size_t to = line.find("-> ") + 3;
    states += line.substr(to, line.find(' ', to) - to) + ", ";
  }
  return states;
}

TEST(VmPage, EveryStateIsReachedInItsScenario) {
  const std::vector<PageCells> rows = rows_under("VMVMState");
  ASSERT_EQ(rows.size(), kVmStateCount);
  for (const PageCells& row : rows) {
    if (row[1] == "Invalid") {  // This state is only shown, and never stored.
      EXPECT_NE(file_of_row(row, "scenario.yaml").find(".state == Invalid"), std::string::npos);
      continue;
    }
    const std::string events = file_of_row(row, "events.expected");
    const std::string shown = " " + row[1] + " ->";
    const bool is_announced = states_announced(row).find(row[1] + ",") != std::string::npos;
    EXPECT_TRUE(is_announced || events.find(shown) != std::string::npos) << row[1];
  }
}

TEST(VmPage, EveryTransitionIsAskedForAndAnnouncedInItsScenario) {
  const std::vector<PageCells> rows = rows_under("Transitions");
  ASSERT_EQ(rows.size(), plans().size());
  for (const PageCells& row : rows) {
    EXPECT_NE(states_announced(row).find(row[2]), std::string::npos) << row[0];
    const std::string action =
        row[0][0] == '`' ? row[0].substr(1, row[0].size() - 2) : "task cancel";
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
