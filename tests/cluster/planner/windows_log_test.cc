#include "cluster/windows_log.h"

#include <algorithm>
#include <set>

#include "tests/cluster/planner/planned_cluster.h"

namespace failsim {
namespace {

class WindowsLog : public testing::Test, public PlannedCluster {
 protected:
  std::set<NodeId> writers_of(std::uint16_t id) const {
    std::set<NodeId> writers;
    for (NodeId node = 1; node <= kNodes; ++node) {
      for (const WindowsLogEntry& entry : windows_log(state, node, {})) {
        if (entry.event->id == id) writers.insert(node);
      }
    }
    return writers;
  }
};

TEST_F(WindowsLog, HasEveryIdOfTheEventTableWithItsLevel) {
  const auto expect_listed = [](std::uint16_t id, EventLevel level) {
    if (id == 0) return;
    ASSERT_NE(find_windows_event(id), nullptr) << id;
    EXPECT_EQ(find_windows_event(id)->level, level) << id;
  };
  for (const EventKind& kind : event_kinds()) expect_listed(kind.id, kind.level);
  for (const auto& one : event_fields::kSeverityOverrides) expect_listed(one.id, one.level);
}

TEST_F(WindowsLog, OnlyTheSurvivorsLogTheLossOfANode) {
  create("web", 2, 64);
  kill(2);
  settle();
  join(2, 2);
  EXPECT_EQ(writers_of(1135), (std::set<NodeId>{1, 3, 4, 5}));
  EXPECT_EQ(writers_of(1153), std::set<NodeId>{owner("web")});
  EXPECT_TRUE(writers_of(1069).empty());
}

TEST_F(WindowsLog, TheSurvivorsLogThatAVmCannotFailOver) {
  create("web", 2, 64);
  set("group/web", "PossibleOwners", "node-2");
  kill(2);
  settle();
  EXPECT_EQ(writers_of(1205), (std::set<NodeId>{1, 3, 4, 5}));
}

TEST_F(WindowsLog, EachSideLogsItsPartOfAMigration) {
  create("web", 1, 64);
  pause(1, true);
  settle();
  EXPECT_EQ(writers_of(21300), std::set<NodeId>{1});
  EXPECT_EQ(writers_of(21301), std::set<NodeId>{1});
  EXPECT_EQ(writers_of(21307), std::set<NodeId>{3});
  EXPECT_TRUE(writers_of(1154).empty());
  resume(1);
  settle();
  EXPECT_EQ(writers_of(1154), std::set<NodeId>{3});
}

TEST(LocalEvents, AreReportedOncePerOutage) {
  QuorumView minority;
  minority.needed = 2;
  minority.present = 1;
  QuorumView electing = minority;
  electing.present = 2;
  QuorumEvents events;
  EXPECT_EQ(events.has_no_leader(minority, kSecond, 10 * kSecond), std::nullopt);
  EXPECT_EQ(events.has_no_leader(minority, 11 * kSecond, 10 * kSecond), kCannotForm);
  events.has_quorum();
  EXPECT_EQ(events.has_no_leader(electing, 20 * kSecond, 10 * kSecond), std::nullopt);
  EXPECT_EQ(events.has_no_leader(minority, 30 * kSecond, 10 * kSecond), kQuorumLost);
  EXPECT_EQ(events.has_no_leader(minority, 40 * kSecond, 10 * kSecond), std::nullopt);
  electing.lacks_index = 7;
  EXPECT_EQ(events.has_no_leader(electing, 50 * kSecond, 10 * kSecond), kDatabaseOutdated);
}

}  // namespace
}  // namespace failsim
