// Tests that failsim deletes or replaces only what it made, and only where it was told to.
#include <csignal>
#include <set>

#include <unistd.h>

#include "tests/e2e/running_cluster.h"
#include "tools/backend/tie.h"

namespace failsim::test {
namespace {

class UserFiles : public ClusterTest {
 protected:
  using Paths = std::set<std::string>;

  static void put(const cli::fs::path& file, const std::string& text = "mine") {
    cli::make_directories(file.parent_path());
    cli::replace_file(file, text);
  }

  static std::string text_of(const cli::fs::path& file) {
    return cli::read_file(file).value_or("(missing)");
  }

  // Returns the files and the empty folders in the cluster's directory.
  Paths remaining() const {
    Paths paths;
    for (const cli::fs::path& path : cli::fs::recursive_directory_iterator(directory_)) {
      if (!cli::fs::is_directory(path) || cli::fs::is_empty(path))
        paths.insert(path.lexically_relative(directory_));
    }
    return paths;
  }

  void put_own_files() const {
    for (const std::string& file : own_files_) put(directory_ / file);
  }

  static Outcome run_without_dir(const std::string& words) {
    std::vector<std::string> command = split(words);
    command.insert(command.begin(), FAILSIM_PROGRAM);
    return run_program(command);
  }

  std::string whatif_with_page() const {
    put(base_ / "vms.csv", "Name,ComputerName,State,MemoryStartup\na,HV01,Running,1073741824\n");
    return "whatif " + (base_ / "vms.csv").string() + " --node-memory 64GiB --page ";
  }

  const Paths own_files_ = {"results.txt",      "copy.fsobs",        "format-notes",
                            "node-1/notes.txt", "node-1/node.log.1", "node-9/notes.txt",
                            "volume/notes.txt", "snapshots/notes/a", "snapshots/monday.backup"};
};

TEST_F(UserFiles, APurgeRemovesEveryFileOfTheClusterAndNoOther) {
  ::unsetenv("FAILSIM_EXIT_WITH");
  const auto foreground = begin("up --record");
  ASSERT_NE(foreground->next_line(), "");
  for (const char* words : {"vm create web --start", "vm save web", "quorum set --witness disk",
                            "node add", "fault inject kill node-2"})
    object(words);
  put_own_files();
  put(directory_ / "conversion");
  put(directory_ / "node-1/db.converted/CURRENT");
  put(directory_ / "node-1/db.before-format-15/CURRENT");
  put(directory_ / "node-1/run.json.new");
  object("down --purge");
  foreground->wait();
  Paths expected = own_files_;
  expected.insert("lock");
  EXPECT_EQ(remaining(), expected);

  up("--on virtual --exit-with parent");
  object("down --purge");
  EXPECT_EQ(remaining(), expected);
}

TEST_F(UserFiles, SurviveTheCleanupAfterTheOwnerHasExited) {
  const Program owner(
      {"/usr/bin/env", "tail", "-f", "/dev/null", "--pid", std::to_string(::getpid())});
  up("-n 1 --exit-with " + std::to_string(owner.pid()));
  object("snapshot save start");
  put_own_files();
  const cli::ProcessMark watchdog = cli::read_tie(cluster()).value().watchdog;
  ASSERT_EQ(::kill(owner.pid(), SIGKILL), 0);
  ASSERT_TRUE(cli::wait_until_gone(watchdog, std::chrono::minutes(1)));
  EXPECT_EQ(remaining(), own_files_);
}

TEST_F(UserFiles, SurviveSnapshotsAndAFreshStart) {
  for (const std::string backend : {"processes", "virtual"}) {
    SCOPED_TRACE(backend);
    up("-n 1 --fresh --on " + backend);
    object("snapshot save start");
    put_own_files();
    expect_refused("snapshot save notes", kExitExists, Code::kAlreadyExists);
    EXPECT_NE(run("snapshot delete notes").exit, 0);
    EXPECT_EQ(array("snapshot list").size(), 1U);
    object("reset --to start");
    object("down");
    up("-n 1 --fresh");
    object("down");
    for (const std::string& file : own_files_)
      EXPECT_EQ(text_of(directory_ / file), "mine") << file;
  }
}

TEST_F(UserFiles, APurgeFollowsNoLink) {
  up("--on virtual");
  object("down");
  put(base_ / "elsewhere/db");
  for (const char* link : {"node-9", "programs"})
    cli::fs::create_directory_symlink(base_ / "elsewhere", directory_ / link);
  object("down --purge");
  EXPECT_EQ(text_of(base_ / "elsewhere/db"), "mine");
}

TEST_F(UserFiles, ARunKeepsWhatItsCommandWroteIntoTheDirectory) {
  const Outcome outcome = run({"run", "--on", "virtual", "--report", base_ / "runs", "--", "sh",
                               "-c", "echo mine > \"$FAILSIM_DIR/results.txt\""});
  EXPECT_EQ(outcome.exit, 0) << outcome.err;
  EXPECT_EQ(remaining(), Paths{"results.txt"});
}

TEST_F(UserFiles, ADestructiveCommandDoesNotGuessAClusterWithItsOwnNameOrDirectory) {
  for (const cli::fs::path& place : {base_ / "own", base_ / "state/failsim/lab"}) {
    directory_ = place;
    up("--on virtual --name lab");
    object("vm create web");
    object("snapshot save golden");
    for (const char* words :
         {"down --purge", "reset", "reset --to golden", "snapshot delete golden", "vm rm --all"}) {
      const Outcome refused = run_without_dir(words);
      EXPECT_EQ(refused.exit, 64) << words;
      EXPECT_NE(refused.err.find("--dir " + place.string()), std::string::npos) << refused.err;
    }
    EXPECT_EQ(array("vm list").size(), 1U);
    EXPECT_EQ(run_without_dir("down --purge --cluster lab").exit, 0);
  }
  ASSERT_EQ(run_without_dir("up --detach --on virtual").exit, 0);
  EXPECT_EQ(run_without_dir("reset").exit, 0);
  EXPECT_EQ(run_without_dir("down --purge").exit, 0);
}

TEST_F(UserFiles, AnOutputReplacesNoOtherFile) {
  const cli::fs::path file = base_ / "mine.html";
  const std::string content = "<!doctype html>\n<html lang=\"en\"><head><title>Mine</title>";
  put(file, content);
  cli::fs::create_symlink(file, base_ / "link");
  expect_refused("up --detach --ready-file " + file.string(), kExitExists, Code::kAlreadyExists);
  expect_refused("up --detach --ready-file " + cluster().token_file().string(), 64,
                 Code::kInvalidParameter);
  EXPECT_FALSE(cli::fs::exists(directory_));
  up("--on virtual");
  for (const std::string& words :
       {whatif_with_page(), std::string("explain incident --page "),
        std::string("explain migration --page "), std::string("backup ")}) {
    expect_refused(words + file.string(), kExitExists, Code::kAlreadyExists);
    EXPECT_NE(run(words + (base_ / "link").string()).exit, 0) << words;
  }
  EXPECT_EQ(text_of(file), content);
  expect_refused(whatif_with_page() + (base_ / "." / "vms.csv").string(), 64,
                 Code::kInvalidParameter);
}

TEST_F(UserFiles, APageReplacesAnEmptyFileAndAnEarlierPageOfItsKind) {
  up("--on virtual");
  const std::string page = base_ / "page.html";
  const std::string whatif = whatif_with_page() + page;
  const std::string explain = "explain incident --page " + page;
  for (const auto& [own, other] : {std::pair(whatif, explain), std::pair(explain, whatif)}) {
    put(page, "");
    object(own);
    object(own);
    EXPECT_TRUE(text_of(page).starts_with("<!doctype html>"));
    expect_refused(other, kExitExists, Code::kAlreadyExists);
  }
}

TEST_F(UserFiles, APageGoesToAStreamWithoutTruncatingIt) {
  object(whatif_with_page() + "/dev/null");
  EXPECT_TRUE(run(whatif_with_page() + "/dev/stdout").out.starts_with("<!doctype html>"));
  const std::string log = base_ / "log";
  put(log);
  const Outcome appended = run_program(
      {"/bin/sh", "-c", "\"$0\" " + whatif_with_page() + "/dev/stdout >> " + log, FAILSIM_PROGRAM});
  EXPECT_EQ(appended.exit, 0) << appended.err;
  EXPECT_TRUE(text_of(log).starts_with("mine<!doctype html>"));
}

TEST_F(UserFiles, OnlyAReadyFileIsRewrittenOrRemoved) {
  const cli::fs::path file = base_ / "ready.json";
  put(file, "");
  up("--ready-file " + file.string());
  const std::string stale = text_of(file);
  put(file);
  object("node kill node-3");
  object("down");
  EXPECT_EQ(text_of(file), "mine");
  put(file, stale);
  object("up --detach --ready-file " + file.string());
  object("down");
  EXPECT_FALSE(cli::fs::exists(file));
}

TEST_F(UserFiles, AReportReplacesOnlyItsOwnLinkToTheLatestRun) {
  const std::string words = "scenario run " FAILSIM_SOURCE_DIR
                            "/tests/scenarios/job-killed-while-it-shuts-down --report=" +
                            (base_ / "runs").string();
  for (int time = 0; time < 2; ++time) EXPECT_EQ(run(words).exit, 0);
  put(base_ / "runs/latest");
  expect_refused(words, kExitExists, Code::kAlreadyExists);
  EXPECT_EQ(text_of(base_ / "runs/latest"), "mine");
}

}  // namespace
}  // namespace failsim::test
