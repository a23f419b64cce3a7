// The parts of `--script` that need no PowerShell. tests/powershell/script_runs.py runs scripts.
#include <gtest/gtest.h>
#include <sys/stat.h>

#include "node/api/request_origin.h"
#include "tests/temporary_directory.h"
#include "tools/base/errors.h"
#include "tools/base/json_socket.h"
#include "tools/windows/gateway/script/script_folder.h"

namespace failsim::remote {
namespace {

class ScriptFolder : public testing::Test {
 protected:
  void add(const std::string& name, const std::string& content = "") {
    cli::make_directories(cli::fs::path(folder_ / name).parent_path());
    cli::replace_file(folder_ / name, content);
  }
  FileTree read(const std::string& encoding = "UTF-8") const {
    return read_script_folder(folder_.path(), folder_ / "runs", encoding);
  }

  const TemporaryDirectory folder_;
  const TemporaryDirectory disk_;
};

TEST_F(ScriptFolder, LeavesOutReportsClustersAndPipes) {
  for (const char* name : {"a.ps1", "data/cluster.json", ".git/HEAD", "runs/1/x",
                           "lab/cluster.json", "lab/token", "old/sweep.json", "old/junit.xml"})
    add(name);
  ASSERT_EQ(::mkfifo((folder_ / "pipe").c_str(), 0600), 0);
  const FileTree tree = read();
  ASSERT_EQ(tree.entries.size(), 2U);
  EXPECT_EQ(tree.entries[0].name, "a.ps1");
  EXPECT_EQ(tree.entries[1].name, "data");
}

TEST_F(ScriptFolder, ConvertsOnlyScriptsWithoutAByteOrderMark) {
  add("lib/ansi.PSM1", "B\xFCro \x96\r\n");
  add("utf8.ps1", "\uFEFFBüro");
  add("utf16.ps1", "\xFF\xFE\xAC\x20");
  add("data.csv", "B\xFCro");
  EXPECT_THROW(read(), cli::Failure);
  write_tree(read("windows-1252"), disk_.path());
  EXPECT_EQ(cli::read_file(disk_ / "lib/ansi.PSM1"), "Büro –\r\n");
  for (const char* name : {"utf8.ps1", "utf16.ps1", "data.csv"})
    EXPECT_EQ(cli::read_file(disk_ / name), cli::read_file(folder_ / name));
}

TEST_F(ScriptFolder, FollowsNoLinkWhenItReadsOrRestores) {
  const TemporaryDirectory outside;
  cli::replace_file(outside / "file", "outside");
  add("data/file", "inside");
  cli::fs::create_symlink(outside.path(), folder_ / "link");
  cli::fs::create_symlink(outside.path(), disk_ / "data");
  write_tree(read(), disk_.path());
  EXPECT_TRUE(cli::fs::is_symlink(disk_ / "link"));
  EXPECT_EQ(cli::read_file(disk_ / "data/file"), "inside");
  EXPECT_EQ(cli::read_file(outside / "file"), "outside");
}

TEST_F(ScriptFolder, IsRefusedJustBeyondEachLimit) {
  add("a", "12");
  add("b/c", "345");
  EXPECT_EQ(read_tree(folder_.path(), {5, 3}).entries.size(), 2U);
  EXPECT_THROW(read_tree(folder_.path(), {4, 3}), cli::Failure);
  EXPECT_THROW(read_tree(folder_.path(), {5, 2}), cli::Failure);
}

TEST(RequestOrigin, HasLineCmdletAndScript) {
  EXPECT_EQ(node::parse_request_origin("12 Get-VM a%20b.ps1"),
            (node::RequestOrigin{"a b.ps1", 12, "Get-VM"}));
  EXPECT_EQ(node::parse_request_origin("3  a%0A.ps1"), (node::RequestOrigin{"a?.ps1", 3, ""}));
  for (const char* text : {"", "x Get-VM a", "1 Get-VM %zz", "1 a b c"})
    EXPECT_FALSE(node::parse_request_origin(text)) << text;
}

TEST(JsonSocket, CarriesAnyBytesUntilItsPeerEnds) {
  cli::JsonSocket one;
  cli::JsonSocket other = one.open_peer();
  EXPECT_FALSE(other.take());
  const cli::json::object message = {{"text", std::string(40'000, 'x') + "\n\xC3"}};
  one.send(message);
  one.send({});
  one.close();
  EXPECT_EQ(other.take(), message);
  EXPECT_TRUE(other.receive().empty());
  EXPECT_THROW(other.receive(), cli::Failure);
}

}  // namespace
}  // namespace failsim::remote
