// The program as a person meets it when no cluster runs.
#include <algorithm>
#include <fstream>
#include <set>

#include <gtest/gtest.h>

#include "tests/temporary_directory.h"
#include "tests/tools/program.h"
#include "tools/base/files.h"
#include "tools/base/json.h"
#include "tools/cli/command_groups.h"
#include "tools/cli/exit_codes.h"

namespace failsim::cli {
namespace {

using test::Outcome;
using test::split;

class CommandLineTest : public testing::Test {
 protected:
  Outcome run(std::vector<std::string> words) {
    words.insert(words.begin(), FAILSIM_PROGRAM);
    return test::run_program(words, {{"XDG_STATE_HOME", state_.string()}, {"FAILSIM_CLUSTER", ""}});
  }
  Outcome run(const std::string& words) { return run(split(words)); }

  // Refused with this status and one sentence that says what to do.
  void expect_refused(std::vector<std::string> words, int exit, const std::string& part) {
    const Outcome text = run(words);
    EXPECT_EQ(text.exit, exit) << text.err;
    EXPECT_EQ(text.out, "");
    EXPECT_NE(text.err.find(part), std::string::npos) << text.err;
    EXPECT_EQ(std::count(text.err.begin(), text.err.end(), '\n'), 1) << text.err;
    EXPECT_LT(text.err.size(), 400u);
    words.insert(words.begin(), "--output=json");
    const Outcome json = run(words);
    EXPECT_EQ(json.exit, exit);
    const std::optional<json::object> answer = parse_object(json.err);
    ASSERT_TRUE(answer.has_value()) << json.err;
    const json::object& error = object_in(*answer, "error");
    for (const char* field : {"code", "name", "message", "next"}) {
      EXPECT_TRUE(error.contains(field)) << field;
    }
  }
  void expect_refused(const std::string& words, int exit, const std::string& part) {
    SCOPED_TRACE(words);
    expect_refused(split(words), exit, part);
  }

  const TemporaryDirectory directory_;
  const fs::path state_{directory_.path()};
};

TEST_F(CommandLineTest, HelpStartsWithExamplesAndSucceeds) {
  const Outcome all = run("--help");
  EXPECT_EQ(all.exit, 0);
  EXPECT_EQ(all.err, "");
  EXPECT_LT(all.out.find("Examples:"), all.out.find("Usage:"));
  const Outcome one = run("vm create --help");
  EXPECT_EQ(one.exit, 0);
  EXPECT_NE(one.out.find("--dirty-rate RATE"), std::string::npos);
  EXPECT_NE(one.out.find("[256MiB]"), std::string::npos);
  EXPECT_EQ(run("--version").out, "failsim " FAILSIM_VERSION "\n");
}

TEST(CommandGroups, ContainEveryCommandExactlyOnce) {
  std::set<std::string> declared = {"help"};
  for (const Verb& verb : all_verbs()) declared.insert(split(verb.path).front());
  std::set<std::string> grouped;
  for (const CommandGroup& group : command_groups()) {
    for (const std::string& command : group.commands) {
      EXPECT_TRUE(grouped.insert(command).second) << command;
    }
  }
  EXPECT_EQ(grouped, declared);
}

TEST_F(CommandLineTest, HelpListsTheCommandsInTheirGroups) {
  const std::string help = run("help all").out;
  std::size_t at = 0;
  for (const CommandGroup& group : command_groups()) {
    at = help.find("\n" + group.title + ":\n", at);
    ASSERT_NE(at, std::string::npos) << group.title << "\n" << help;
    for (const std::string& command : group.commands) {
      at = help.find("\n  " + command + " ", at);
      ASSERT_NE(at, std::string::npos) << command << "\n" << help;
    }
  }
  EXPECT_NE(run("vm --help").out.find("\nSubcommands:\n  create "), std::string::npos);
}

TEST_F(CommandLineTest, HelpShowsTheEverydayCommandsOnOneScreen) {
  const std::string help = run("--help").out;
  EXPECT_LT(std::ranges::count(help, '\n'), 24);
  EXPECT_NE(help.find("failsim help all"), std::string::npos);
  for (const EverydayCommand& command : everyday_commands()) {
    EXPECT_NE(help.find("\n  " + command.name + " "), std::string::npos) << command.name;
    EXPECT_EQ(std::ranges::count(all_verbs(), command.name, &Verb::path), 1) << command.name;
  }
}

TEST_F(CommandLineTest, AGuessedCommandLeadsToTheRightOne) {
  expect_refused("sweep", 64, "Related commands: fault sweep.");
  expect_refused("kill node-1", 64, "node kill");
  expect_refused("drain node-1", 64, "Related commands: node drain.");
  expect_refused("stop web", 64, "vm stop");
  expect_refused("purge", 64, "down --purge");
  expect_refused("node drian node-1", 64, "Did you mean \"drain\"?");
  expect_refused("Dashboard", 64, "Related commands: ui");
  expect_refused("node bounce", 64, " restart");
  expect_refused("launch", 64, " up,");
  expect_refused("snapshot", 64, "Its commands: save");
}

TEST_F(CommandLineTest, HelpIsAVerbToo) {
  EXPECT_EQ(run("help").out, run("--help").out);
  EXPECT_EQ(run("help vm create").out, run("vm create --help").out);
  EXPECT_EQ(run("help migrate").out, run("migrate --help").out);
  expect_refused("help vm shwo", 64, "\"show\"");
  expect_refused("job nonsense --help", 64, "nonsense");
  EXPECT_EQ(run("migrate web --help").exit, 0);
}

// Whatever number an error has at the command line, people can look it up.
TEST_F(CommandLineTest, EveryExitCodeIsExplained) {
  const Outcome told = run("help exit-codes");
  EXPECT_EQ(told.exit, 0);
  std::set<int> explained;
  for (const ExitCode& code : exit_codes()) {
    EXPECT_TRUE(explained.empty() || *explained.rbegin() < code.number) << code.number;
    explained.insert(code.number);
    EXPECT_NE(told.out.find("\n" + std::to_string(code.number) + " "), std::string::npos);
  }
  for (const DeclaredError& error : declared_errors()) {
    EXPECT_TRUE(explained.contains(error.exit)) << error.name;
  }
  for (const int exit : {1, 2, 3, 4, 20, 21, 22, 64, 69, 70, 75, 124, 130}) {
    EXPECT_TRUE(explained.contains(exit)) << exit;
  }
}

TEST_F(CommandLineTest, PagesArePrintedByTheirNames) {
  EXPECT_EQ(run("help --markdown faults").out, run("fault kinds --markdown").out);
  expect_refused("help --markdown eror", 64, "\"errors\"");
}

TEST_F(CommandLineTest, PointsAreListedWhereTheErrorSendsOne) {
  EXPECT_EQ(run("fault points").exit, 0);
  EXPECT_NE(run("fault points").out.find("\nowner.flip\n"), std::string::npos);
  EXPECT_NE(run("fault points --describe").out.find("the change of the VM's owner."),
            std::string::npos);
}

TEST_F(CommandLineTest, AMistypedVerbOrOptionIsToldTheNearestOne) {
  expect_refused("staus", 64, "\"status\"");
  expect_refused("vm shwo web", 64, "\"show\"");
  expect_refused("vm create web --memroy 1GiB", 64, "\"--memory\"");
  expect_refused("frobnicate", 64, "--help");
}

TEST_F(CommandLineTest, ASuggestionIsNeverMoreDestructiveThanWhatWasTyped) {
  for (const char* words : {"set", "rest", "restart", "own", "show", "vm rest", "vm restart",
                            "vm select", "node fill", "node edit", "group outline", "down --pure",
                            "up --refresh", "node stop node-1 --for", "down -p"}) {
    const Outcome refused = run(words);
    EXPECT_EQ(refused.exit, 64) << words;
    for (const char* dangerous : {"reset", "restore", "down", "delete", "kill", "evict", "offline",
                                  "--purge", "--fresh", "--force"}) {
      EXPECT_EQ(refused.err.find("mean \"" + std::string(dangerous)), std::string::npos)
          << words << ": " << refused.err;
    }
  }
  expect_refused("vm delte web", 64, "\"delete\"");
  expect_refused("down --purgee", 64, "\"--purge\"");
}

TEST_F(CommandLineTest, TheOutputFormatHasAShortOption) {
  for (const char* format : {"-o json", "-ojson", "-o=json"}) {
    EXPECT_EQ(run(std::string("ls ") + format).out, "[]\n") << format;
    EXPECT_TRUE(parse_object(run(std::string("nothing ") + format).err)) << format;
  }
  EXPECT_EQ(run("ps -o csv").out, "name,nodes,pid,ready,directory\n");
  const Outcome refused = run("vm delete web -o csv");
  EXPECT_EQ(refused.exit, 64);
  EXPECT_NE(refused.err.find("no CSV"), std::string::npos) << refused.err;
}

TEST_F(CommandLineTest, AnAliasHasTheHelpOfItsCommand) {
  EXPECT_EQ(run("help node drain").out, run("node pause --help").out);
  EXPECT_NE(run("vm stop --help").out.find("vm shutdown"), std::string::npos);
}

TEST_F(CommandLineTest, ConditionsAndFiltersAreCheckedBeforeAClusterIsAsked) {
  expect_refused("wait", 64, "needs CONDITION");
  expect_refused("wait vm(web).onwer == node-1", 64, "\"owner\"");
  expect_refused("wait answer.return_value == 0", 64, "only in a scenario");
  expect_refused("wait node(node-1).caught_up", 64, "only in the simulation");
  expect_refused("wait cluster.quorum and not cluster.quorum", 64, "never");
  expect_refused("wait cluster.quorum --timeout soon", 64, "--timeout");
  expect_refused("events --kind vm-stat", 64, "\"vm-state\"");
  expect_refused("events --where levle<3", 64, "\"level\"");
  expect_refused("logs --tail many", 64, "--tail");
  expect_refused("vm stop web --all", 64, "--all");
  expect_refused("vm rm --where onwer_node='x'", 64, "\"owner_node\"");
  expect_refused({"vm", "rm", "--where", ""}, 64, "--where");
}

TEST_F(CommandLineTest, WhatifGivesNoVerdictOnWhatTheFileDoesNotDescribe) {
  const fs::path file = state_ / "cluster.yaml";
  const std::string whatif = "whatif " + file.string();
  const std::string bare =
      "failsim-cluster: 1\nnodes: {A: {memory: 8GiB}, B: {memory: 8GiB}, C: {memory: 8GiB}}\n"
      "vms: {web: {owner: A, memory: 1GiB}}\n";
  std::ofstream(file) << bare;
  const auto prints = [&](const std::string& options, const char* part) {
    const Outcome outcome = run(whatif + options);
    EXPECT_EQ(outcome.exit, 0) << outcome.err;
    return outcome.out.find(part) != std::string::npos;
  };
  EXPECT_FALSE(prints("", "A network is lost"));
  EXPECT_FALSE(prints("", "add network"));
  EXPECT_TRUE(prints("", "lists no networks"));
  EXPECT_TRUE(prints("", "No change is needed to survive the loss of any node."));
  EXPECT_FALSE(prints(" --require single", "every single failure"));
  EXPECT_TRUE(prints("", "whether there is a witness"));
  EXPECT_FALSE(prints(" --witness none", "whether there is a witness"));
  EXPECT_TRUE(prints(" --lose Volume1", "lists no volumes"));
  for (const char* options : {" --lose network-1", " --only interface", " --require node,network"})
    expect_refused(whatif + options, 64, "describes no networks");
  EXPECT_TRUE(prints(" --only volume", "lists no volumes"));
  expect_refused(whatif + " --only site,switch,witness", 64, "no such case");

  std::ofstream(file) << bare << "networks: [LAN]\nwitness: none\nvolumes: {Volume1: {}}\n";
  EXPECT_TRUE(prints("", "A network is lost"));
  EXPECT_FALSE(prints("", "Warning"));
  EXPECT_TRUE(prints(" --only volume", "Volume1 is lost"));
}

TEST_F(CommandLineTest, MissingAndSuperfluousWordsAreUsageErrors) {
  expect_refused("vm", 64, "needs a subcommand");
  expect_refused("vm create", 64, "needs NAME");
  expect_refused("migrate", 64, "needs VM");
  expect_refused("migrate cancel", 64, "needs VM");
  expect_refused("migrate cancel web --to node-1", 64, "does not take");
  expect_refused("migrate cancel web db", 64, "does not take");
  expect_refused("vm show web db", 64, "db");
  expect_refused("property set web MigrationState", 64, "needs VALUE");
  expect_refused("migrate web --to node-2 --wait --no-wait", 64, "--no-wait");
  EXPECT_EQ(run("").exit, 64);
}

TEST_F(CommandLineTest, ValuesThatMakeNoSenseAreRefusedBeforeAClusterIsAsked) {
  expect_refused("vm create web --memory -5MiB", 64, "negative");
  expect_refused("vm create web --memory 99999999TiB", 64, "too large");
  expect_refused("vm create web --memory 0", 64, "--memory");
  expect_refused("vm create web --memory 5000", 64, "Did you mean 5000MiB?");
  expect_refused("vm create web --memory 5000B", 64, "4 KiB");
  expect_refused("vm create web --memory 4MiB --working-set 8MiB", 64, "--working-set");
  expect_refused("vm create web --dirty-rate fast", 64, "--dirty-rate");
  expect_refused("vm create web --pattern zigzag", 64, "hot-set");
  expect_refused("vm create web --memory 1,500GiB", 64, "is ambiguous");
  expect_refused("vm control web FOO", 64, "CANCEL_MIGRATION");
  expect_refused("vm control web START_MIGRATION", 64, "--to");
  expect_refused("migrate web --to node-2 --bandwidth 0", 64, "--bandwidth");
  expect_refused("migrate web --to node-2 --bandwidth 65535", 64, "64KiB/s");
  expect_refused("migrate web --to node-2 --downtime-limit 300", 64, "--downtime-limit");
  expect_refused("migrate web --to node-2 --verify never", 64, "before-resume");
  expect_refused("property get pod/web X", 64, "vm/NAME");
  expect_refused("task show x", 64, "ID");
  expect_refused("job request-state-change 7 Explode", 64, "Terminate");
  expect_refused("up -n 0", 64, "--nodes");
  expect_refused("up -n 65", 64, "--nodes");
  expect_refused("up --node-memory 1", 64, "--node-memory");
  for (const char* verb : {"up", "whatif"})
    expect_refused(verb + std::string(" --encoding cp850"), 64, "--encoding needs a cluster file");
  expect_refused("whatif /dev/null --encoding ansi", 64, "is not a known encoding");
  expect_refused("status --time-limit soon", 64, "--time-limit");
}

TEST_F(CommandLineTest, NamesThatWouldConfuseAreRefused) {
  for (const std::string& name :
       {std::string("a/b"), std::string("a b "), std::string(".."), std::string("-x-y"),
        std::string("caf\xe9"), std::string("list"), std::string("cancel"), std::string("$HOME"),
        std::string("x\n"), std::string(10'000, 'x')}) {
    SCOPED_TRACE(name.substr(0, 20));
    expect_refused({"vm", "create", "--", name}, 64, "VM");
  }
  expect_refused({"vm", "create", ""}, 64, "name");
  expect_refused({"up", "--name", "a/b"}, 64, "name of a cluster");
}

TEST_F(CommandLineTest, WithoutAClusterTheNextStepIsSaid) {
  expect_refused("status", 69, "failsim up");
  expect_refused("vm list", 69, "failsim up");
  expect_refused("wait vm(web).owner != HV01", 69, "failsim up");
  expect_refused("--cluster lab status", 105, "lab");
  expect_refused("--dir /nonexistent/cluster status", 105, "/nonexistent/cluster");
  expect_refused("--dir x --cluster y status", 64, "--cluster");
  const Outcome list = run("ps --output json");
  EXPECT_EQ(list.exit, 0);
  EXPECT_EQ(list.out, "[]\n");
}

TEST_F(CommandLineTest, AnUnknownOrImpossiblePropertyStopsABirthBeforeAnythingIsWritten) {
  const std::string directory = (state_ / "cluster").string();
  expect_refused("up --dir " + directory + " --set NoSuchProperty=1", 105, "NoSuchProperty");
  expect_refused("up --dir " + directory + " --set SameSubnetDelay=1", 64, "SameSubnetDelay");
  expect_refused("up --dir " + directory + " --set SameSubnetDelai=1", 105, "\"SameSubnetDelay\"");
  expect_refused("up --dir " + directory + " --set SameSubnetDelay", 64, "NAME=VALUE");
  EXPECT_FALSE(fs::exists(directory));
}

TEST_F(CommandLineTest, ADirectoryWithOtherThingsInItIsLeftAlone) {
  const fs::path directory = state_ / "precious";
  fs::create_directory(directory);
  std::ofstream(directory / "thesis.txt") << "years of work";
  expect_refused("up --dir " + directory.string(), 108, "not empty");
  EXPECT_TRUE(fs::exists(directory / "thesis.txt"));
  EXPECT_FALSE(fs::exists(directory / "lock"));
}

}  // namespace
}  // namespace failsim::cli
