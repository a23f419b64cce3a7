#include "tools/base/table.h"

#include <set>
#include <sstream>

#include <gtest/gtest.h>

#include "cluster/base/unicode.h"

namespace failsim::cli {
namespace {

TEST(Table, ColumnsAreAsWideAsTheirWidestCell) {
  EXPECT_EQ(format_table({"NAME", "STATE"}, {{"web", "Running"}, {"database", "Saved"}}),
            "NAME      STATE\n"
            "web       Running\n"
            "database  Saved\n");
}

TEST(Table, WidthIsWhatATerminalShows) {
  EXPECT_EQ(format_table({"NAME", "STATE"}, {{"Büro", "Saved"}, {"東京", "Off"}}),
            "NAME  STATE\n"
            "Büro  Saved\n"
            "東京  Off\n");
}

TEST(Table, ACellIsTextWhateverItHolds) {
  EXPECT_EQ(format_table({"VALUE"}, {{"a\nb\x1b[2J"}, {"\xC2\x9B"}, {"\xff"}}),
            "VALUE\n"
            "a?b?[2J\n"
            "?\n"
            "?\n");
}

TEST(Table, EveryLineFitsANarrowTerminal) {
  const Row headings = {"JOB", "VM", "FROM", "TO", "STATE", "RESULT", "BYTES"};
  const std::vector<Row> rows = {{"12", "a name that is much too long for a column", "node-1",
                                  "node-2", "Data Transfer", "Success", "123456789"}};
  for (std::size_t columns = 20; columns <= 120; ++columns) {
    std::istringstream lines(format_table(headings, rows, columns));
    for (std::string line; std::getline(lines, line);) {
      EXPECT_LE(columns_of(line), columns) << line;
      EXPECT_TRUE(line.starts_with("JOB") || line.starts_with("12")) << line;
    }
  }
  EXPECT_EQ(format_table(headings, rows, 200), format_table(headings, rows));
}

TEST(Table, SimilarNamesStayDifferentAtEveryWidth) {
  std::vector<Row> rows;
  for (int number = 100; number < 130; ++number) {
    const std::string vm = "CORP-PRD-APP-" + std::to_string(number);
    rows.push_back({"Virtual Machine " + vm, "Online", "CORP-HV-01", "a-group"});
    rows.push_back({"Virtual Machine Configuration " + vm, "Online", "CORP-HV-01", "a-group"});
  }
  for (std::size_t columns = 40; columns <= 90; columns += 5) {
    std::istringstream lines(format_table({"NAME", "STATE", "OWNER", "GROUP"}, rows, columns));
    std::set<std::string> different;
    for (std::string line; std::getline(lines, line); different.insert(line)) {
      EXPECT_LE(columns_of(line), columns) << line;
    }
    EXPECT_EQ(different.size(), rows.size() + 1) << columns;
  }
}

TEST(Table, ColumnsAreLeftOutBeforeANameIsCut) {
  EXPECT_EQ(format_table({"NAME", "STATE", "OWNER"}, {{"CORP-PRD-APP-017", "Running", "HV01"}}, 30),
            "NAME              STATE    …\n"
            "CORP-PRD-APP-017  Running  …\n");
}

TEST(Table, SentencesInTheLastColumnWrap) {
  EXPECT_EQ(
      format_table({"EXIT", "MEANING"}, {{"1", "the command was rejected, or it has failed"}}, 32),
      "EXIT  MEANING\n"
      "1     the command was rejected,\n"
      "      or it has failed\n");
}

TEST(Table, ColourTellsGoodFromBadAndNeverAlone) {
  const std::string text =
      format_table({"NAME", "STATE"}, {{"Up", "Up"}, {"a", "Down"}, {"b", "-"}}, Screen(80, true));
  EXPECT_EQ(text,
            "NAME  STATE\n"
            "Up    \x1b[32mUp\x1b[0m\n"
            "a     \x1b[31mDown\x1b[0m\n"
            "b     -\n");
}

TEST(Table, LongLinesGoOnBelowTheirLastColumn) {
  EXPECT_EQ(folded("  --one         Says what it does in words\nshort\n", 40),
            "  --one         Says what it does in\n"
            "                words\nshort\n");
  EXPECT_EQ(folded("  failsim up --set SameSubnetDelay=250 --detach", 30),
            "  failsim up --set\n"
            "      SameSubnetDelay=250\n"
            "      --detach");
  EXPECT_EQ(folded("as it is, however long", 0), "as it is, however long");
}

}  // namespace
}  // namespace failsim::cli
