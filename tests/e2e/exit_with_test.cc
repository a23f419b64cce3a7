// Tests what `up --exit-with` removes when the owner process dies, and what it must keep.
#include <array>
#include <chrono>
#include <csignal>
#include <set>
#include <thread>

#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "tests/e2e/running_cluster.h"
#include "tools/backend/tie.h"

namespace failsim::test {
namespace {

class ExitWith : public ClusterTest {
 protected:
  void SetUp() override {
    ClusterTest::SetUp();
    ::unsetenv("FAILSIM_EXIT_WITH");
  }

  std::string tied() const { return " --exit-with " + std::to_string(owner_.pid()); }
  cli::ProcessMark watchdog() const { return cli::read_tie(cluster()).value().watchdog; }

  // The killed process is not reaped, so it stays a zombie.
  void kill_and_wait(pid_t target) {
    const cli::ProcessMark watching = watchdog();
    const auto running = cluster().processes().value_or(cli::RunningProcesses());
    ASSERT_EQ(::kill(target, SIGKILL), 0);
    ASSERT_TRUE(cli::wait_until_gone(watching, std::chrono::minutes(1)));
    EXPECT_FALSE(cli::is_alive(running.supervisor));
    for (const cli::RunningChild& child : running.children)
      EXPECT_FALSE(cli::is_alive(child.process)) << child.name;
    EXPECT_EQ(array("ps"), json::array());
  }
  void kill_owner() { kill_and_wait(owner_.pid()); }

  using Names = std::set<std::string>;
  static Names names_in(const cli::fs::path& folder) {
    Names names;
    for (const auto& entry : cli::fs::directory_iterator(folder))
      names.insert(entry.path().filename());
    return names;
  }

  // This process does nothing, and ends with the test at the latest.
  Program owner_{{"/usr/bin/env", "tail", "-f", "/dev/null", "--pid", std::to_string(::getpid())}};
};

TEST_F(ExitWith, RemovesEverythingDespiteAddedAndFrozenProcesses) {
  directory_ = base_ / "new parent" / "cluster/";
  up("--ready-file " + (base_ / "ready.json").string() + tied());
  object("node add");
  object("fault inject freeze node-2");
  cli::send_signal(cluster().processes()->supervisor, SIGSTOP);
  kill_owner();
  EXPECT_EQ(names_in(base_), Names{"state"});
}

TEST_F(ExitWith, SurvivesAKillOfTheProcessGroupInTheForeground) {
  Program shell({"/usr/bin/env", "setsid", "sh", "-c", "\"$@\"; exit", "sh", FAILSIM_PROGRAM, "up",
                 "--output=json", "--exit-with=parent", "--dir", directory_, "--ready-file",
                 base_ / "ready.json"});
  ASSERT_NE(shell.next_line(), "");
  kill_and_wait(-shell.pid());
  EXPECT_EQ(names_in(base_), Names{"state"});
}

TEST_F(ExitWith, RemovesAClusterThatIsStillStarting) {
  const auto launcher = begin("up --detach -n 9" + tied());
  ASSERT_TRUE(poll_until_true([this] { return cli::read_tie(cluster()).has_value(); }));
  kill_owner();
  launcher->wait();
  EXPECT_FALSE(cli::fs::exists(directory_));
}

TEST_F(ExitWith, WorksOnAKernelWithoutPidfd) {
  // The filter applies to this thread and its children. Linux 4.18 has no call from number 424 on.
  std::thread([this] {
    std::array<sock_filter, 4> steps = {{BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
                                         BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, 424, 0, 1),
                                         BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
                                         BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)}};
    const sock_fprog filter = {steps.size(), steps.data()};
    ASSERT_EQ(::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0), 0);
    ASSERT_EQ(::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter), 0);
    up(tied());
    const cli::ProcessMark node = cluster().processes()->find("node-3")->process;
    cli::ProcessMark reused = node;
    --reused.start_ticks;
    EXPECT_FALSE(cli::send_signal(reused, SIGKILL));
    EXPECT_TRUE(cli::wait_until_gone(reused, {}));
    EXPECT_FALSE(cli::wait_until_gone(node, {}));
    object("node kill node-3");
    EXPECT_FALSE(cli::is_alive(node));
  }).join();
  kill_owner();
  EXPECT_FALSE(cli::fs::exists(directory_));
}

TEST_F(ExitWith, OnlyStopsAClusterThatExisted) {
  up("-n 1");
  object("vm create web");
  object("down");
  EXPECT_EQ(run("up --detach --fresh --ready-file " + base_.string() + tied()).exit, 64);
  object("up --detach" + tied());
  kill_owner();
  object("up --detach");
  EXPECT_EQ(vm("web").at("name"), "web");
}

TEST_F(ExitWith, KeepsADirectoryThatExistedAndTheFilesOfOthers) {
  up("--on virtual");
  object("down");
  cli::replace_file(directory_ / "notes", "mine");
  up("--on virtual" + tied());
  object("snapshot save start");
  object("reset --to start");
  kill_owner();
  EXPECT_EQ(names_in(directory_), (Names{"lock", "notes"}));
}

TEST_F(ExitWith, TheSameOwnerKeepsTheTieThroughDownAndUp) {
  up("-n 1" + tied());
  object("down");
  object("up --detach" + tied());
  object("down");
  kill_owner();
  EXPECT_FALSE(cli::fs::exists(directory_));
}

TEST_F(ExitWith, AnUpWithoutTheOptionEndsTheTieUnlessItIsRefused) {
  up("-n 1" + tied());
  const cli::ProcessMark watching = watchdog();
  expect_refused("up --detach", kExitExists, Code::kAlreadyExists);
  EXPECT_TRUE(cli::is_alive(watching));
  object("down");
  object("up --detach");
  EXPECT_FALSE(cli::is_alive(watching));
}

TEST_F(ExitWith, APurgeRemovesTheDirectoryAndTheWatchdogAtOnce) {
  up("--on virtual" + tied());
  const cli::ProcessMark watching = watchdog();
  object("down --purge");
  EXPECT_FALSE(cli::is_alive(watching));
  EXPECT_FALSE(cli::fs::exists(directory_));
}

TEST_F(ExitWith, TheNextTestRunWaitsForTheCleanup) {
  up("-n 1" + tied());
  object("vm create web");
  ::kill(owner_.pid(), SIGKILL);
  up("-n 1");
  EXPECT_EQ(array("vm list"), json::array());
}

TEST_F(ExitWith, StopsAClusterWhoseDirectoryWasMovedAway) {
  up("-n 1" + tied());
  const cli::ProcessMark watching = watchdog();
  const cli::ProcessMark supervisor = cluster().processes()->supervisor;
  cli::fs::rename(directory_, base_ / "moved");
  ::kill(owner_.pid(), SIGKILL);
  ASSERT_TRUE(cli::wait_until_gone(watching, std::chrono::minutes(1)));
  EXPECT_FALSE(cli::is_alive(supervisor));
  EXPECT_EQ(names_in(base_), (Names{"moved", "state"}));
}

TEST_F(ExitWith, KillsOnlyItsOwnOrphanedSandbox) {
  up("--on virtual" + tied());
  cli::make_directories(cluster().remote());
  // The shell stands in for bubblewrap, with its name and one of its arguments.
  cli::fs::create_symlink("/bin/sh", base_ / "bwrap");
  Program own({base_ / "bwrap", "-c", "echo up; kill -STOP $$", cluster().remote() / "a/passwd"});
  Program other({base_ / "bwrap", "-c", "echo up; kill -STOP $$", base_ / "a/passwd"});
  ASSERT_EQ(own.next_line() + other.next_line(), "upup");
  kill_owner();
  EXPECT_FALSE(cli::mark_of(own.pid()).has_value());
  EXPECT_TRUE(cli::mark_of(other.pid()).has_value());
}

TEST_F(ExitWith, RefusesWhatIsNoRunningProcess) {
  for (const std::string value : {"0", "-1", "me", "2147483647", "4294967297"})
    expect_refused("up --detach --exit-with=" + value, 64, Code::kInvalidParameter);
  ::setenv("FAILSIM_EXIT_WITH", "me", 1);
  expect_refused("up --detach", 64, Code::kInvalidParameter);
  EXPECT_FALSE(cli::fs::exists(directory_));
}

TEST_F(ExitWith, AKilledCommandLeavesNoTemporaryCluster) {
  const cli::fs::path scratch = base_ / "tmp";
  cli::make_directories(scratch);
  const auto has_cluster = [&scratch] {
    std::error_code changing;
    for (cli::fs::recursive_directory_iterator entry(scratch, changing), end; entry != end;
         entry.increment(changing)) {
      if (entry->path().filename() == "processes.json") return true;
    }
    return false;
  };
  const std::vector<std::vector<std::string>> commands = {
      {"demo"},
      {"scenario", "run", FAILSIM_SOURCE_DIR "/tests/scenarios/job-killed-while-it-shuts-down",
       "--on=processes"},
      {"run", "--on=processes", "--report", base_ / "runs", "--", "tail", "-f", "/dev/null"}};
  for (std::vector<std::string> words : commands) {
    SCOPED_TRACE(words.front());
    words.insert(words.begin(), {"/usr/bin/env", "setsid", FAILSIM_PROGRAM});
    const Program command(words, {{"TMPDIR", scratch}});
    ASSERT_TRUE(poll_until_true(has_cluster));
    ASSERT_EQ(::kill(-command.pid(), SIGKILL), 0);
    ASSERT_TRUE(poll_until_true([&scratch] { return cli::fs::is_empty(scratch); }));
  }
}

}  // namespace
}  // namespace failsim::test
