#include <gtest/gtest.h>

#include "cluster/apply/apply.h"
#include "cluster/event/reasons.h"
#include "cluster/raft/log.h"
#include "cluster/state/core_groups.h"
#include "cluster/state/row_key.h"
#include "cluster/vm/vm_state.h"
#include "storage/conversion/database.h"
#include "storage/conversion/older.pb.h"
#include "storage/conversion/rows.h"
#include "storage/conversion/settings.h"

namespace failsim::conversion {
namespace {

TEST(OlderSettings, ThePresetBecomesTheNewestProfileAndTheSwitchesAreDropped) {
  pb::Bootstrap bootstrap;
  bootstrap.add_nodes()->set_id(1);
  const std::vector<RowChange> today = ClusterState::born(bootstrap).rows();
  std::vector<RowChange> rows = today;
  for (const char* name : {"Realistic", "ClusterNewVms"}) {
    pb::Bootstrap::Property& property = *bootstrap.add_properties();
    property.set_name(name);
    property.set_value(encode_value(Value::dword(1)).take());
    rows.push_back({property_key(ObjectKind::kCluster, "", name), property.value()});
  }
  for (const ClusterState& state : {converted_state(bootstrap, {}), converted_state({}, rows)}) {
    EXPECT_EQ(state.profile().name, "2025");
    EXPECT_EQ(state.rows().size(), today.size() + 1);
  }
}

TEST(OlderSettings, AProfileOutlivesThePreset) {
  pb::Bootstrap bootstrap;
  for (const auto& [name, value] :
       {std::pair("Profile", Value::sz("2016")), std::pair("Realistic", Value::dword(2))}) {
    pb::Bootstrap::Property& property = *bootstrap.add_properties();
    property.set_name(name);
    property.set_value(encode_value(value).take());
  }
  EXPECT_EQ(ClusterState::born(converted_bootstrap(bootstrap)).profile().name, "2016");
}

// Builds a store of format 7 with one node that is Up.
class OlderStoreTest : public testing::Test {
 protected:
  OlderStoreTest() {
    pb::Bootstrap& bootstrap = store_.identity.bootstrap;
    bootstrap.set_recovery_epoch(1);
    pb::Bootstrap::Node& birth = *bootstrap.add_nodes();
    birth.set_id(1);
    birth.set_store_id(11);
    birth.set_memory_bytes(std::uint64_t{1} << 30);
    store_.identity.format = 7;
    state_ = ClusterState::born(bootstrap);
    pb::Node node = *state_.node(1);
    node.set_state(pb::NODE_UP);
    node.set_incarnation(make_incarnation(0, 1, 5));
    state_.put(std::move(node));
  }

  pb::Vm group_row(const std::string& name, bool has_vm = false) const {
    pb::Vm group;
    group.set_name(name);
    group.set_only_group(!has_vm);
    group.set_state(static_cast<std::uint32_t>(VmState::kTurnedOff));
    group.set_owner(1);
    group.set_owner_incarnation(state_.node(1)->incarnation());
    return group;
  }

  // The sequence number of the request is the index of its entry.
  void append_creation(const std::string& group) {
    pb::Command command;
    command.mutable_request()->set_client("test");
    command.mutable_request()->set_sequence(log_.last_index() + 1);
    command.mutable_request()->mutable_create_group()->set_name(group);
    command.mutable_request()->mutable_create_group()->set_owner(1);
    append(command.SerializeAsString());
  }
  void append(const std::string& bytes) {
    store_.recovered.entries.push_back(log_.append(1, bytes));
  }

  static std::vector<StoreContent> store_that_refused(Index index) {
    pb::StoredReply stored;
    stored.mutable_reply()->set_code(static_cast<std::uint32_t>(Code::kInvalidParameter));
    StoreContent other;
    other.recovered.rows.push_back({reply_key("test", index), stored.SerializeAsString()});
    return {other};
  }

  Result<StoreContent> convert(const std::vector<StoreContent>& others = {},
                               RefusedRequests refused = RefusedRequests::kStop) {
    store_.recovered.rows = state_.rows();
    return converted(store_, others, refused);
  }
  ClusterState result(const std::vector<StoreContent>& others = {}) {
    return ClusterState::from_rows(convert(others).value().recovered.rows);
  }

  StoreContent store_;
  ClusterState state_;
  raft::Log log_{{}, {}};
};

TEST_F(OlderStoreTest, AppliesTheEndOfItsLogAndKeepsNoEntry) {
  const std::string raise_level_to_8 = "\xa2\x02\x02\x08\x08";
  append("");
  append(raise_level_to_8);
  append_creation("shop");
  const StoreContent store = convert().take();
  EXPECT_EQ(store.identity.format, kStoreFormat);
  EXPECT_TRUE(store.recovered.entries.empty());
  EXPECT_EQ(store.recovered.applied, 3u);
  EXPECT_EQ(store.recovered.log_start.index(), 3u);
  EXPECT_EQ(store.recovered.log_start.configuration().voters(0).store_id(), 11u);
  EXPECT_NE(result().group("shop"), nullptr);
}

TEST_F(OlderStoreTest, StopsAtARefusedRequestThatMayHaveBeenAcknowledged) {
  append_creation("shop");
  append_creation("SHOP");
  const Result<StoreContent> stopped = convert();
  ASSERT_FALSE(stopped.ok());
  EXPECT_NE(stopped.error().message.find("entry 2, the request create_group"), std::string::npos);
  EXPECT_TRUE(convert(store_that_refused(2)).ok());
  EXPECT_TRUE(convert({}, RefusedRequests::kDiscard).ok());
}

TEST_F(OlderStoreTest, DoesNotPerformARequestThatTheOlderReleaseRefused) {
  append_creation("shop");
  EXPECT_EQ(result(store_that_refused(1)).group("shop"), nullptr);
}

TEST_F(OlderStoreTest, GivesAGroupItsHomeAndDropsDeletedProviders) {
  pb::OlderGroup older;
  older.set_drained_from(3);
  older.set_goes_back(true);
  pb::Vm shop;
  ASSERT_TRUE(
      shop.ParseFromString(group_row("shop").SerializeAsString() + older.SerializeAsString()));
  state_.put(std::move(shop));
  state_.put(group_row("db"));
  state_.put_property(ObjectKind::kGroup, "shop", "ProviderNames", Value::multi_sz({"gone", "db"}));
  const ClusterState state = result();
  pb::Vm expected = group_row("shop");
  expected.add_homes()->set_node(3);
  expected.mutable_homes(0)->set_is_due(true);
  EXPECT_EQ(state.group("shop")->SerializeAsString(), expected.SerializeAsString());
  EXPECT_EQ(state.property(ObjectKind::kGroup, "shop", "ProviderNames").texts(),
            std::vector<std::string>{"db"});
}

TEST_F(OlderStoreTest, AdoptsAGroupWithTheNameOfACoreGroup) {
  state_.put(group_row(std::string(kClusterGroup)));
  const ClusterState state = result();
  EXPECT_TRUE(state.core_groups().contains(std::string(kClusterGroup)));
  EXPECT_TRUE(state.groups_without_vm().empty());
  EXPECT_NE(state.resource(std::string(kClusterName)), nullptr);
}

TEST_F(OlderStoreTest, KeepsInvalidHardwareInAnEvent) {
  state_.put(group_row("web", true));
  state_.put_property(ObjectKind::kVm, "web", "Hardware", Value::sz("{unfinished"));
  const ClusterState state = result();
  EXPECT_EQ(state.stored_property(ObjectKind::kVm, "web", "Hardware"), nullptr);
  ASSERT_EQ(state.events().size(), 1u);
  EXPECT_TRUE(stored_text(reason_of(*state.events().begin()->second)).ends_with("{unfinished"));
}

TEST_F(OlderStoreTest, KeepsAnInvalidListOfDisksInAnEvent) {
  state_.put_property(ObjectKind::kCluster, "", "VirtualHardDisks", Value::sz("{unfinished"));
  const ClusterState state = result();
  EXPECT_EQ(state.stored_property(ObjectKind::kCluster, "", "VirtualHardDisks"), nullptr);
  ASSERT_EQ(state.events().size(), 1u);
  EXPECT_TRUE(stored_text(reason_of(*state.events().begin()->second)).ends_with("{unfinished"));
}

TEST_F(OlderStoreTest, ReadsTheCodeOfAReasonFromItsText) {
  const Why reason = why_at(Why::NODE_NOT_UP, "node-1");
  pb::EventRecord event;
  event.set_number(1);
  event.set_kind("group-owner");
  pb::EventRecord::Field& field = *event.add_fields();
  field.set_name("reason");
  field.set_text(stored_text(reason));
  state_.put(std::move(event));
  EXPECT_EQ(reason_code(*result().events().begin()->second), Why::NODE_NOT_UP);

  pb::OlderCommand failover;
  failover.mutable_failover()->set_reason(stored_text(why(Why::OWNER_GONE)));
  EXPECT_EQ(converted_command(failover.SerializeAsString()).value().reason().code(),
            Why::OWNER_GONE);
}

}  // namespace
}  // namespace failsim::conversion
