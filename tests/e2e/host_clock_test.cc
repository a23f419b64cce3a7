// A program that failsim runs cannot set the computer's clock.
//
// These tests must be harmless even if the protection is broken and they run as root. They
// therefore run failsim in a new user namespace, where the kernel refuses every change of a clock.
#include <array>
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
  std::string output_in_namespace(const std::string& prefix, const std::string& command) {
    std::vector<std::string> words = {"/usr/bin/env", "-C", base_, "unshare", "-r"};
    std::ranges::copy(split(prefix), std::back_inserter(words));
    words.insert(words.end(), {FAILSIM_PROGRAM, "run", "-n", "1", "--on", "virtual", "--", "sh",
                               "-c", command + " >output"});
    const Outcome outcome = run_program(words);
    EXPECT_EQ(outcome.exit, 0) << outcome.out << outcome.err;
    return cli::read_file(base_ / "output").value_or("");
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

TEST_F(HostClock, AProgramWithoutTheLibraryLacksOnlyTheCapabilityToSetIt) {
  for (const char* prefix : {"env", "setpriv --inh-caps +sys_time --ambient-caps +sys_time",
                             "setpriv --bounding-set -setpcap"}) {
    std::istringstream line(
        output_in_namespace(prefix, "env -u LD_PRELOAD grep CapPrm /proc/self/status"));
    std::string name;
    std::uint64_t permitted = 0;
    line >> name >> std::hex >> permitted;
    EXPECT_EQ(permitted & (1U << CAP_SYS_TIME | 1U << CAP_CHOWN), 1U << CAP_CHOWN) << prefix;
  }
}

}  // namespace
}  // namespace failsim::test
