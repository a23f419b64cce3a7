// Tests that a single run passes only if each change that its program requests is accounted for.
// tests/examples/operations.py crosses every operation with every way in which it can end.
#include "tests/e2e/sweep_fixture.h"

namespace failsim::test {
namespace {

class Ledger : public FaultSweep {
 protected:
  // Returns the exit code, and the line that tells the outcome.
  std::string run(const std::string& script, const std::string& options = "") {
    cli::replace_file(base_ / "c.yaml", R"(failsim-cluster: 1
nodes: {A: {memory: 4GiB}, B: {memory: 4GiB}, C: {memory: 4GiB}}
vms: {web: {owner: B, memory: 32MiB}, sql: {owner: C, memory: 32MiB}}
)");
    cli::replace_file(base_ / "p.sh", "f() { failsim \"$@\"; }\n" + script + "\ntrue\n");
    const Outcome ended = shell("failsim run --import c.yaml " + options + " -- sh p.sh");
    printed_ = ended.out + ended.err;
    const std::size_t begin = ended.out.find("Outcome: ");
    if (begin == std::string::npos) return printed_;
    return std::to_string(ended.exit) + " " +
           ended.out.substr(begin + 9, ended.out.find(".\n", begin) - begin - 9);
  }

  std::string printed_;
};

constexpr const char* kFalseSuccess = "1 false success";
constexpr const char* kLocked = "--setup 'failsim property set group/web LockedFromMoving true'";

TEST_F(Ledger, SaysWhatIsKnown) {
  EXPECT_EQ(run("f vm list"), "0 requested no change");
  EXPECT_EQ(run("f node drain B"), "0 made the change that it requested");
  EXPECT_EQ(run("f node drain B; f node restart B --force; f node resume B"),
            "0 made all 3 changes that it requested");
}

TEST_F(Ledger, FindsAChangeThatWasNotMade) {
  EXPECT_EQ(run("f node pause A; f migrate web --to A"), kFalseSuccess);
  EXPECT_EQ(run("f node drain B --no-wait", kLocked), kFalseSuccess);
  EXPECT_TRUE(includes_text(printed_, "\"node pause B --drain\" failed: ")) << printed_;
  EXPECT_EQ(run("f node drain B; f node resume B --failback immediate; f node list",
                "--fault resumeNode/B:migration-fails"),
            kFalseSuccess);
  EXPECT_TRUE(includes_text(printed_, "did not move VM web back")) << printed_;
  EXPECT_EQ(run("f vm start nosuch"), kFalseSuccess);
  EXPECT_EQ(run("f node restart A --force --no-wait", "--fault restartNode/A:node-never-returns"),
            kFalseSuccess);
}

TEST_F(Ledger, FindsACommandThatFailsBeforeItsRequest) {
  EXPECT_EQ(run("f node restart nosuch"), kFalseSuccess);
  EXPECT_EQ(run("f vm set web --memory lots"), kFalseSuccess);
  EXPECT_EQ(run("f node pause A; f migrate web --to A --check"),
            "0 made the change that it requested");
}

TEST_F(Ledger, NeedsNoChangeThatIsAlreadyMade) {
  for (const char* script :
       {"f node resume A", "f vm delete nosuch", "f checkpoint delete web --name absent",
        "f vm start web", "f migrate web --to B", "f migrate cancel web", "f node start A"}) {
    const std::string outcome = run(script);
    EXPECT_TRUE(outcome.starts_with("0 made ")) << script << ": " << printed_;
  }
  EXPECT_EQ(run("f group create g; f group create g"),
            "0 made 1 change, and requested 1 that was not needed");
  EXPECT_EQ(run("f vm create web --memory 1GiB"), kFalseSuccess);
}

TEST_F(Ledger, LetsALaterRequestSettleAChange) {
  const std::string one_change = "0 made the change that it requested";
  EXPECT_EQ(run("f migrate web --to A || f migrate web --to C", "--setup 'failsim node pause A'"),
            one_change);
  EXPECT_EQ(run("f migrate web --to A --bandwidth 1MiB/s --no-wait; f migrate cancel web"),
            one_change);
  // Neither the move of another VM nor the end of the pause makes up for it.
  EXPECT_EQ(run("f migrate web --to A; f migrate sql --to A", kLocked), kFalseSuccess);
  EXPECT_EQ(run("f node drain B; f node resume B; f node list", kLocked), kFalseSuccess);
  EXPECT_EQ(run("f node drain B || { f property set group/web LockedFromMoving false; "
                "f migrate web --to A; }; f node list",
                kLocked),
            "0 made 2 changes, and requested 1 that was not needed");
}

TEST_F(Ledger, AcceptsOnlyTheFindingThatIsAllowed) {
  const std::string options = std::string(kLocked) + " --allow ";
  EXPECT_EQ(run("f migrate web --to A", options + "migrate/sql"), kFalseSuccess);
  EXPECT_TRUE(includes_text(printed_, "--allow 'failed change:migrate/web'")) << printed_;
  EXPECT_EQ(run("f migrate web --to A", options + "'failed change:migrate/web'"),
            "0 made no change, and passed with --allow");
  EXPECT_TRUE(includes_text(printed_, "--allow has accepted this: \"migrate web --to A\""));
  EXPECT_EQ(run("f migrate web --to A; f node kill C", options + "migrate/web"), "1 harm");
}

}  // namespace
}  // namespace failsim::test
