// What the cluster reports about a guest that was lost or damaged in a simulated migration.
#include <algorithm>
#include <stdexcept>
#include <string>

#include <gmock/gmock.h>

#include "cluster/diagnosis/diagnosis.h"
#include "node/incident/account.h"
#include "tools/scenario/folder.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::scenario::guest_fate {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::Not;

// S10 notices the page that the fault `forget-page` loses, so that violation is expected.
incident::Evidence evidence_after(const std::string& steps, const std::string& keys = "") {
  const std::string text =
      "failsim: 2\nleader: node-3\nrecovery: 0s\n" + keys +
      "vms:\n  web: {memory: 8MiB, dirty-rate: 1MiB/s, owner: node-1}\nsteps:\n" + steps;
  const Loaded loaded = read_scenario("s.yaml", text, "");
  if (!loaded.problems.empty()) throw std::invalid_argument(loaded.problems.front());
  incident::Evidence evidence;
  for (const auto& violation : run_virtual(*loaded.scenario, {.evidence = &evidence}).violations)
    EXPECT_EQ(violation.label, "S10") << violation.text << "\n" << text;
  return evidence;
}

// ---- A lost guest -------------------------------------------------------------------------------

constexpr const char* kTransfer =
    "- do: migrate web --to node-2 --bandwidth 4MiB/s\n- pause: 500ms\n";

void expect_restart(const std::string& steps, const std::string& keys = "") {
  SCOPED_TRACE(keys + steps);
  const incident::Evidence evidence = evidence_after(
      steps + "- pause: 8s\n- expect: vm(web).executing and vm(web).boot == 2\n", keys);
  int jobs = 0;
  for (const auto& [id, task] : evidence.state.tasks()) {
    if (!task->has_job()) continue;
    ++jobs;
    EXPECT_TRUE(task->job().restarted_elsewhere()) << id;
    const auto account = incident::migration_account_of(evidence, std::to_string(id));
    EXPECT_THAT(account.value().summary, Contains(HasSubstr("restarted"))) << id;
    EXPECT_THAT(account.value().summary, Not(Contains(HasSubstr("no downtime")))) << id;
  }
  EXPECT_GT(jobs, 0);
  EXPECT_GT(evidence.state.last_migration("web")->job().outages_ns(), 0);
}

TEST(LostGuest, IsNeverReportedAsRunningWhenItCrashesInAnyPhase) {
  for (const std::string phase : {"setup", "transfer", "move"}) {
    expect_restart("- do: migrate web --to node-2 --fault 'guest-crash web' --during " + phase +
                   "\n- hold: migration(web).state != Failure or migration(web).restarted\n"
                   "  for: 2s\n");
  }
}

TEST(LostGuest, IsReportedByEveryMigrationThatEndedBeforeTheClusterKnew) {
  const std::string cancel = "- pause: 50ms\n- do: migrate cancel web\n";
  const std::string crash = kTransfer + ("- fault: guest-crash web\n" + cancel);
  const std::string migrated_again = crash + "- do: migrate web --to node-3\n" + cancel;
  expect_restart(crash);
  expect_restart(migrated_again);
  expect_restart(kTransfer + ("- fault: power-off node-1 for=1m\n" + cancel));
}

TEST(LostGuest, IsReportedWhenAnotherOutageBeginsBeforeItsRestart) {
  evidence_after(std::string(kTransfer) +
                 "- fault: guest-crash web\n- pause: 50ms\n- do: migrate cancel web\n"
                 "- pause: 50ms\n- do: volume offline Volume1\n"
                 "- expect: migration(web).restarted\n  within: 5s\n");
}

TEST(LostGuest, IsReportedWhenItRestartsLongAfterTheMigration) {
  const std::string is_down =
      "- pause: 10s\n- expect: migration(web).is_vm_down and not migration(web).restarted\n";
  expect_restart("- do: property set 'resource/Virtual Machine web' RestartAction 0\n" +
                 (kTransfer + ("- fault: guest-crash web\n" + is_down)) + "- do: vm start web\n");
  expect_restart("- do: group owners web --possible 'node-1;node-2'\n" +
                     (kTransfer + ("- fault: power-off node-1,node-2 for=1h\n" + is_down)) +
                     "- heal: all\n",
                 "nodes: 5\n");
}

TEST(LostGuest, IsNotBlamedOnAMigrationThatEndedEarlier) {
  for (const std::string loss : {"- fault: guest-crash web\n", "- do: node kill node-1\n",
                                 "- do: vm reset web\n", "- do: down\n- do: up\n"}) {
    const incident::Evidence evidence =
        evidence_after(kTransfer + ("- do: migrate cancel web\n- pause: 1s\n" + loss) +
                       "- expect: vm(web).executing and vm(web).boot == 2\n  within: 20s\n");
    EXPECT_FALSE(evidence.state.last_migration("web")->job().restarted_elsewhere()) << loss;
  }
}

// ---- Corrupt memory -----------------------------------------------------------------------------

incident::Evidence evidence_after_wrong_page(const std::string& steps) {
  return evidence_after(
      "- fault: forget-page node-1\n"
      "- do: migrate web --to node-2 --bandwidth 8MiB/s --downtime-limit 10ms\n"
      "- expect: migration(web).digest == Mismatch\n  within: 20s\n- heal: all\n" +
      steps);
}

std::string commands(std::initializer_list<const char*> all) {
  std::string steps;
  for (const char* command : all) steps += "- do: " + std::string(command) + "\n- pause: 4s\n";
  return steps;
}

bool is_corrupt(const ClusterState& state) {
  return std::ranges::count(diagnosis::diagnose(state), diagnosis::ReasonId::kVmMemoryCorrupt,
                            &diagnosis::Problem::reason) == 1;
}

TEST(CorruptMemory, IsAProblemAsLongAsTheGuestKeepsIt) {
  for (const std::string& steps :
       {commands({}), commands({"migrate web --to node-3"}), commands({"vm pause web"}),
        commands({"guest recover web"}), commands({"vm save web"}),
        commands({"vm save web", "vm start web"}),
        commands({"vm save web", "node kill node-2", "vm start web"}),
        commands({"migrate web --to node-1 --type quick"})}) {
    incident::Evidence evidence = evidence_after_wrong_page(steps);
    EXPECT_FALSE(incident::account_of(evidence).is_all_clear) << steps;
    while (!evidence.state.tasks().empty())
      evidence.state.erase_task(evidence.state.tasks().begin()->first);
    EXPECT_TRUE(is_corrupt(evidence.state)) << steps;
  }
}

TEST(CorruptMemory, EndsWithTheMemory) {
  for (const std::string& steps :
       {commands({"vm reset web"}), commands({"guest restart web"}), commands({"vm turn-off web"}),
        commands({"vm turn-off web", "vm start web"}), commands({"node kill node-2"}),
        commands({"vm save web", "vm discard-saved-state web"}),
        commands({"vm reset web", "vm save web", "vm start web"})}) {
    EXPECT_FALSE(is_corrupt(evidence_after_wrong_page(steps).state)) << steps;
  }
}

}  // namespace
}  // namespace failsim::scenario::guest_fate
