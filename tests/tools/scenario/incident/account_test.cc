// The account of simulated runs whose causes are known.
#include "node/incident/account.h"

#include <algorithm>
#include <stdexcept>

#include <gmock/gmock.h>

#include "cluster/state/outages.h"
#include "node/incident/history.h"
#include "node/incident/render.h"
#include "tools/scenario/folder.h"
#include "tools/scenario/virtual/virtual_run.h"

namespace failsim::incident {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kTwoVms = R"(vms:
  web: {memory: 64MiB, dirty-rate: 1MiB/s, modelled: true, owner: HV02}
  db: {memory: 64MiB, dirty-rate: 1MiB/s, modelled: true, owner: HV01}
)";

Evidence after(const std::vector<std::string>& steps, const std::string& keys = "",
               const std::string& vms = kTwoVms) {
  std::string text =
      "failsim: 2\nnodes: [HV01, HV02, HV03]\nleader: HV01\nrecovery: 0s\nguest-quantum: 1s\n" +
      keys + "\n" + vms + "steps:\n  - pause: 2s\n";
  for (const std::string& step : steps) text += "  - " + step + "\n";
  const scenario::Loaded loaded = scenario::read_scenario("s.yaml", text, "");
  if (!loaded.problems.empty()) throw std::invalid_argument(loaded.problems.front());
  Evidence evidence;
  for (const auto& violation : run_virtual(*loaded.scenario, {.evidence = &evidence}).violations)
    ADD_FAILURE() << violation.text;
  return evidence;
}

std::string text_of(const Evidence& evidence, std::int64_t since = 0) {
  return account_text(to_json(account_of(evidence, since)));
}

std::string migration_of(const Evidence& evidence, const std::string& which) {
  const Result<MigrationAccount> account = migration_account_of(evidence, which);
  return account ? migration_text(to_json(account.value())) : account.error().message;
}

// Returns the cause of each incident that interrupted the role.
std::vector<std::string> causes_for(const Evidence& evidence, const std::string& role) {
  std::vector<std::string> causes;
  for (const Incident& incident : account_of(evidence).incidents) {
    if (std::ranges::count(incident.affected, role, &Interruption::name) != 0)
      causes.push_back(incident.cause.text);
  }
  return causes;
}

template <typename... Texts>
auto has(const Texts&... texts) {
  return AllOf(HasSubstr(texts)...);
}

TEST(Account, OfAHealthyClusterIsAnAllClear) {
  EXPECT_EQ(account_of(after({})).headline(), "No incident is recorded. Nothing is wrong now.");
}

TEST(Account, FoldsVmsAndNamesTheSettingsAsTheyWereThen) {
  std::string vms =
      "vms:\n  sql: {memory: 64MiB, modelled: true, owner: HV02, PossibleOwners: [HV02]}\n";
  for (int i = 0; i < 24; ++i)
    vms += "  vm" + std::to_string(i) +
           ": {memory: 64MiB, modelled: true, owner: HV02, BootTime: 5000}\n";
  const std::string text = text_of(after({"fault: power-off HV02 for=1h", "pause: 5min",
                                          "do: property set cluster SameSubnetThreshold 5",
                                          "do: property set cluster ResiliencyDefaultPeriod 9"},
                                         "profile: 2022", vms));
  EXPECT_THAT(text, has("1 incident interrupted 25 VMs. 1 VM has not recovered.",
                        "HV02 lost power (fault 1).", "HV02 missed 20 heartbeats and was isolated",
                        "SameSubnetThreshold = 20", "ResiliencyDefaultPeriod = 4 min",
                        "24 VMs failed over to HV01 and HV03.", "BootTime = 5 s",
                        "24 VMs were down for 4 min 2", "sql is still down after up to 5 min"));
  EXPECT_LE(std::ranges::count(text, '\n'), 24);
}

TEST(Account, NamesTheThresholdBetweenSites) {
  EXPECT_THAT(text_of(after({"fault: power-off HV02", "pause: 30s"},
                            "sites: 2\nsettings: {CrossSiteThreshold: 7}")),
              has("missed 7 heartbeats", "CrossSiteThreshold = 7"));
}

TEST(Account, DoesNotBlameOverlappingFaults) {
  const Evidence evidence = after({"fault: link-delay HV02->all min=5ms", "fault: api-cut HV02",
                                   "fault: link-cut HV02<->HV03", "pause: 3s",
                                   "fault: power-off HV02", "fault: guest-crash db", "pause: 70s"});
  EXPECT_THAT(causes_for(evidence, "web"), ElementsAre("HV02 lost power (fault 4)."));
  EXPECT_THAT(causes_for(evidence, "db"), ElementsAre("The guest of db crashed (fault 5)."));
  EXPECT_THAT(text_of(evidence),
              has("Clients could not reach HV02 (fault 2).\n  No outage was traced to it."));

  Evidence partial = evidence;
  std::erase_if(partial.actions, [](const Action& action) { return action.fault > 2; });
  EXPECT_THAT(causes_for(partial, "web"),
              ElementsAre("HV02 became unreachable. The cause is unknown."));
}

TEST(Account, GivesAPlannedPauseToTheFailureThatProlongsIt) {
  const auto with = [](const std::string& fault) {
    return after({"do: property set volume/Volume1 PauseTime 3000",
                  "do: volume move Volume1 --to HV03", "pause: 1s", "fault: " + fault,
                  "pause: 1min"});
  };
  const Evidence crash = with("kill HV02 for=20s");
  EXPECT_THAT(causes_for(crash, "web"), ElementsAre("HV02 crashed (fault 1)."));
  EXPECT_THAT(causes_for(crash, "db"), ElementsAre(HasSubstr("An operator")));
  EXPECT_THAT(text_of(crash), has("1 incident interrupted 1 VM."));
  EXPECT_THAT(causes_for(with("kill HV02,HV03 for=20s"), "db"),
              ElementsAre("HV02 and HV03 crashed (fault 1)."));
}

TEST(Account, GivesARestartOrAQuickMigrationToTheFailureThatProlongsIt) {
  const std::string vm =
      "vms:\n  web: {memory: 64MiB, modelled: true, owner: HV02, BootTime: 9000}\n";
  EXPECT_THAT(causes_for(after({"pause: 10s", "do: vm reset web", "pause: 1s", "fault: kill HV02",
                                "pause: 30s"},
                               "", vm),
                         "web"),
              ElementsAre("HV02 crashed (fault 1)."));
  EXPECT_THAT(causes_for(after({"do: property set volume/Volume1 Speed 8",
                                "do: migrate web --to HV03 --type quick", "pause: 1s",
                                "fault: kill HV02", "pause: 2min"}),
                         "web"),
              ElementsAre("HV02 crashed (fault 1)."));
}

TEST(Account, KeepsConsecutiveFaultsOfOneNodeApart) {
  const Evidence evidence = after(
      {"fault: freeze HV02 for=300ms", "pause: 400ms", "fault: power-off HV02 for=3s", "pause: 5s",
       "do: migrate web --to HV02", "pause: 2s", "do: node kill HV02", "pause: 3s"});
  EXPECT_THAT(causes_for(evidence, "web"),
              ElementsAre("HV02 froze (fault 1).", "HV02 lost power (fault 2).",
                          "An operator requested a move of web.", "An operator killed HV02."));
  EXPECT_THAT(text_of(evidence, present_of(evidence) - kSecond),
              AllOf(has("killed HV02"), Not(has("fault 2"))));
}

TEST(Account, ShowsADeadNodeBeforeTheClusterNotices) {
  EXPECT_THAT(text_of(after({"fault: power-off HV02", "pause: 5s"}, "profile: 2022")),
              has("web is still down after 5 s. The cluster has not noticed",
                  "20 s (SameSubnetThreshold)"));
}

TEST(Account, InfersOutagesWithoutQuorumAndAfterAStop) {
  std::vector<std::string> steps = {"fault: power-off HV02", "fault: power-off HV03", "pause: 10s"};
  const auto both = ElementsAre(has("Too many votes", "(fault 1)", "(fault 2)"));
  const Evidence evidence = after(steps);
  EXPECT_THAT(text_of(evidence), has("The cluster has no quorum.", "2 VMs have not recovered."));
  EXPECT_THAT(causes_for(evidence, "db"), both);
  EXPECT_THAT(causes_for(evidence, "web"), ElementsAre("HV02 lost power (fault 1)."));
  steps.emplace_back("do: down");
  EXPECT_THAT(causes_for(after(steps), "db"), both);
  steps.insert(steps.end(), {"do: up", "pause: 5s"});
  EXPECT_THAT(causes_for(after(steps), "db"), both);
}

TEST(Account, CountsAVmThatEndedWithoutQuorumFromTheEndOfItsLease) {
  const Evidence evidence = after(
      {"do: property set vm/db BootTime 60000", "fault: freeze HV02,HV03 for=20s", "pause: 30s"});
  EXPECT_THAT(causes_for(evidence, "db"), ElementsAre("HV02 and HV03 froze (fault 1)."));
  EXPECT_EQ(causes_for(evidence, "web"), causes_for(evidence, "db"));
  EXPECT_THAT(text_of(evidence), has("db is still down after up to 27.", "SameSubnetThreshold"));
}

TEST(Account, FollowsAVmThroughItsRenameAndDeletion) {
  const Evidence evidence = after({"fault: guest-crash web", "pause: 3s",
                                   "do: vm rename web --to shop", "do: vm turn-off shop",
                                   "pause: 1s", "do: vm delete shop", "do: vm rename db --to web"});
  EXPECT_THAT(causes_for(evidence, "shop"), ElementsAre("The guest of web crashed (fault 1)."));
  EXPECT_THAT(causes_for(evidence, "web"), ElementsAre());
}

TEST(Account, JoinsFaultsAcrossAnAdvanceOfTheClock) {
  const Evidence evidence = after({"do: time advance 5h", "fault: power-off HV02", "pause: 100ms",
                                   "do: time advance 2h", "pause: 5s", "do: time advance 1h"});
  EXPECT_THAT(causes_for(evidence, "web"), ElementsAre("HV02 lost power (fault 1)."));
  EXPECT_THAT(text_of(evidence),
              has("web was down for 2 h, and was restarted.", "advanced the clock"));
}

TEST(Account, SaysWhenOlderOutagesAndEventsAreGone) {
  Evidence evidence = after({"fault: stutter HV02 every=400ms for=8s", "pause: 10s"});
  evidence.state.erase_event(1);
  evidence.state.erase_event(2);
  EXPECT_THAT(text_of(evidence), has("Older outages of web are gone", "The 2 events before"));
  EXPECT_THAT(text_of(evidence, present_of(evidence) - kSecond), Not(has("gone")));
}

TEST(Account, KnowsThatANodeReturnedAfterTheEventIsGone) {
  Evidence evidence =
      after({"do: node kill HV02", "pause: 2s", "do: node start HV02", "pause: 5s",
             "do: migrate web --to HV02", "pause: 5s", "do: property set vm/db BootTime 1"});
  for (std::uint64_t number = 1; evidence.state.events().size() > 1; ++number)
    evidence.state.erase_event(number);
  EXPECT_THAT(text_of(evidence), has("Nothing is wrong now.", "killed HV02.\n  web was down for"));
}

TEST(Account, EndsTheIncidentOfAnEvictedNode) {
  const Account account =
      account_of(after({"do: node kill HV02", "pause: 3s", "do: node evict HV02", "pause: 3s"}));
  ASSERT_FALSE(account.incidents.empty());
  for (const Incident& incident : account.incidents)
    EXPECT_NE(incident.end_ns, 0) << incident.cause.text;
}

// These steps start a VM on HV02 whose files are all on an SMB share, and then inject the fault.
Evidence with_vm_on_a_share(const std::string& fault) {
  return after({R"(do: vm create mail --modelled --memory 64MiB --owner HV02 --no-disk --start
      --folder '\\files\vms')",
                "pause: 15s", "fault: " + fault, "pause: 40s"},
               "profile: 2022");
}

TEST(Account, CallsAGuestOfAnIsolatedNodeDownOnlyIfItNeedsAClusterSharedVolume) {
  EXPECT_THAT(text_of(with_vm_on_a_share("isolate HV02")),
              AllOf(has("may have interrupted 2 VMs.", "mail has been unmonitored",
                        "web is still down after up to 40."),
                    Not(has("mail is still down"))));
}

TEST(Account, GivesAGuestOnAShareTheResiliencyPeriodWithoutQuorum) {
  EXPECT_THAT(text_of(with_vm_on_a_share("link-cut all<->all")),
              has("mail will stop within 3 min 3", "db and web are still down after up to 21 s."));
}

TEST(Account, BlamesTheFreezeAfterWhichANodeEndedItsGuests) {
  for (const std::string pause : {"100ms", "400ms", "700ms"}) {
    const Evidence evidence = after({"pause: " + pause, "fault: freeze all for=20s", "pause: 30s"});
    for (const char* vm : {"web", "db"})
      EXPECT_THAT(causes_for(evidence, vm), ElementsAre(HasSubstr("froze (fault 1)."))) << pause;
  }
}

TEST(Account, NamesTheLimitsOfRecovery) {
  EXPECT_THAT(text_of(after({"fault: crash-loop HV02 every=4s for=7s", "pause: 40s"},
                            "settings: {QuarantineThreshold: 2, QuarantineDuration: 20}")),
              has("after the quarantine", "QuarantineDuration = 20 s"));
  EXPECT_THAT(text_of(after({"do: property set group/web FailoverThreshold 0", "fault: kill HV02",
                             "pause: 3s"})),
              has("FailoverThreshold = 0", "web is still down"));
  EXPECT_THAT(text_of(after({"do: property set vm/web CheckHeartbeat 1", "do: guest hang web",
                             "pause: 3min"})),
              has("HeartbeatTimeout = ", "RestartDelay = 500 ms"));
  EXPECT_THAT(text_of(after({"do: property set vm/web AutomaticCriticalErrorActionTimeout 1",
                             "do: volume offline Volume1", "pause: 70s",
                             "do: volume online Volume1", "pause: 5s"})),
              has("1 incident interrupted 2 VMs.", "made Volume1 unavailable",
                  "AutomaticCriticalErrorActionTimeout = 1 min"));
}

TEST(Account, CoversRolesWithoutAVm) {
  const Evidence evidence =
      after({"do: group create app --owner HV03", "do: resource add engine --group app",
             "do: group online app", "pause: 1s", "do: resource fail engine", "pause: 2s",
             "fault: power-off HV03 for=3s", "pause: 5s", "do: group move app --to HV03",
             "pause: 1s", "do: group offline app", "pause: 1s"});
  EXPECT_THAT(causes_for(evidence, "app"),
              ElementsAre("An operator made the resource engine fail.",
                          "HV03 lost power (fault 1).", "An operator requested a move of app."));
  EXPECT_TRUE(account_of(evidence).is_all_clear);
}

TEST(Account, CoversDisconnectedVms) {
  const Evidence evidence =
      after({"do: switch add Guests", "do: property set switch/HV02/Guests NetAdapters network-2",
             "do: adapter set web --switch Guests", "fault: isolate HV02 network=2", "pause: 20s"},
            "networks: 2");
  EXPECT_THAT(causes_for(evidence, "web"), ElementsAre(has("was cut on network-2 (fault 1).")));
  EXPECT_THAT(text_of(evidence), has("web was disconnected for 10"));
}

TEST(Account, TellsAFailedDrainFromAPlannedRestart) {
  const Account failed = account_of(
      after({"do: group owners web --possible HV02", "do: node drain HV02", "pause: 5s"}));
  ASSERT_FALSE(failed.incidents.empty());
  EXPECT_EQ(failed.incidents.back().impact, Incident::Impact::kDegraded);
  EXPECT_FALSE(failed.is_all_clear);
  const Evidence restart =
      after({"fault: reboot-slow HV02 by=5s for=10s", "do: node restart HV02", "pause: 5s"},
            "settings: {RebootTime: 10000}");
  EXPECT_THAT(causes_for(restart, "web"), ElementsAre("An operator restarted HV02."));
  EXPECT_THAT(text_of(restart), has("An operator restarted HV02.", "RebootTime = 10 s",
                                    "In addition: HV02 became slow to boot (fault 1)."));
}

TEST(Account, BlamesAStopForTheVmsThatCannotLeaveAPausedNode) {
  const Evidence evidence =
      after({"do: group owners web --possible HV02", "do: node pause HV02", "do: node stop HV02",
             "pause: 3s", "do: node start HV02", "pause: 5s"});
  EXPECT_THAT(causes_for(evidence, "web"), ElementsAre("An operator stopped HV02."));
  EXPECT_THAT(text_of(evidence), Not(has("was restarted")));
}

TEST(EstimatedOutage, IsStillCorrectedAfterADelayedReport) {
  ClusterState state = after({}).state;
  pb::Vm vm = *state.vm("web");
  vm.clear_created_wall_ns();
  vm.clear_in_service_ns();
  pb::Outage& estimate = *vm.add_outages();
  estimate.set_start_ns(20);
  estimate.set_end_ns(90);
  estimate.set_is_estimate(true);
  estimate.set_resumed_in_place(true);
  pb::GuestPauses measured;
  measured.set_vm("web");
  measured.add_pauses()->set_start_ns(10);
  measured.mutable_pauses(0)->set_end_ns(30);
  for (const std::int64_t complete_until : {0, 90}) {
    state.put(vm);
    measured.set_complete_until_ns(complete_until);
    const Outages outages = with_pauses(state, measured).value_or(Outages());
    ASSERT_EQ(outages.size(), 1U);
    *vm.mutable_outages(0) = outages.front();
  }
  EXPECT_EQ(length_of(vm.outages(0), 0), 20);
  EXPECT_FALSE(vm.outages(0).is_estimate());
}

TEST(EstimatedOutage, KeepsItsStartWhenItJoinsThatOfTheNextGuest) {
  ClusterState state = after({}).state;
  pb::Vm vm = *state.vm("web");
  vm.clear_created_wall_ns();
  vm.clear_in_service_ns();
  for (const auto& [start, end] : {std::pair(10, 40), std::pair(50, 90)}) {
    pb::Outage& outage = *vm.add_outages();
    outage.set_start_ns(start);
    outage.set_end_ns(end);
    outage.set_restarted(true);
    outage.mutable_guest()->set_boot_id(static_cast<std::uint64_t>(start));
  }
  vm.mutable_outages(1)->set_is_estimate(true);
  vm.mutable_outages(1)->set_spans_other_guest(true);
  pb::GuestPauses measured;
  measured.set_vm("web");
  *measured.mutable_guest() = vm.outages(1).guest();
  measured.add_pauses()->set_start_ns(30);
  state.put(vm);
  const Outages joined = with_pauses(state, measured).value_or(Outages());
  ASSERT_EQ(joined.size(), 1U);
  EXPECT_EQ(length_of(joined[0], 0), 80);

  vm.mutable_outages()->Assign(joined.begin(), joined.end());
  state.put(vm);
  EXPECT_FALSE(with_pauses(state, measured).has_value());
}

TEST(MigrationAccount, HasWaitsPhasesRoundsAndDowntime) {
  const Evidence evidence = after(
      {"do: migrate web --to HV03 --bandwidth 32MiB/s", "do: migrate db --to HV03", "pause: 5s"});
  EXPECT_THAT(migration_of(evidence, "WEB"),
              has("from HV02 to HV03", "succeeded after 2", "--bandwidth = 32 MiB/s",
                  "web was paused for", "ROUND"));
  EXPECT_THAT(migration_of(evidence, ""), has("of db", "MaximumParallelMigrations = 1"));
  EXPECT_FALSE(migration_account_of(evidence, "99").ok());
  EXPECT_FALSE(migration_account_of(evidence, "mail").ok());
}

TEST(Account, AnEvictionThatTurnsVmsOffIsNotToldAsADrain) {
  const Evidence evidence = after({"do: node evict HV02", "pause: 1min"}, "realistic: true");
  EXPECT_THAT(causes_for(evidence, "web"), ElementsAre("An operator evicted HV02."));
  EXPECT_THAT(text_of(evidence),
              AllOf(has("web was turned off", "web was down for", "HV02 was evicted"),
                    Not(has("drain")), Not(has("No outage was traced"))));
}

TEST(Account, NamesTheRestartOfAVmThatWasNotRunning) {
  const auto killed_after = [](std::vector<std::string> steps) {
    steps.insert(steps.end(), {"pause: 1s", "fault: kill HV02", "pause: 1min"});
    return text_of(after(steps));
  };
  EXPECT_THAT(killed_after({"do: vm pause web"}), has("web had been paused, and was restarted on"));
  EXPECT_THAT(killed_after({"do: vm turn-off web", "pause: 1s",
                            "do: property set vm/web BootTime 20000", "do: vm start web"}),
              has("web was still starting, and failed over to"));
  EXPECT_THAT(text_of(after({"do: property set vm/web BootTime 20000", "fault: kill HV02 for=1s",
                             "pause: 8s", "fault: kill owner(web)", "pause: 1min"})),
              has("web was already down, and failed over to"));
}

TEST(Account, TellsAPlannedStopFromAFailure) {
  const std::string text = text_of(after({"do: node stop HV02", "pause: 10s"}));
  EXPECT_THAT(text, has("HV02 is Down. It was drained for a planned stop or restart"));
  EXPECT_LT(text.find("web was live-migrated"), text.find("The drain of HV02 completed")) << text;
  EXPECT_THAT(text_of(after({"fault: kill HV02", "pause: 10s"})),
              has("HV02 is Down. Its computer stopped, and it has not rejoined"));
}

TEST(Account, AnAdvanceOfTheClockDoesNotSeparateAStopFromItsDrain) {
  const Evidence evidence =
      after({"do: node stop HV02", "expect: node(HV02).state == Down\n    within: 10s",
             "do: time advance 1h", "pause: 5s"});
  EXPECT_THAT(causes_for(evidence, "web"), ElementsAre("An operator stopped HV02."));
}

TEST(Account, KeepsEachVmWithItsNode) {
  EXPECT_THAT(text_of(after({"fault: power-off all for=1s", "pause: 20s"})),
              has("db was restarted on HV01. web was restarted on HV02."));
}

TEST(Account, GivesNoAllClearWhileALostVmStaysOff) {
  std::vector<std::string> steps = {"do: property set group/web Priority 0", "do: node kill HV02",
                                    "pause: 5s", "do: node start HV02", "pause: 5s"};
  EXPECT_THAT(text_of(after(steps)),
              AllOf(has("1 VM has not recovered.", "web stopped, and has not been started again."),
                    Not(has("resumed"))));
  steps.insert(steps.end(), {"do: vm start web", "pause: 5s"});
  EXPECT_THAT(text_of(after(steps)), has("Nothing is wrong now.", "and was then left off."));
}

// Requests that have waited for a leader are all applied at the same time.
TEST(Account, ClaimsNoReturnForAStartThatBeginsAsTheOutageEnds) {
  Evidence evidence = after({"fault: guest-crash web", "pause: 10s", "do: vm save web", "pause: 1s",
                             "do: vm start web", "pause: 1s"});
  pb::Vm vm = *evidence.state.vm("web");
  for (const auto& [number, event] : evidence.state.events()) {
    if (is(*event, "vm-state") && field(*event, "to") == "TurningOn")
      vm.mutable_outages(0)->set_end_ns(event->wall_time_ns());
  }
  evidence.state.put(vm);
  EXPECT_THAT(text_of(evidence), has("and was then left off."));
}

TEST(Account, CountsAPausedVmAmongThoseStillDown) {
  const Evidence evidence =
      after({"do: property set group/web PossibleOwners HV02", "do: vm pause web", "pause: 1s",
             "do: node kill HV02", "pause: 5s"});
  EXPECT_THAT(causes_for(evidence, "web"), ElementsAre("An operator killed HV02."));
  EXPECT_THAT(text_of(evidence), has("1 VM has not recovered."));
}

TEST(Account, BlamesStorageForAPauseOnANodeWithQuorum) {
  const Evidence evidence = after({"do: vm pause web", "fault: link-cut HV02<->volume for=60s",
                                   "pause: 30s", "do: vm resume web", "pause: 60s"},
                                  "profile: 2022");
  EXPECT_THAT(causes_for(evidence, "web"), ElementsAre(HasSubstr("(fault 1)")));
}

TEST(Account, FollowsAHungGuestToItsNextNode) {
  const Evidence evidence =
      after({"do: guest hang web", "pause: 30s", "do: node drain HV02", "pause: 20s"});
  EXPECT_THAT(causes_for(evidence, "web"), ElementsAre("The guest of VM web hung."));
  EXPECT_THAT(text_of(evidence), AllOf(has("web is still down after 50"), Not(has("resumed"))));
  EXPECT_LT(migration_account_of(evidence, "web").value().downtime, kSecond);
}

TEST(Account, OfAHealthyDrainNamesNoInterruptionAtAnyMoment) {
  for (const char* moment : {"migration(web).state == Move", "vm(web).owner != HV02"}) {
    const Evidence evidence =
        after({"do: node drain HV02", std::string("{expect: '") + moment + "', within: 10s}"});
    EXPECT_EQ(account_of(evidence).findings, "No incident is recorded.") << moment;
  }
}

TEST(Account, NamesAGuestThatMostlyWaitsForPages) {
  const std::vector<std::string> steps = {
      "do: migrate web --to HV03 --bandwidth 10MiB/s --downtime-limit 50ms --on-no-convergence "
      "post-copy",
      "{expect: vm(web).owner == HV03, within: 1min}", "fault: link-rate HV02->HV03 rate=1MiB/s",
      "pause: 50s"};
  EXPECT_THAT(text_of(after(steps, "",
                            "vms:\n  web: {memory: 16MiB, dirty-rate: 400MiB/s, owner: HV02}\n")),
              has("web waited for pages during most of a post-copy"));
}

TEST(Account, GivesNoAllClearWhileAntiAffineVmsShareANodeWithoutNeed) {
  std::vector<std::string> steps = {"do: property set group/web AntiAffinityClassNames tier",
                                    "do: property set group/db AntiAffinityClassNames tier",
                                    "do: migrate db --to HV02", "pause: 5s"};
  EXPECT_THAT(text_of(after(steps)), has("1 problem remains.", "is not kept apart"));
  steps.insert(steps.end(), {"do: node pause HV01", "do: node pause HV03"});
  EXPECT_THAT(text_of(after(steps)), Not(has("is not kept apart")));
}

TEST(MigrationAccount, NamesAFaultThatOnlyDelayedIt) {
  EXPECT_THAT(migration_of(after({"do: migrate web --to HV03 --fault 'kill leader' --during setup",
                                  "pause: 10s"}),
                           "web"),
              has("succeeded", "HV01 crashed (fault 1)."));
}

TEST(MigrationAccount, NamesWhatEndedTheJob) {
  const auto ended_by = [](const std::string& step) {
    return migration_of(
        after({"do: migrate web --to HV03 --bandwidth 4MiB/s --timeout 8s",
               "fault: link-cut HV01<->HV03 class=data", "pause: 1s", step, "pause: 10s"}),
        "web");
  };
  EXPECT_THAT(ended_by("fault: kill HV03"), has("Cause: HV03 crashed (fault 2).", "no downtime"));
  EXPECT_THAT(
      ended_by("fault: power-off HV02"),
      has("Cause: HV02 lost power (fault 2).", "web lost its memory and was restarted after"));
  EXPECT_THAT(ended_by("fault: link-cut HV02->HV03 class=data"),
              has("Cause: Traffic from HV02 to HV03 was cut (fault 2)."));
  EXPECT_THAT(ended_by("do: migrate cancel web"), has("Cause: An operator canceled"));
  EXPECT_THAT(ended_by("pause: 1s"), AllOf(has("--timeout = 8 s"), Not(has("fault"))));
}

// A guest's last write comes before the fault that stops it.
TEST(AccountAsJson, RoundsANegativeOffsetToTheNearestMillisecond) {
  Account account;
  Incident& incident = account.incidents.emplace_back();
  incident.start_ns = kSecond;
  incident.affected.push_back({.name = "web", .start_ns = kSecond - 1'400'000});
  const boost::json::value json = to_json(account);
  EXPECT_EQ(json.at_pointer("/incidents/0/affected/0/offset_ms"), -1);
}

}  // namespace
}  // namespace failsim::incident
