// The stream, the tickets and the commands of the page, without a socket.
#include "node/page/dashboard.h"

#include <algorithm>

#include <boost/json/serialize.hpp>

#include "node/page/files.h"
#include "tests/node/api/asked_api.h"

namespace failsim::node {
namespace {

struct IdleBackend final : DashboardBackend {
  std::int64_t wall_time_ns() const override { return 0; }
  json::object describe() const override { return {{"may_ask", true}, {"may_break", false}}; }
  json::value faults() override { return json::array(); }
  void run(const Words& words, CommandDone done) override { done({0, words.back(), ""}); }
  void write_scenario(std::function<void(Result<std::string>)> done) override {
    done(std::string());
  }
};

struct Listener final : Outlet {
  void send(const Body& message) override {
    json::value parsed = json::parse(message.text());
    if (parsed.at("type") != "heartbeat") heard.push_back(std::move(parsed));
  }
  std::size_t unsent_bytes() const override { return unsent; }
  bool is_open() const override { return !is_closed; }
  void close() override { is_closed = true; }

  json::array heard;
  std::size_t unsent = 0;
  bool is_closed = false;
};

class DashboardTest : public ApiTest {
 protected:
  void tell_round() {
    for (const auto& timer : std::exchange(node_.timers, {})) timer();
  }
  std::shared_ptr<Listener> listen(std::optional<std::uint64_t> since = std::nullopt,
                                   bool accepts_partial = false) {
    auto listener = std::make_shared<Listener>();
    dashboard_.feed().add(listener, since, accepts_partial);
    tell_round();
    return listener;
  }
  void add_vms(int count) {
    pb::Vm vm = *node_.cluster.vm("web");
    for (int i = 0; i < count; ++i) {
      vm.set_name("vm-" + std::to_string(i));
      node_.cluster.put(vm);
    }
  }
  void add_event_about(std::uint64_t number, const std::string& kind, const std::string& object) {
    pb::EventRecord event;
    event.set_number(number);
    event.set_kind(kind);
    event.set_object(object);
    node_.cluster.put(event);
  }

  IdleBackend backend_;
  Dashboard dashboard_{api_, node_, backend_, Secret{"secret"}};
};

TEST_F(DashboardTest, TellsASnapshotAndThenWhatChanges) {
  add_event(1);
  const auto reader = listen();
  node_.cluster.erase_group("web");
  add_event(2);
  tell_round();
  ASSERT_EQ(reader->heard.size(), 3u);
  EXPECT_EQ(reader->heard[0].at_pointer("/vms/web/owner_node"), "node-1");
  EXPECT_EQ(reader->heard[1].at("vms"), json::parse(R"({"web": null})"));
  EXPECT_EQ(reader->heard[1].at("groups"), json::parse(R"({"web": null})"));
  EXPECT_EQ(reader->heard[2].at_pointer("/events/0/number"), 2);
}

TEST_F(DashboardTest, SendsTheCurrentProblemsToANewReaderAndTheirEndToAll) {
  const auto early = listen();
  pb::Vm vm = *node_.cluster.vm("web");
  vm.set_disconnected_ns(1);
  node_.cluster.put(vm);
  add_vms(2);
  const json::value snapshot = listen()->heard.at(0);
  EXPECT_EQ(snapshot.at_pointer("/problems/vm-disconnected:web/object"), "vm/web");
  const json::value folded = {{"reason", "vm-disconnected"},
                              {"summary", "3 VMs are disconnected."}};
  EXPECT_EQ(std::ranges::count(snapshot.at_pointer("/cluster/problem_summary").as_array(), folded),
            1);

  node_.cluster.erase_group("web");
  listen();
  EXPECT_TRUE(early->heard.back().at_pointer("/problems/vm-disconnected:web").is_null());
}

TEST_F(DashboardTest, ShowsAFrozenGuestUntilItsReportIsOutdated) {
  let_web_be_migrated(0);
  pb::Vm vm = *node_.cluster.vm("web");
  vm.set_want(pb::GUEST_RUNNING);
  node_.cluster.put(vm);
  node_.live_reply.emplace().set_has_guest(true);
  const json::value frozen = listen()->heard.at(0).at("problems");
  EXPECT_TRUE(frozen.as_object().contains("vm-frozen:web")) << frozen;

  node_.live_reply->set_executing(true);
  vm.set_owner(2);
  node_.cluster.put(vm);
  EXPECT_FALSE(listen()->heard.at(0).at("problems").as_object().contains("vm-frozen:web"));
}

TEST_F(DashboardTest, ShowsItsOwnRoleAsOfflineWithoutTheRoleLease) {
  pb::Vm group;
  group.set_name("shop");
  group.set_only_group(true);
  group.set_owner(node_.self());
  node_.cluster.put(group);
  pb::Resource resource;
  resource.set_name("engine");
  resource.set_group("shop");
  resource.set_state(pb::RESOURCE_ONLINE);
  node_.cluster.put(resource);
  const auto reader = listen();
  node_.read_code = Code::kNoQuorum;
  tell_round();
  EXPECT_EQ(reader->heard.front().at_pointer("/groups/shop/state/name"), "Online");
  EXPECT_EQ(reader->heard.back().at_pointer("/groups/shop/state/name"), "Offline");
}

TEST_F(DashboardTest, SendsAPartialSnapshotAtOnceAndAWholeOneLater) {
  add_vms(499);
  const auto patient = std::make_shared<Listener>();
  dashboard_.feed().add(patient, {});
  const auto eager = listen({}, true);
  EXPECT_TRUE(patient->heard.empty());
  ASSERT_EQ(eager->heard.size(), 1u);
  EXPECT_EQ(eager->heard[0].at("pending"), 300);
  tell_round();
  tell_round();
  std::size_t vms = 0;
  for (const auto& message : eager->heard) vms += message.at("vms").as_object().size();
  EXPECT_EQ(vms, 500u);
  EXPECT_EQ(eager->heard.back().at("pending"), 0);
  ASSERT_EQ(patient->heard.size(), 1u);
  EXPECT_EQ(patient->heard[0].at("groups").as_object().size(), 500u);

  // Rows that are rendered already come in pieces, too.
  const auto later = listen({}, true);
  ASSERT_EQ(later->heard.size(), 2u);
  EXPECT_EQ(later->heard[0].at("type"), "snapshot");
  EXPECT_EQ(later->heard[0].at("pending"), 250);
  EXPECT_EQ(later->heard[1].at("type"), "changes");
  EXPECT_EQ(later->heard[1].at("pending"), 0);
  json::object all = later->heard[0].at("vms").as_object();
  for (const auto& row : later->heard[1].at("vms").as_object()) all[row.key()] = row.value();
  EXPECT_EQ(all, patient->heard[0].at("vms").as_object());
}

TEST_F(DashboardTest, DoesNotRepeatALargeSnapshotThatIsStillBeingSent) {
  add_vms(399);
  const auto reader = listen();
  tell_round();
  reader->unsent = json::serialize(reader->heard.at(0)).size();
  ASSERT_GT(reader->unsent, kMostUnsentBytes);
  node_.cluster.erase_group("web");
  add_event(1);
  tell_round();
  reader->unsent = 0;
  tell_round();
  EXPECT_EQ(reader->heard.at(1).at("type"), "changes");
}

TEST_F(DashboardTest, UpdatesTheVmsOfAVolumeOrANodeThatChanged) {
  pb::Vm web = *node_.cluster.vm("web");
  web.set_want(pb::GUEST_RUNNING);
  node_.cluster.put(web);
  const auto reader = listen();
  pb::SharedVolume volume;
  volume.set_name("Volume1");
  volume.set_coordinator(1);
  volume.set_state(pb::VOLUME_UNAVAILABLE);
  node_.cluster.put(volume);
  add_event_about(1, "volume-state", "volume/Volume1");
  tell_round();
  EXPECT_EQ(reader->heard.at(1).at_pointer("/volumes/Volume1/state/name"), "Unavailable");
  EXPECT_EQ(reader->heard.at(1).at_pointer("/vms/web/waits_for_volume"), true);

  pb::Node owner = *node_.cluster.node(1);
  owner.set_isolated(true);
  node_.cluster.put(owner);
  add_event_about(2, "node-isolated", "node/node-1");
  tell_round();
  EXPECT_EQ(reader->heard.at(3).at_pointer("/groups/web/status_information/name"), "UNMONITORED");
}

TEST_F(DashboardTest, ResumesWithoutAGapHoweverMuchIsToBeTold) {
  for (std::uint64_t number = 1; number <= 450; ++number) add_event(number);
  const auto reader = listen(7);
  tell_round();
  tell_round();
  int last = 7;
  for (std::size_t i = 1; i < reader->heard.size(); ++i) {
    for (const auto& event : reader->heard[i].at("events").as_array()) {
      ASSERT_EQ(event.at("number"), ++last);
    }
  }
  EXPECT_EQ(last, 450);
}

TEST_F(DashboardTest, QueuesNothingForASlowReaderAndTellsItWhatItMissed) {
  const auto reader = listen();
  reader->unsent = kMostUnsentBytes;
  node_.cluster.erase_group("web");
  for (std::uint64_t number = 1; number <= 5; ++number) {
    add_event(number);
    if (number > 2) node_.cluster.erase_event(number - 2);
    tell_round();
  }
  EXPECT_EQ(reader->heard.size(), 1u);
  reader->unsent = 0;
  tell_round();
  ASSERT_EQ(reader->heard.size(), 4u);
  EXPECT_EQ(reader->heard[1].at("type"), "snapshot");
  EXPECT_TRUE(reader->heard[1].at("vms").as_object().empty());
  EXPECT_EQ(reader->heard[2].at("first"), 1);
  EXPECT_EQ(reader->heard[2].at("last"), 3);
  EXPECT_EQ(reader->heard[3].at_pointer("/events/0/number"), 4);
}

TEST_F(DashboardTest, EndsTheStreamWithAForcedQuorumAndThenRests) {
  const auto reader = listen();
  pb::Cluster cluster = node_.cluster.cluster();
  cluster.set_recovery_epoch(cluster.recovery_epoch() + 1);
  node_.cluster.put(cluster);
  tell_round();
  EXPECT_TRUE(reader->is_closed);
  EXPECT_TRUE(node_.timers.empty());
}

TEST_F(DashboardTest, TakesOnlySoManyReaders) {
  for (std::size_t i = 0; i < kMostReaders; ++i) {
    dashboard_.feed().add(std::make_shared<Listener>(), {});
  }
  EXPECT_EQ(send("GET", "/v1/stream"), 503u);
}

TEST_F(DashboardTest, RunsOnlyTheCommandsOfThePage) {
  const auto run = [this](const std::string& words) {
    return send("POST", "/v1/commands", R"({"words": [)" + words + "]}");
  };
  ASSERT_EQ(run(R"("vm", "start", "a b")"), 200u);
  EXPECT_EQ(answer().at("output"), "a b");
  for (const char* words : {"", R"("down", "--purge")", R"("backup", "file")",
                            R"("scenario", "record", "x")", R"("node", "kill", "node-1")"}) {
    run(words);
    EXPECT_EQ(error_name(), "ERROR_ACCESS_DENIED") << words;
  }
  EXPECT_EQ(run(R"("vm", 1)"), 400u);
  EXPECT_EQ(send("PUT", "/v1/playback"), 404u);
}

TEST_F(DashboardTest, AdmitsNobodyWithoutAKeyButToThePageAndItsLogin) {
  EXPECT_TRUE(dashboard_.admits("/", ""));
  for (const HttpRoute& route : http_routes()) {
    EXPECT_EQ(dashboard_.admits(route.path, "Bearer "), route.operation == "redeemTicket");
  }
}

TEST(Tickets, AreGoodOnceAtOneProcessForAWhile) {
  Tickets here({"secret"}, 1, 7);
  const Tickets other({"secret"}, 2, 9);
  const std::string ticket = other.issue(1, 7, 0);
  const std::string bearer = "Bearer " + here.redeem(ticket, kTicketLife).value();
  EXPECT_TRUE(here.admits(bearer));
  EXPECT_FALSE(other.admits(bearer));
  EXPECT_FALSE(here.redeem(ticket, kTicketLife));
  EXPECT_FALSE(here.redeem(other.issue(1, 7, 0), kTicketLife + 1));
  EXPECT_FALSE(here.redeem(other.issue(1, 6, 0), 0));
  EXPECT_FALSE(here.redeem(other.issue(2, 7, 0), 0));
  EXPECT_FALSE(here.redeem(Tickets({"another"}, 1, 7).issue(1, 7, 0), 0));
  for (const char* nonsense : {"", "0", "00", "zz"}) EXPECT_FALSE(here.redeem(nonsense, 0));
}

TEST(PageFiles, AreLessThan204KiBInAll) {
  std::size_t bytes = 0;
  for (const PageFile& file : page_files()) bytes += file.content.size();
  EXPECT_LT(bytes, 204u << 10);
}

}  // namespace
}  // namespace failsim::node
