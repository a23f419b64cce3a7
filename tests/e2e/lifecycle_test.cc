// The state diagram of a VM: every method with exactly its events, in order.
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

using States = std::vector<std::string>;

class Lifecycle : public RunningCluster {
 protected:
  // Runs the verb and returns the states it announced.
  States states_of(const std::string& words) {
    const std::uint64_t before = last_event();
    const json::object task = object(words);
    EXPECT_TRUE(flag_in(task, "is_complete")) << words;
    EXPECT_EQ(enum_name_in(task, "result"), "Success") << words;
    return states_after(before, "web");
  }
  std::string state() { return enum_name_in(vm("web"), "state"); }
};

TEST_F(Lifecycle, EveryMethodAnnouncesItsStatesInOrder) {
  EXPECT_EQ(enum_name_in(object("vm create web --memory 16MiB"), "result"), "Success");
  EXPECT_EQ(state(), "TurnedOff");
  EXPECT_EQ(states_of("vm start web"), (States{"TurningOn", "Running"}));
  EXPECT_EQ(state(), "Running");
  EXPECT_EQ(states_of("vm pause web"), (States{"Paused"}));
  EXPECT_EQ(state(), "Paused");
  EXPECT_EQ(states_of("vm resume web"), (States{"Running"}));
  EXPECT_EQ(states_of("vm reset web"),
            (States{"TurningOff", "DeleteMachine", "TurningOn", "Running"}));
  EXPECT_EQ(states_of("vm save web"),
            (States{"Saving", "TurningOff", "DeleteMachine", "TurnedOff"}));
  EXPECT_EQ(state(), "Saved");
  EXPECT_EQ(states_of("vm start web"), (States{"TurningOn", "Restoring", "Running"}));
  EXPECT_EQ(states_of("vm turn-off web"), (States{"TurningOff", "DeleteMachine", "TurnedOff"}));
  EXPECT_EQ(state(), "TurnedOff");
  EXPECT_EQ(states_of("vm delete web"), States{});
  expect_refused("vm show web", 105, Code::kGroupNotFound);
}

TEST_F(Lifecycle, CreateWithStartReturnsWhenRunning) {
  const std::uint64_t before = last_event();
  object("vm create web --memory 16MiB --owner node-2 --start");
  const json::object web = vm("web");
  EXPECT_EQ(enum_value_in(web, "state"), 5u);
  EXPECT_EQ(text_in(web, "owner_node"), "node-2");
  EXPECT_EQ(enum_value_in(web, "migration_state"), 0u);
  EXPECT_TRUE(web.contains("migration_progress"));
  EXPECT_TRUE(web.contains("migration_failure_reason"));
  EXPECT_TRUE(object_in(web, "guest").contains("counter"));
  EXPECT_TRUE(object_in(web, "guest").contains("boot_id"));
  EXPECT_EQ(states_after(before, "web"), (States{"TurningOn", "Running"}));
}

TEST_F(Lifecycle, TheGuestCountsOnAfterARestore) {
  object("vm create web --memory 16MiB --start");
  wait_for_counter_above("web", 3);
  object("vm pause web");
  const std::uint64_t paused_at = counter("web");
  const std::uint64_t boot = boot_id("web");
  object("vm resume web");
  object("vm save web");
  EXPECT_TRUE(is_null_in(vm("web"), "guest"));
  object("vm start web");
  EXPECT_GE(counter("web"), paused_at);
  EXPECT_EQ(boot_id("web"), boot) << "the memory is the same";
  wait_for_counter_above("web", counter("web"));
}

TEST_F(Lifecycle, AMethodInAStateThatDoesNotAllowItChangesNothing) {
  object("vm create web --memory 16MiB");
  const std::uint64_t before = last_event();
  for (const char* method : {"pause", "resume", "reset", "save", "turn-off", "shutdown"}) {
    const Outcome outcome = run(std::string("vm ") + method + " web");
    EXPECT_EQ(outcome.exit, 1) << method << ": " << outcome.err;
    EXPECT_NE(outcome.err.find("\"name\":\"VM_E_"), std::string::npos) << outcome.err;
  }
  EXPECT_EQ(state(), "TurnedOff");
  object("vm start web");
  EXPECT_EQ(run("vm start web").exit, 1);
  EXPECT_EQ(run("vm delete web").exit, 1) << "a running VM is not deleted";
  EXPECT_EQ(state(), "Running");
  EXPECT_EQ(states_after(before, "web"), (States{"TurningOn", "Running"}));
}

TEST_F(Lifecycle, NoWaitGivesATaskThatCanBeWaitedFor) {
  const json::object begun = object("vm create web --memory 16MiB --start --no-wait");
  const std::string id = std::to_string(number_in(begun, "task"));
  const json::object task = object("task wait " + id);
  EXPECT_TRUE(flag_in(task, "is_complete"));
  EXPECT_EQ(enum_value_in(task, "result"), 0u);
  EXPECT_EQ(number_in(task, "progress"), 100u);
  EXPECT_EQ(text_in(task, "kind"), "create");
  EXPECT_EQ(text_in(task, "object"), "vm/web");
  EXPECT_EQ(object("task show " + id), task);
  EXPECT_EQ(array("task list").size(), 1u);
  expect_refused("task show 4711", 105, Code::kNotFound);
}

TEST_F(Lifecycle, EventsAreNumberedWithoutAGap) {
  object("vm create web --memory 16MiB --start");
  object("vm turn-off web");
  std::uint64_t number = 0;
  for (const json::object& event : events()) {
    EXPECT_EQ(number_in(event, "number"), ++number);
    EXPECT_EQ(text_in(event, "time").back(), 'Z');
    for (const char* field : {"node", "kind", "object"}) EXPECT_TRUE(event.contains(field));
  }
  EXPECT_GT(number, 5u);
  const std::vector<json::object> tail = events(number - 1);
  ASSERT_EQ(tail.size(), 1u);
  EXPECT_EQ(number_in(tail.front(), "number"), number);
}

TEST_F(Lifecycle, FollowPrintsAnEventWhenItHappens) {
  const std::unique_ptr<Program> follower = begin("events --follow");
  object("vm create web --memory 16MiB");
  std::string line = follower->next_line();
  while (!line.empty() && line.find("\"vm/web\"") == std::string::npos) {
    line = follower->next_line();
  }
  EXPECT_TRUE(cli::parse_object(line).has_value()) << line;
}

TEST_F(Lifecycle, FollowGoesOnAfterARestore) {
  const std::string backup = (base_ / "backup").string();
  ASSERT_EQ(run(std::vector<std::string>{"backup", backup}).exit, 0);
  const std::unique_ptr<Program> follower = begin("events --follow");
  const auto hears = [&follower](const std::string& object) {
    std::string line = follower->next_line();
    while (!line.empty() && line.find(object) == std::string::npos) line = follower->next_line();
    return !line.empty();
  };
  ASSERT_EQ(run("vm create a b c d e f --modelled --start").exit, 0);
  ASSERT_TRUE(hears("\"vm/f\""));
  ASSERT_EQ(run(std::vector<std::string>{"restore", backup}).exit, 0);
  object("vm create later --modelled");
  EXPECT_TRUE(hears("\"vm/later\""));
}

TEST_F(Lifecycle, ADeletedVmLeavesNoSavedState) {
  const cli::fs::path file = directory_ / "volume/vms/web.state";
  object("vm create web --memory 4MiB --start");
  object("vm save web");
  ASSERT_GT(cli::fs::file_size(file), 0U);
  object("vm discard-saved-state web");
  ASSERT_EQ(run("vm delete web").exit, 0);
  EXPECT_TRUE(poll_until_true([&file] { return cli::fs::file_size(file) == 0; }));
}

TEST_F(Lifecycle, EachScriptedErrorRefusesARequestOfItsOwn) {
  object("vm create web --modelled --start");
  object("fault inject answer migrate error=21502 count=1");
  object("fault inject answer migrate error=5 count=1");
  EXPECT_NE(run("migrate web").exit, 0);
  EXPECT_NE(run("migrate web").exit, 0);
  EXPECT_EQ(run("migrate web").exit, 0);
}

TEST_F(Lifecycle, AScriptedMigrationFailureLeavesAFailedJob) {
  object("vm create web --modelled --memory 16MiB --owner node-1 --start");
  object("fault inject answer migrate error=21502 skip=2 count=1");
  object("migrate web --to node-2");
  object("migrate web --to node-3");
  const std::uint64_t before = last_event();
  expect_refused("migrate web --to node-1", 1, static_cast<Code>(21502));
  EXPECT_EQ(enum_value_in(vm("web"), "migration_state"), 5U);
  EXPECT_EQ(migration_states_after(before, "web"), (std::vector<std::string>{"Setup", "Failure"}));
  EXPECT_EQ(enum_name_in(client().get("/v1/migrations/web").as_object(), "job_state"), "Exception");
  EXPECT_EQ(owner("web"), "node-3");
  object("migrate web --to node-1");
}

TEST_F(Lifecycle, AScriptedMigrationFailureRejectsOtherMoves) {
  object("vm create off --modelled --owner node-1");
  object("vm create web --modelled --memory 16MiB --owner node-1 --start");
  object("fault inject answer migrate error=21502 count=2");
  expect_refused("migrate off --to node-2", 1, static_cast<Code>(21502));
  expect_refused("migrate web --to node-2 --type quick", 1, static_cast<Code>(21502));
  EXPECT_EQ(owner("off") + owner("web"), "node-1node-1");
  object("migrate web --to node-2");
}

TEST_F(Lifecycle, OneCommandDoesItForSeveralVms) {
  const Outcome created = run("vm create a b --memory 4MiB --owner node-1 --start");
  EXPECT_EQ(created.exit, 0) << created.err;
  EXPECT_EQ(array("vm list").size(), 2u);
  EXPECT_EQ(run("migrate a b --to node-2").exit, 0);
  EXPECT_EQ(owner("a") + owner("b"), "node-2node-2");
  EXPECT_EQ(run("vm turn-off a").exit, 0);
  EXPECT_NE(run("vm pause a b").exit, 0) << "a VM that is off cannot be paused";
  EXPECT_EQ(enum_name_in(vm("b"), "state"), "Paused");
}

TEST_F(Lifecycle, ACommandThatNamesAnUnknownObjectDoesNothing) {
  object("vm create web --memory 4MiB --owner node-1 --start");
  object("group create shop");
  object("resource add disk --group shop");
  object("volume add fast");
  const std::uint64_t tasks = array("task list").size();
  const Outcome migrated = run("migrate web node-3");
  EXPECT_EQ(migrated.exit, 105);
  EXPECT_NE(migrated.err.find("--to node-3"), std::string::npos) << migrated.err;
  for (const std::string words :
       {"vm turn-off web", "vm delete web", "guest hang web", "group online shop",
        "resource remove disk", "volume offline fast"}) {
    const Outcome outcome = run(words + " nobody");
    EXPECT_NE(outcome.exit, 0) << words;
    EXPECT_NE(outcome.err.find("nobody"), std::string::npos) << outcome.err;
  }
  EXPECT_EQ(array("task list").size(), tasks);
  const json::object owners = object("group owners web");
  EXPECT_NE(run("group owners web --preferred node-2 --possible node-1;node-9").exit, 0);
  EXPECT_NE(run("group owners web --preferred node-2;node-9 --possible node-1").exit, 0);
  EXPECT_EQ(object("group owners web"), owners);
  EXPECT_EQ(owner("web"), "node-1");
  EXPECT_EQ(enum_name_in(vm("web"), "state"), "Running");
}

TEST_F(Lifecycle, AVmMayHaveAnyNameAndIsFoundInAnyCase) {
  ASSERT_EQ(run({"vm", "create", "SQL Server (Büro)", "--memory", "4MiB", "--start"}).exit, 0);
  EXPECT_EQ(run({"vm", "create", "sql server (BÜRO)"}).exit, 108);
  EXPECT_EQ(run({"migrate", "sql server (büro)", "--to", "node-2"}).exit, 0);
  const Outcome shown = run({"vm", "show", "SQL SERVER (BÜRO)"});
  EXPECT_NE(shown.out.find("SQL Server (Büro)"), std::string::npos) << shown.out << shown.err;
}

}  // namespace
}  // namespace failsim::test
