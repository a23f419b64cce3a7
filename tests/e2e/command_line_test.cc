// The conveniences of the command line against a real cluster: wait, filters, --all, following,
// and the questions before dangerous steps.
#include <algorithm>

#include "cluster/base/units.h"
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

class EverydayCommands : public ClusterTest {
 protected:
  void SetUp() override {
    ClusterTest::SetUp();
    up("--nodes HV01,HV02,HV03");
    ASSERT_EQ(run("vm create web-1 web-2 --memory 4MiB --modelled --owner HV01 --start").exit, 0);
    object("vm create db --memory 8MiB --modelled --owner HV02");
  }

  // Runs the command on a terminal, on which `answer` is typed.
  Outcome on_terminal(const std::string& words, const std::string& answer) {
    const std::string command =
        shell_word(FAILSIM_PROGRAM) + " --dir " + shell_word(directory_.string()) + " " + words;
    return run_program(
        {"/bin/sh", "-c", "echo \"$0\" | script -qec \"$1\" /dev/null", answer, command});
  }

  static bool says(const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
  }
};

TEST_F(EverydayCommands, WaitReturnsWhenTheConditionIsMet) {
  const auto waiting = begin("wait vm(WEB-1).owner != hv01 and vm(web-1).executing --timeout 60s");
  object("node kill HV01");
  const Outcome waited = waiting->wait();
  EXPECT_EQ(waited.exit, 0) << waited.err;
  EXPECT_NE(owner("web-1"), "HV01");
  object("wait count(vm(*).state == Running) == 2 and event(node-state, HV01).occurred --since 0");
  object("node kill HV02");
  object("wait not cluster.quorum --timeout 60s");
  expect_refused("wait not group(db).exists --timeout 0", 124, Code::kTimeout);
}

TEST_F(EverydayCommands, WaitIgnoresThePastAndNamesWhatItSaw) {
  object("migrate web-1 --to HV02");
  object("migrate web-1 --to HV03");
  const Outcome late = run_text("wait vm(web-1).owner == HV02 --timeout 500ms");
  EXPECT_EQ(late.exit, 124);
  EXPECT_TRUE(says(late.err, "vm(web-1).owner is HV03")) << late.err;
  expect_refused("wait not vm(wbe).executing", 105, Code::kGroupNotFound);
  object("wait not vm(wbe).exists");
}

TEST_F(EverydayCommands, ListsAreFilteredInEveryFormat) {
  EXPECT_EQ(array("vm ls WEB-*").size(), 2U);
  EXPECT_EQ(array("vm ls --state turned-off --select NAME"), (json::array{{{"name", "db"}}}));
  EXPECT_EQ(array("group ls --node node-2").size(), 1U);
  EXPECT_EQ(array("drive ls db").size(), 1U);
  EXPECT_EQ(run_text("vm ls --where memory_bytes>'4MiB' -o csv").out,
            "name,state,owner_node,memory_bytes,migration_state\n"
            "db,TurnedOff,HV02,8388608,No Migration\n");
  expect_refused("vm ls --node HV09", 105, Code::kNodeNotFound);
  expect_refused("node ls --select nmae", 64, Code::kInvalidParameter);
  object("property set group/db Description =1+1");
  EXPECT_EQ(run_text("property ls group/db description --select value -o csv").out,
            "value\n'=1+1\n");
  EXPECT_NE(run_text("events").out.find("vm-created          vm/web-2      VM web-2 was created"),
            std::string::npos);
  EXPECT_EQ(run_text("events --kind vm-state --object web-2 --tail 1 --select vm,to -o csv").out,
            "vm,to\nweb-2,Running\n");
  EXPECT_TRUE(says(run_text("node show HV01").out, "memory in use  8 MiB\n"));
}

TEST_F(EverydayCommands, AFailedDrainIsReportedOnce) {
  object("node pause HV02");
  object("node pause HV03");
  const Outcome failed = run_text("node pause HV01 --drain");
  EXPECT_EQ(failed.exit, exit_code(Code::kOperationAborted));
  EXPECT_TRUE(failed.err.starts_with("failsim: No other node can take VM")) << failed.err;
  EXPECT_EQ(failed.err.find('\n'), failed.err.size() - 1) << failed.err;
}

TEST_F(EverydayCommands, AllActsOnTheObjectsToWhichTheCommandApplies) {
  EXPECT_EQ(run("vm start --all").exit, 0);
  expect_refused("migrate --all --to node-9", 105, Code::kNodeNotFound);
  EXPECT_EQ(run("migrate --where owner_node='HV01' --to HV03").exit, 0);
  EXPECT_EQ(array("vm ls --node HV03 --state running").size(), 2U);
  EXPECT_EQ(run("vm stop --all").exit, 0);
  expect_refused("vm create new db", kExitExists, Code::kAlreadyExists);
  EXPECT_EQ(array("vm ls --state TurnedOff").size(), 3U);
  EXPECT_EQ(on_terminal("vm rm --all", "n").exit, 1);
  EXPECT_EQ(array("vm ls").size(), 3U);
  EXPECT_EQ(on_terminal("vm rm --where \"name = 'db'\"", "y").exit, 0);
  EXPECT_EQ(on_terminal("vm rm --all --yes", "n").exit, 0);
  EXPECT_TRUE(array("vm ls").empty());
}

TEST_F(EverydayCommands, DangerousStepsAskOnATerminal) {
  for (const char* words : {"node start HV01 --force-quorum", "vm rm --all"}) {
    const Outcome declined = on_terminal(words, "");
    EXPECT_EQ(declined.exit, 1) << declined.out;
    EXPECT_TRUE(says(declined.out, "Warning: ") && says(declined.out, "[y/N]")) << declined.out;
  }
  EXPECT_FALSE(flag_in(object("quorum show"), "is_forced"));
  EXPECT_EQ(array("vm ls").size(), 3U);
}

TEST_F(EverydayCommands, LogsAndEventsAreFollowed) {
  EXPECT_EQ(std::ranges::count(run_text("logs --tail 2").out, '\n'), 6);
  const auto following = begin("logs HV02 --tail 1 -f");
  EXPECT_FALSE(following->next_line().empty());
  const auto events = begin("events --kind node-state --tail 1 --select object -f");
  EXPECT_FALSE(events->next_line().empty());
  object("node kill HV03");
  EXPECT_EQ(events->next_line(), R"({"object":"node/HV03"})");
  EXPECT_FALSE(following->next_line().empty());
  object("down");
  EXPECT_EQ(following->wait().exit, 0);
}

TEST_F(EverydayCommands, MessagesSayWhatHappened) {
  EXPECT_TRUE(says(run_text("vm create big --memory 64GB --modelled").err, "--node-memory"));
  object("time advance 6h");
  EXPECT_TRUE(says(run_text("time advance 2h").out, "advanced by 2 h"));
  object("group create shop --owner HV03");
  EXPECT_EQ(run_text("node drain HV03").out, "HV03 is paused and drained: 1 group moved away.\n");
  EXPECT_EQ(run({"fault", "inject", "link-delay HV01->HV02 min=1ms", "max=2ms for=60s"}).exit, 0);
  const std::string status = run_text("status").out;
  EXPECT_TRUE(says(status, "! Node HV03 is paused and drained.")) << status;
  EXPECT_TRUE(says(status, "! 1 fault is active: link-delay.")) << status;
}

}  // namespace
}  // namespace failsim::test
