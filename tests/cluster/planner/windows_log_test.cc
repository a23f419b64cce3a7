#include <algorithm>
#include <random>
#include <set>

#include "cluster/windows_log/event_data.h"
#include "cluster/windows_log/local_watch.h"
#include "cluster/windows_log/node_log.h"
#include "tests/cluster/planner/planned_cluster.h"
#include "tests/fuzz/target.h"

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

  using Texts = std::vector<std::string>;
  // Returns the properties of each entry, joined by "|".
  Texts data_of(NodeId node, std::uint16_t id, const std::vector<LocalEvent>& local = {}) const {
    Texts found;
    for (const WindowsLogEntry& entry : windows_log(state, node, local)) {
      if (entry.event->id != id) continue;
      std::string& text = found.emplace_back();
      for (const std::string& value : entry.data) text += (text.empty() ? "" : "|") + value;
    }
    return found;
  }

  Texts lines_of(NodeId node) const {
    Texts lines;
    for (const WindowsLogEntry& entry : windows_log(state, node, {})) {
      lines.push_back(std::to_string(entry.record_id) + std::string(entry.event->origin.log) +
                      entry.message + testing::PrintToString(entry.data));
    }
    return lines;
  }

  void mark_down(NodeId node, std::int64_t last_seen_s, std::int64_t now_s) {
    pb::Command command;
    command.set_wall_time_ns(now_s * kSecond);
    command.mutable_last_seen()->set_wall_ns(last_seen_s * kSecond);
    *command.mutable_reason() = why_after(Why::HEARTBEATS_MISSED, 10 * kSecond);
    command.mutable_node_down()->set_node(node);
    command.mutable_node_down()->set_incarnation(state.node(node)->incarnation());
    perform(command);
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

TEST_F(WindowsLog, EachRowCanFillItsMessageAndItsData) {
  EXPECT_TRUE(std::ranges::is_sorted(windows_events(), {}, &WindowsEvent::id));
  for (const WindowsEvent& event : windows_events()) {
    SCOPED_TRACE(event.id);
    EXPECT_TRUE(std::ranges::is_partitioned(event.values,
                                            [](const auto& value) { return !value.name.empty(); }));
    for (const WindowsEvent::Value& value : event.values) {
      EXPECT_EQ(value.read == nullptr, event.writer == WindowsEvent::Writer::kLocal);
    }
    for (std::size_t at = 0; at < event.message.size(); ++at) {
      if (event.message[at] != '%') continue;
      EXPECT_LT(static_cast<std::size_t>(event.message.at(at + 1) - '1'), event.values.size());
    }
  }
}

TEST_F(WindowsLog, TheDataHasTheOrderOfWindows) {
  create("web", 1, 64);
  migrate("web", 2);
  settle();
  const std::string guid = state.vm("web")->vm_id();
  EXPECT_EQ(data_of(2, 1641), Texts{"web|node-1|node-2"});
  EXPECT_EQ(data_of(1, 21300), Texts{guid + "|Virtual Machine web"});
  EXPECT_EQ(data_of(1, 20415), Texts{"web|" + guid + "|0.0"});
}

TEST_F(WindowsLog, EachFailedMigrationLeavesItsCause) {
  create("web", 1, 600);
  create("db", 2, 600);
  migrate("web", 2);
  unreachable = {3};
  migrate("web", 3);
  settle();
  for (const std::uint16_t id : std::vector<std::uint16_t>{1106, 21024, 21111, 21502})
    ASSERT_EQ(data_of(1, id).size(), 2U) << id;
  EXPECT_NE(data_of(1, 21502)[0].find("0x800705AA"), std::string::npos);
  EXPECT_NE(data_of(1, 21502)[1].find("Cause: the link is cut."), std::string::npos);
  EXPECT_EQ(writers_of(3050), std::set<NodeId>{2});
  EXPECT_EQ(writers_of(21026), (std::set<NodeId>{2, 3}));
}

TEST_F(WindowsLog, AFailedDrainNamesEachRoleThatStays) {
  for (const char* name : {"db", "mail", "web"}) create(name, 1, 64);
  set("group/db", "PossibleOwners", "node-1");
  set("group/web", "PossibleOwners", "node-1");
  pause(1, true);
  settle();
  EXPECT_EQ(data_of(1, 1137), (Texts{"db|0x138d", "web|0x138d"}));
  EXPECT_EQ(data_of(1, 1677), Texts{"node-1"});
}

TEST_F(WindowsLog, EntriesOutliveChangesOfTheStateAndOlderEvents) {
  create("web", 1, 64);
  const std::uint64_t last_old_event = state.cluster().last_event();
  const auto old_entries = std::ssize(lines_of(1));
  migrate("web", 2);
  settle();
  const Texts before = lines_of(1);
  migrate("web", 3);
  settle();
  edit("web", [](pb::Vm& vm) { vm.set_vm_id("another"); });
  for (std::uint64_t number = 1; number <= last_old_event; ++number) state.erase_event(number);
  EXPECT_EQ(lines_of(1), Texts(before.begin() + old_entries, before.end()));
}

TEST_F(WindowsLog, NodesThatFailTogetherDoNotLogEachOther) {
  mark_down(4, 100, 110);
  mark_down(5, 100, 111);
  EXPECT_EQ(writers_of(1135), (std::set<NodeId>{1, 2, 3}));
}

TEST_F(WindowsLog, ALostPeerIsLoggedAgainOnlyIfItHadReturned) {
  const auto local =
      stamped({{.id = kNodeRemoved, .data = {"node-4"}}, {.id = kNodeRemoved, .data = {"node-5"}}},
              state, 110 * kSecond);
  mark_down(4, 100, 200);
  mark_down(5, 300, 310);
  EXPECT_EQ(data_of(1, 1135, local), (Texts{"node-4", "node-5", "node-5"}));
}

TEST_F(WindowsLog, APeerThatIsMarkedDownAsItReturnsIsNotLoggedAgain) {
  const auto local = stamped({{.id = kNodeRemoved, .data = {"node-4"}}}, state, 110 * kSecond);
  mark_down(4, 200, 200);
  EXPECT_EQ(data_of(1, 1135, local), Texts{"node-4"});
}

TEST_F(WindowsLog, AQuarantineEndsAtACalendarTime) {
  pb::EventRecord event;
  event.set_wall_time_ns(1'709'243'999'007 * kMillisecond);
  event.add_fields()->set_name("for_s");
  event.mutable_fields(0)->set_number(7200);
  EXPECT_EQ(event_data::quarantine_end({event, event.log_data(), ""}), "2024/02/29-23:59:59.007");
}

TEST_F(WindowsLog, LocalEventsAreReportedOncePerOutage) {
  using Ids = std::vector<int>;
  QuorumEvents events;
  const auto reaching = [&](NodeId last, Duration since_start = 100 * kSecond, Index lacks = 0) {
    QuorumView view = quorum_view(state, [last](NodeId node) { return node <= last; });
    view.lacks_index = lacks;
    Ids ids;
    for (const LocalEvent& event : events.has_no_leader(state, view, since_start))
      ids.push_back(event.id);
    return ids;
  };
  EXPECT_EQ(reaching(1, 0), Ids{});
  EXPECT_EQ(reaching(1), Ids{kCannotForm});
  events.has_quorum();
  kill(5);
  EXPECT_EQ(reaching(3), Ids{});
  EXPECT_EQ(reaching(2), Ids{});
  EXPECT_EQ(reaching(1), (Ids{1135, 1135, 1135, 1177, 1146}));
  EXPECT_EQ(reaching(1), Ids{});
  EXPECT_EQ(reaching(3, 100 * kSecond, 7), Ids{kDatabaseOutdated});
}

TEST(LocalEvents, AreReadFromTheLinesOfOlderReleases) {
  EXPECT_EQ(parse_local_event("1700000000000000000 1177"),
            (LocalEvent{1'700'000'000'000'000'000, 1177}));
  for (const char* line : {"", "5", "5 70000", "5 1135 node-2", "5 1135 after=1 'open"}) {
    EXPECT_FALSE(parse_local_event(line).has_value()) << line;
  }
}

TEST(LocalEvents, RandomLinesReadBack) {
  const std::string parts[] = {"", " ", "'", "\"", "\\", "%1", "after=", "7", "Büro", "\xff"};
  std::mt19937_64 random(7);
  for (int round = 0; round < 2000; ++round) {
    const auto part = [&] { return parts[random() % std::size(parts)]; };
    LocalEvent event{static_cast<std::int64_t>(random() / 2),
                     windows_events()[random() % windows_events().size()].id, random() / 2};
    while (random() % 3 != 0) event.data.push_back(part() + part());
    std::string line = local_event_line(event);
    ASSERT_EQ(parse_local_event(line), event) << line;
    line.insert(random() % line.size(), part());
    const std::vector<std::uint8_t> bytes(line.begin(), line.end());
    LLVMFuzzerTestOneInput(bytes.data(), bytes.size());
  }
}

}  // namespace
}  // namespace failsim
