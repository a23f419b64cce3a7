// Scenarios that start from a cluster file or from CSV files.
#include <gtest/gtest.h>

#include "tests/file_content.h"
#include "tests/temporary_directory.h"
#include "tests/tools/program.h"
#include "tools/scenario/folder.h"
#include "tools/scenario/virtual/virtual_run.h"
#include "tools/scenario/yaml.h"

namespace failsim::scenario {
namespace {

class ScenarioImport : public testing::Test {
 protected:
  ScenarioImport() {
    set_content(path("c.yaml"),
                "failsim-cluster: 1\nnodes: {A: {memory: 4GiB, Description: old}, B: {memory: "
                "8GiB}, C: {memory: 4GiB}}\n"
                "vms: {web: {owner: A, memory: 1GiB}, big: {owner: B, memory: 6GiB}}\n");
    set_content(
        path("vms.csv"),
        "Name,ComputerName,State,MemoryStartup\nweb,A,Running,1073741824\ndb,B,Off,1073741824\n");
  }
  std::string path(const std::string& file) const {
    return std::string(directory_.path()) + "/" + file;
  }
  Loaded read(const std::string& text) const {
    return read_scenario(path("s.yaml"), "failsim: 2\n" + text, "");
  }
  // The scenario is written and read again before it runs.
  void expect_pass(const std::string& text) const {
    const Loaded first = read(text);
    ASSERT_TRUE(first.scenario) << first.problems.front();
    const Loaded again = read_scenario("elsewhere.yaml", to_yaml(*first.scenario), "");
    ASSERT_TRUE(again.scenario) << again.problems.front();
    const Outcome outcome = run_virtual_twice(*again.scenario);
    EXPECT_EQ(outcome.verdict, Verdict::kPass) << outcome.violations.front().text;
  }

  const TemporaryDirectory directory_;
};

TEST_F(ScenarioImport, AddsItsOwnVmsSettingsAndWriters) {
  expect_pass(
      "import: c.yaml\nsettings: {SameSubnetDelay: 500}\nwriters: 2\n"
      "vms: {new: {memory: 4MiB, owner: C}}\nsteps:\n"
      "  - expect: vm(web).executes_on == A and vm(new).executes_on == C\n"
      "  - expect: property(cluster/SameSubnetDelay).value == 500\n");
}

TEST_F(ScenarioImport, ReadsCsvFiles) {
  expect_pass(
      "import: [vms.csv]\nnode-memory: 16GiB\nsteps:\n"
      "  - expect: vm(web).executing and vm(db).state == TurnedOff\n");
}

TEST_F(ScenarioImport, AVmThatFitsNowhereViolatesNothing) {
  expect_pass(
      "import: c.yaml\nsteps:\n  - do: node kill B\n  - hold: not vm(big).executing\n    for: "
      "40s\n");
}

TEST_F(ScenarioImport, LeavesTimeForLongMigrationsInTheRecovery) {
  expect_pass("import: c.yaml\nsteps: [do: migrate web --to C --bandwidth 32MiB/s]\n");
  EXPECT_EQ(read("import: c.yaml\nrecovery: 5s\n").scenario.value().recovery, 5 * kSecond);
}

TEST_F(ScenarioImport, RefusesWhatContradictsTheFile) {
  for (const auto& [text, problem] :
       {std::pair("c.yaml\nnodes: 3", "nodes cannot be set"),
        {"c.yaml\nnode-memory: 1GiB", "node-memory cannot be set"},
        {"c.yaml\nvms: {WEB: {}}", "already has"},
        {"c.yaml\nsteps: [do: vm start wbe]", "Did you mean \"web\""},
        {"c.yaml\nsettings: {RootMemoryReserved: 3500}", "The import failed"},
        {"missing.yaml", "cannot be read"},
        {".", "cannot be read"},
        {"[]", "one or more files"}}) {
    const Loaded loaded = read(std::string("import: ") + text + "\n");
    ASSERT_EQ(loaded.problems.size(), 1u) << text;
    EXPECT_NE(loaded.problems[0].find(problem), std::string::npos) << loaded.problems[0];
  }
}

TEST_F(ScenarioImport, IsAlsoAnOption) {
  set_content(path("s.yaml"),
              "failsim: 2\nname: Patch night\nsteps:\n  - expect: vm(web).owner == A\n");
  const test::Outcome run = test::run_program(
      {FAILSIM_PROGRAM, "scenario", "run", "--import", path("c.yaml"), path("s.yaml")});
  EXPECT_TRUE(run.out.starts_with("pass  Patch night")) << run.out << run.err;
}

}  // namespace
}  // namespace failsim::scenario
