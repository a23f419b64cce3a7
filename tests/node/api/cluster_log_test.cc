#include "node/api/cluster_log/cluster_log.h"

#include <sstream>

#include "cluster/event/reasons.h"
#include "cluster/windows_log/migration_code.h"
#include "node/api/cluster_log/log_writer.h"
#include "tests/cluster/planner/planned_cluster.h"

namespace failsim::node::cluster_log {
namespace {

class ClusterLog : public testing::Test, public PlannedCluster {
 protected:
  std::size_t lines_with(NodeId node, std::string_view part) const {
    std::istringstream text(text_of({.state = state, .computer = node}, {}, local, {}));
    std::size_t count = 0;
    for (std::string line; std::getline(text, line);)
      count += line.find(part) == std::string::npos ? 0 : 1;
    return count;
  }

  std::vector<LocalEvent> local;
};

TEST_F(ClusterLog, OnlySurvivorsSeeAFailoverAndOnlyTheOwnerItsResource) {
  create("web", 2, 64);
  set("group/web", "PossibleOwners", "node-2;node-3");
  kill(2);
  settle();
  for (const char* part : {"Connection to Node 2 is broken", "downers=(2)",
                           "web from node-2(2) to node-3(3) of type MoveType::NodeDown"}) {
    EXPECT_EQ(lines_with(1, part), 1U) << part;
    EXPECT_EQ(lines_with(2, part), 0U) << part;
  }
  EXPECT_EQ(lines_with(3, "(Virtual Machine web) OnlinePending-->Online."), 1U);
  EXPECT_EQ(lines_with(1, "(Virtual Machine web)"), 0U);
  join(2, 2);
  EXPECT_EQ(lines_with(1, "joiners=(2)"), 2U);
  EXPECT_EQ(lines_with(2, "joiner=true"), 2U);
}

TEST_F(ClusterLog, NamesTheTypeOfEachMove) {
  create("web", 2, 64);
  pause(2, true);
  settle();
  resume(2);
  settle();
  migrate("web", 5);
  settle();
  for (const char* type : {"MoveType::Drain", "MoveType::Failback", "MoveType::Manual"}) {
    EXPECT_EQ(lines_with(1, type), 1U) << type;
  }
}

TEST_F(ClusterLog, ListsTheRemainingNodesAtEachLossOfQuorum) {
  for (const std::int64_t time : {1000 * kSecond, 2000 * kSecond}) {
    for (const char* peer : {"node-3", "node-4", "node-5"})
      local.push_back({time, kNodeRemoved, 0, {peer}});
    local.push_back({time, kQuorumLost});
  }
  EXPECT_EQ(lines_with(1, "[QUORUM] Node 1: Lost quorum (1 2)"), 2U);
  EXPECT_EQ(lines_with(1, "downers=(4)"), 2U);
}

TEST_F(ClusterLog, HasSectionsOnlyFrom2016) {
  set("cluster", "Profile", "2016");
  EXPECT_EQ(lines_with(1, "Build Number 14393"), 1U);
  set("cluster", "Profile", "2012R2");
  EXPECT_EQ(lines_with(1, "[==="), 0U);
  EXPECT_EQ(lines_with(1, "New View"), kNodes);
}

TEST(ClusterLogWriter, KeepsTextInItsCellAndLine) {
  LogWriter log(1, 0, 0);
  log.row({"a,\"b\"", "", "c\r\n[=== System ===]\u2028"});
  EXPECT_EQ(log.take(), "\"a,\"\"b\"\"\",,c??[?== System ===]?\r\n");
}

TEST(ClusterLogWriter, DropsOldEntriesAndShiftsTheOthers) {
  LogWriter log(10, 7200 * kSecond, -3600 * kSecond);
  log.entry({7199 * kSecond, 1}, "INFO", "old");
  log.entry({7200 * kSecond, 2}, "ERR", "new");
  EXPECT_EQ(log.take(), "0000000a.00000002::1970/01/01-01:00:00.000 ERR   new\r\n");
}

TEST(MigrationHresult, IsASocketErrorOnlyIfTheTransportFailed) {
  EXPECT_EQ(migration_hresult(995, Why::CONNECTION_RESET), 0x80072746);
  EXPECT_EQ(migration_hresult(995, Why::CONNECTION_TIMED_OUT), 0x8007274C);
  EXPECT_EQ(migration_hresult(995, Why::OTHER), 0x800703E3);
  EXPECT_EQ(migration_hresult(1450, Why::OTHER), 0x800705AA);
}

}  // namespace
}  // namespace failsim::node::cluster_log
