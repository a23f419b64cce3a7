#include "tools/cli/merged_logs.h"

#include <gtest/gtest.h>

#include "tests/temporary_directory.h"

namespace failsim::cli {
namespace {

class MergingLogs : public testing::Test {
 protected:
  std::string path(NodeId node) const { return directory_.path() + "/" + node_name(node); }
  void write(NodeId node, int second, const std::string& text) const {
    std::ofstream(path(node), std::ios::app) << "2027-01-01T00:00:0" << second << ".000Z " << text;
  }
  // Returns the last letter of each line.
  std::string read(bool is_final, std::uint64_t tail = UINT64_MAX) {
    for (const NodeId node : {1U, 2U, 3U}) logs_.add(node, path(node), tail);
    std::string letters;
    logs_.print_new(is_final, [&](NodeId, const std::string& line) { letters += line.back(); });
    return letters;
  }

  const TemporaryDirectory directory_;
  MergedLogs logs_;
};

TEST_F(MergingLogs, ALineWithoutATimeFollowsItsPredecessor) {
  write(2, 1, "a\nb\n");
  write(1, 2, "c\n");
  write(2, 3, "d\n");
  write(1, 4, "e");
  EXPECT_EQ(read(true), "abcde");
}

TEST_F(MergingLogs, TheTailCountsTheLinesOfEachLog) {
  write(1, 2, "x\n");
  write(1, 3, std::string(200'000, 'b') + "\nc\n");
  write(2, 1, "a\n");
  EXPECT_EQ(read(true, 2), "abc");
}

TEST_F(MergingLogs, FollowsAnUnfinishedLineARotationAndANewLog) {
  write(1, 1, "a\nunfinished");
  EXPECT_EQ(read(false), "a");
  std::ofstream(path(1), std::ios::app) << "b\n";
  std::filesystem::rename(path(1), path(1) + ".older");
  write(1, 3, "d\n");
  write(3, 2, "c\n");
  EXPECT_EQ(read(false), "bcd");
  EXPECT_EQ(read(true), "");
}

}  // namespace
}  // namespace failsim::cli
