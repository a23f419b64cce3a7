// A program that failsim runs cannot set the computer's clock, and cannot restart the computer.
//
// These tests must be harmless even if the protection is broken and they run as root. They
// therefore run failsim in a new user namespace, where the kernel refuses every change of a clock.
// No test asks for a restart: they only read the program's capabilities.
#include <array>
#include <map>
#include <sstream>
#include <thread>

#include <linux/capability.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class HostClock : public ClusterTest {
 protected:
  void SetUp() override {
    ClusterTest::SetUp();
    if (run_program({"/usr/bin/env", "unshare", "-r", "true"}).exit != 0)
      GTEST_SKIP() << "User namespaces cannot be created here.";
  }

  // Returns the output of the shell command. failsim is started by the command `prefix`.
  std::string output_in_namespace(const std::string& prefix, const std::string& command,
                                  const std::string& backend = "virtual") {
    std::vector<std::string> words = {"/usr/bin/env", "-C", base_, "unshare", "-r"};
    std::ranges::copy(split(prefix), std::back_inserter(words));
    words.insert(words.end(), {FAILSIM_PROGRAM, "run", "-n", "1", "--on", backend, "--", "sh", "-c",
                               command + " >output"});
    const Outcome outcome = run_program(words);
    EXPECT_EQ(outcome.exit, 0) << outcome.out << outcome.err;
    return cli::read_file(base_ / "output").value_or("");
  }

  // Returns the capability sets and NoNewPrivs of the command.
  std::map<std::string, std::uint64_t> rights_of_command(const std::string& prefix,
                                                         const std::string& backend) {
    std::istringstream lines(output_in_namespace(
        prefix, "env -u LD_PRELOAD grep -E '^(Cap|NoNewPrivs)' /proc/self/status", backend));
    std::map<std::string, std::uint64_t> rights;
    for (std::string name; lines >> name;) lines >> std::hex >> rights[name];
    return rights;
  }
};

TEST_F(HostClock, OnlyTheQueriesOfTheCLibraryReachTheKernel) {
  // The filter applies to this thread and its children. A call that reaches it fails with EXDEV.
  std::thread([this] {
    std::array<sock_filter, 7> steps = {
        {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
         BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_clock_settime, 3, 0),
         BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_settimeofday, 2, 0),
         BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_clock_adjtime, 1, 0),
         BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_adjtimex, 0, 1),
         BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EXDEV),
         BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)}};
    const sock_fprog filter = {steps.size(), steps.data()};
    ASSERT_EQ(::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0), 0);
    ASSERT_EQ(::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter), 0);
    EXPECT_EQ(
        output_in_namespace("env", "python3 '" FAILSIM_SOURCE_DIR "/tests/e2e/clocks/setters.py'"),
        "changes: EPERM EPERM EPERM EPERM EPERM EPERM EPERM\n"
        "queries: EXDEV EXDEV EXDEV EXDEV EXDEV EXDEV EXDEV\n");
  }).join();
}

constexpr std::uint64_t kDroppedCapabilities = 1U << CAP_SYS_BOOT | 1U << CAP_SYS_TIME;

TEST_F(HostClock, RootLosesOnlyTheCapabilitiesToSetItAndToRestart) {
  for (const char* backend : {"virtual", "processes"}) {
    const auto rights = rights_of_command(
        "setpriv --inh-caps +sys_time,+sys_boot --ambient-caps +sys_time,+sys_boot", backend);
    for (const char* set : {"CapInh:", "CapPrm:", "CapEff:", "CapBnd:", "CapAmb:"})
      EXPECT_EQ(rights.at(set) & kDroppedCapabilities, 0U) << backend << " " << set;
    EXPECT_NE(rights.at("CapEff:") & 1U << CAP_CHOWN, 0U) << backend;
    EXPECT_EQ(rights.at("NoNewPrivs:"), 1U) << backend;
  }
}

TEST_F(HostClock, AUserWhoCannotChangeTheBoundingSetCannotRegainThem) {
  for (const char* prefix :
       {"setpriv --bounding-set -setpcap", "unshare --map-user=1000 --map-group=1000"}) {
    const auto rights = rights_of_command(prefix, "virtual");
    EXPECT_EQ(rights.at("CapPrm:") & kDroppedCapabilities, 0U) << prefix;
    EXPECT_EQ(rights.at("NoNewPrivs:"), 1U) << prefix;
  }
}

}  // namespace
}  // namespace failsim::test
