// Checks the reason and the cause of problems. tests/powershell/Problems.Tests.ps1 checks the
// views.
#include "cluster/diagnosis/diagnosis.h"

#include "cluster/diagnosis/drain_report.h"
#include "cluster/state/volumes.h"
#include "tests/cluster/planner/planned_cluster.h"

namespace failsim {
namespace {

class Diagnosis : public testing::Test, public PlannedCluster {
 protected:
  using Names = std::vector<std::string>;

  std::string found(const diagnosis::Observed& observed = {}) const {
    std::string text;
    for (const diagnosis::Problem& problem : diagnosis::diagnose(state, observed)) {
      text.append(text.empty() ? "" : " ")
          .append(reason_of(problem.reason).code)
          .append(":" + problem.name);
    }
    return text;
  }
  std::string last_cause() const {
    const std::vector<diagnosis::Problem> problems = diagnosis::diagnose(state);
    return problems.empty() ? "" : problems.back().cause;
  }
  diagnosis::NodeView view_up_to(NodeId last) const {
    const QuorumView votes = quorum_view(state, [last](NodeId node) { return node <= last; });
    return {1, votes, votes.has_votes(), votes.has_votes()};
  }
};

TEST_F(Diagnosis, TheTableIsInTheOrderOfItsIdsAndHasEachCodeOnce) {
  for (const diagnosis::Reason& reason : diagnosis::reasons()) {
    EXPECT_EQ(&reason_of(reason.id), &reason) << reason.code;
    EXPECT_EQ(diagnosis::find_reason(reason.code), &reason) << reason.code;
    EXPECT_TRUE(reason.predicate.starts_with("is ") || reason.predicate.starts_with("has "))
        << reason.code;
  }
}

TEST_F(Diagnosis, AVmIsAProblemUntilItsFailoverHasEnded) {
  create("web", 2, 64);
  create("off", 2, 64, false);
  settle();
  EXPECT_EQ(found(), "");
  kill(2);
  EXPECT_EQ(found(), "node-down:node-2 vm-failing-over:web");
  carry_out();
  EXPECT_EQ(found(), "node-down:node-2 vm-restarting:web");
  settle();
  EXPECT_EQ(found(), "node-down:node-2");
}

TEST_F(Diagnosis, MemoryIsBlamedOnlyIfItIsTheObstacle) {
  create("web", 2, 600);
  create("db", 3, 600);
  set("group/web", "PossibleOwners", "node-2");
  kill(2);
  settle();
  EXPECT_EQ(found(), "node-down:node-2 vm-stranded:web");
  EXPECT_NE(last_cause().find("possible owner"), std::string::npos) << last_cause();

  set("group/web", "PossibleOwners", "node-2;node-3");
  EXPECT_EQ(found(), "node-down:node-2 vm-needs-memory:web");
  EXPECT_NE(last_cause().find("it needs 600 MiB"), std::string::npos) << last_cause();

  set("group/db", "PossibleOwners", "node-3");
  set("group/web", "Priority", "3000");
  settle();
  EXPECT_EQ(found(), "node-down:node-2 vm-preempted:db");
}

TEST_F(Diagnosis, AVmNamesTheProviderThatItWaitsFor) {
  create("web", 2, 64);
  create("db", 2, 64);
  set("group/db", "PossibleOwners", "node-2");
  set("group/web", "ProviderNames", "db");
  kill(2);
  settle();
  EXPECT_EQ(found(), "node-down:node-2 vm-stranded:db vm-needs-provider:web");
  EXPECT_EQ(last_cause(), "db is not online.");
}

TEST_F(Diagnosis, AnUnclusteredVmKeepsADrainedNodeInUse) {
  create("local", 2, 64);
  edit("local", [](pb::Vm& row) { row.set_is_unclustered(true); });
  pause(2, true);
  settle();
  EXPECT_EQ(found(), "node-in-use:node-2 node-drained:node-2");
  kill(2);
  settle();
  EXPECT_EQ(found(), "node-down:node-2 vm-stranded:local");
  EXPECT_EQ(last_cause(), "Its node node-2 is Down, and it is not clustered.");
}

TEST_F(Diagnosis, ADrainShowsItsQueueAndThenWhatBlockedIt) {
  for (const char* vm : {"a", "b", "c", "d"}) create(vm, 2, 64);
  set("cluster", "MaximumParallelMigrations", "1");
  set("group/a", "Priority", "1000");
  set("group/a", "LockedFromMoving", "1");
  pause(2, true);
  carry_out();
  EXPECT_EQ(diagnosis::moving_roles(state, *state.node(2)), Names{"b"});
  EXPECT_EQ(diagnosis::queued_roles(state, *state.node(2)), (Names{"c", "d", "a"}));
  finish_migrations();
  carry_out();
  EXPECT_EQ(last_cause(), "Progress: 1 of 4 roles moved, 1 moving, 2 queued.");
  settle();
  EXPECT_EQ(found(), "drain-failed:node-2");
  EXPECT_EQ(last_cause(), "It still runs a. VM 'a' cannot leave: its group is locked.");
}

TEST_F(Diagnosis, ARoleWithoutAVmIsNotHealthyOnAnUnreachableNode) {
  ask([](pb::Request& request) {
    request.mutable_create_group()->set_name("shop");
    request.mutable_create_group()->set_owner(5);
  });
  ask([](pb::Request& request) {
    request.mutable_add_resource()->set_name("disk");
    request.mutable_add_resource()->set_group("shop");
  });
  const diagnosis::NodeView view = view_up_to(4);
  EXPECT_EQ(found({.view = &view}), "node-unreachable:node-5");
  pb::Resource disk = *state.resources_of("shop").front();
  disk.set_wanted(true);
  disk.set_state(pb::RESOURCE_ONLINE);
  state.put(disk);
  EXPECT_EQ(found({.view = &view}), "node-unreachable:node-5 group-not-responding:shop");
}

TEST_F(Diagnosis, TheAnsweringNodeAddsWhatOnlyItKnows) {
  create("web", 5, 64);
  diagnosis::NodeView view = view_up_to(4);
  EXPECT_EQ(found({.view = &view}), "node-unreachable:node-5 vm-not-responding:web");
  view = view_up_to(2);
  EXPECT_EQ(found({.view = &view}),
            "no-quorum: node-unreachable:node-3 node-unreachable:node-4 node-unreachable:node-5");
  view = view_up_to(5);
  view.is_current = false;
  EXPECT_EQ(found({.view = &view}), "stale-state:");
}

TEST_F(Diagnosis, TheReportsOfOwnersShowFrozenGuestsAndSlowMigrations) {
  create("web", 1, 64);
  diagnosis::NodeView view = view_up_to(5);
  view.has_asked_all_owners = true;
  std::map<std::string, std::optional<pb::PeerMessage::LiveReply>> live;
  const diagnosis::Observed observed{.view = &view, .live = &live};
  EXPECT_EQ(found(observed), "vm-not-responding:web");
  pb::PeerMessage::LiveReply& report = live["web"].emplace();
  report.set_has_guest(true);
  EXPECT_EQ(found(observed), "vm-frozen:web");
  report.set_executing(true);
  migrate("web", 2);
  EXPECT_EQ(found(observed), "");
  report.set_has_transfer(true);
  report.mutable_statistics()->set_not_converging("the guest is too busy");
  EXPECT_EQ(found(observed), "migration-not-converging:web");
}

TEST_F(Diagnosis, AVolumeIsReportedFrom80PercentOfItsSize) {
  create("web", 1, 64);
  set("volume/Volume1", "Size", "100");
  for (const auto& [size, expected] :
       {std::pair("79", ""), std::pair("80", "volume-low-on-space:Volume1"),
        std::pair("90", "volume-full:Volume1")}) {
    set("vm/web", "DiskSize", size);
    EXPECT_EQ(found(), expected);
    EXPECT_EQ(bytes_used_by_volume(state).at("Volume1"), bytes_used(state, "Volume1"));
  }
}

}  // namespace
}  // namespace failsim
