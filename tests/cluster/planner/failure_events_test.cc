// Checks that the events name the true cause when a VM cannot migrate or fail over.
#include "cluster/event/sentence.h"
#include "tests/cluster/planner/planned_cluster.h"

namespace failsim {
namespace {

class FailureEvents : public testing::Test, public PlannedCluster {
 protected:
  using Lines = std::vector<std::string>;

  FailureEvents() { create("web", 1, 600); }

  // Returns one field of each event of the kind, or else its sentence.
  Lines all(std::optional<EventFieldName> field, EventKindName kind = "migration-failed") const {
    Lines lines;
    for (const auto& [number, event] : state.events()) {
      if (!is_event(event->kind(), kind)) continue;
      lines.push_back(field ? field_text(event_field(*event, *field))
                            : sentence_of(*event, state.names().node(event->node())));
    }
    return lines;
  }
  Lines sentences(EventKindName kind = "migration-failed") const { return all(std::nullopt, kind); }
  Lines values(EventFieldName field) const { return all(field); }
  void fill_other_nodes() {
    for (NodeId node = 2; node <= kNodes; ++node) create("db" + std::to_string(node), node, 600);
  }
};

TEST_F(FailureEvents, AFailedJobNamesItsNodesPhaseAndCause) {
  unreachable = {3};
  const TaskId job = migrate("web", 3).task();
  finish_migrations();
  EXPECT_EQ(sentences(),
            Lines{"The live migration of VM web from node-1 to node-3 failed: the link is cut."});
  EXPECT_EQ(values("phase"), Lines{"Setup"});
  EXPECT_EQ(values("job_id"), Lines{std::to_string(job)});
}

TEST_F(FailureEvents, AJobThatIsCanceledInTheQueueIsReported) {
  set("cluster", "MaximumParallelMigrations", "1");
  create("db", 1, 64);
  migrate("db", 2);
  migrate("web", 2);
  ask([](pb::Request& request) { request.mutable_cancel_migration()->set_vm("web"); });
  EXPECT_EQ(values("outcome"), Lines{"canceled"});
  EXPECT_EQ(values("phase"), Lines{"Queued"});
}

TEST_F(FailureEvents, AFullTargetIsReportedOnceForEachAttempt) {
  fill_other_nodes();
  migrate("web", 3);
  migrate("web");
  migrate("web", 4);
  EXPECT_EQ(values("outcome"), (Lines{"failed", "refused", "failed"}));
  EXPECT_EQ(values("target"), (Lines{"node-3", "node-2", "node-4"}));
  EXPECT_EQ(values("check"), Lines(3, "memory"));
  EXPECT_EQ(values("code"), Lines(3, "1450"));
}

TEST_F(FailureEvents, ADeadTargetIsNamed) {
  kill(3);
  migrate("web", 3);
  EXPECT_EQ(values("reason"), Lines{"VM 'web' cannot be migrated to node-3: it is not Up."});
}

TEST_F(FailureEvents, ADrainReportsTheVmThatItCannotMigrate) {
  create("small", 1, 64);
  fill_other_nodes();
  pause(1, true);
  settle();
  EXPECT_EQ(values("vm"), Lines{"web"});
  EXPECT_EQ(values("check"), Lines{"memory"});
  pause(1, true, true);
  settle();
  EXPECT_EQ(values("vm"), Lines(2, "web"));
}

TEST_F(FailureEvents, AMistakenRequestWritesNoEvent) {
  migrate("web", 1);
  migrate("web", 9);
  migrate("nothing", 2);
  EXPECT_EQ(sentences(), Lines{});
}

TEST_F(FailureEvents, AStrandedVmBlamesMemoryOnlyIfItIsTheCause) {
  create("bound", 1, 64);
  set("group/bound", "PossibleOwners", "node-1");
  fill_other_nodes();
  kill(1);
  settle();
  EXPECT_EQ(sentences("vm-waits-for-room"),
            (Lines{"VM bound cannot fail over from node-1 and stays off: none of its possible "
                   "owners is left.",
                   "VM web cannot fail over from node-1 and stays off: no eligible node has 600 "
                   "MiB of free memory."}));
}

}  // namespace
}  // namespace failsim
