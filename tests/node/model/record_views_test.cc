// The node properties that are views of records, and the conversion of their replicated text.
#include <random>

#include <gtest/gtest.h>

#include "node/model/records/description.h"
#include "node/model/records/property_views.h"
#include "tests/fuzz/target.h"

namespace failsim::records {
namespace {

class RecordViews : public testing::Test {
 protected:
  RecordViews() {
    pb::Bootstrap bootstrap;
    bootstrap.add_nodes()->set_id(1);
    state_ = ClusterState::born(bootstrap);
  }
  void set_text(std::string_view property, const Entries& entries) {
    state_.put_property(ObjectKind::kNode, "node-1", property, Value::multi_sz(entries));
  }
  void convert(const ClusterState& state) { convert_properties(set_, state, *state.node(1)); }
  Entries shown(std::string_view property) const { return read_view(set_, *view_named(property)); }

  ClusterState state_;
  RecordSet set_;
};

TEST_F(RecordViews, OldTextBecomesTypedRecordsAndReadsBackWhole) {
  const std::map<std::string, Entries> texts = {
      {"Adapters",
       {"1/DnsServers=192.0.2.1 192.0.2.2", "1/RdmaEnabled=True", "1/JumboPacket=huge"}},
      {"Features", {"Multipath-IO"}},
      {"HotFixes", {"KB1 2025-03-01", "KB2"}},
      {"ServiceStartModes", {"BITS=Disabled"}},
      {"ServiceStates", {"BITS=Running", "nonsense"}},
      {"Shares", {"My Data=C:\\a=b"}},
      {"HostObjects",
       {"SmbShare/My%20Data/EncryptData=true", "SmbAccess:my%20data/LAB%5Cann/Right=%22Full%22",
        "Unknown/a/b=1"}}};
  for (const auto& [property, entries] : texts) set_text(property, entries);
  convert(state_);
  for (const auto& [property, entries] : texts) EXPECT_EQ(shown(property), entries);
  EXPECT_EQ(set_.find("NetAdapterSetting", "1")->fields.at("DnsServers").at(1), "192.0.2.2");
  EXPECT_EQ(set_.find("SmbShare", "My Data")->text("Path"), "C:\\a=b");
  EXPECT_TRUE(set_.find("SmbShare", "My Data")->flag("EncryptData"));
  EXPECT_EQ(set_.find("SmbShareAccess", "My Data/LAB\\ann")->text("Right"), "Full");

  write_view(set_, *view_named("ServiceStates"), {});
  write_view(set_, *view_named("HostObjects"), {});
  EXPECT_EQ(shown("ServiceStartModes"), texts.at("ServiceStartModes"));
  EXPECT_EQ(shown("Shares"), texts.at("Shares"));
}

TEST_F(RecordViews, TheTextIsIgnoredOnceItIsConverted) {
  set_text("Features", {"DNS"});
  convert(state_);
  ASSERT_FALSE(apply_batch(set_, {{find_record_class("AddedFeature"), "BitLocker"}}));
  set_text("Features", {"Web-Server"});
  convert(state_);
  EXPECT_EQ(shown("Features"), (Entries{"DNS", "BitLocker"}));
}

TEST_F(RecordViews, TheExamplesCanBeCopiedThroughTheViews) {
  for (const RecordClass* type : record_classes())
    ASSERT_FALSE(load_change(set_, example_change(*type, 1))) << type->name;
  RecordSet copy;
  for (const PropertyView& view : kPropertyViews) write_view(copy, view, read_view(set_, view));
  for (const RecordClass* type : record_classes()) {
    if (type->host_object_kind.empty()) continue;
    const std::string key = example_change(*type, 1).key;
    EXPECT_EQ(copy.find(type->name, key).value().fields, set_.find(type->name, key)->fields);
  }
}

TEST_F(RecordViews, MutatedTextsPassTheFuzzTarget) {
  for (const char* name :
       {"NetFirewallRule", "NetAdapterSetting", "SmbShare", "SmbShareAccess", "HotFix"})
    ASSERT_FALSE(load_change(set_, example_change(*find_record_class(name), 1)));
  std::string entries;
  for (const PropertyView& view : kPropertyViews)
    entries += to_text(Value::multi_sz(read_view(set_, view))) + ";";
  std::mt19937 random(1);
  constexpr std::string_view kMarks = "/=;% \"{[-0aF";
  for (int round = 0; round < 100; ++round) {
    std::string text = round % 4 == 0 ? set_.encode_all() : entries;
    for (int edit = 0; edit < round % 7; ++edit)
      text[random() % text.size()] = kMarks[random() % kMarks.size()];
    EXPECT_EQ(
        LLVMFuzzerTestOneInput(reinterpret_cast<const std::uint8_t*>(text.data()), text.size()), 0);
  }
}

}  // namespace

}  // namespace failsim::records
