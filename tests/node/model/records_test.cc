// The declarations of the record classes, and the checks of a batch.
#include <boost/json/parse.hpp>
#include <gtest/gtest.h>

#include "node/model/records/description.h"
#include "node/model/records/field_value.h"

namespace failsim::records {
namespace {

Change change_of(std::string_view type, std::string key, std::string_view fields = "{}",
                 std::optional<std::uint64_t> revision = {}) {
  return {find_record_class(type), std::move(key), json::parse(fields).as_object(), revision};
}

Code code_of(RecordSet& set, const std::vector<Change>& changes) {
  return apply_batch(set, changes).value_or(Error()).code;
}

TEST(Records, TheDefaultsAndBuiltInRecordsOfEveryClassHaveItsTypes) {
  for (const RecordClass* type : record_classes()) {
    SCOPED_TRACE(type->name);
    EXPECT_EQ(find_record_class(type->name), type);
    for (const Field& field : type->fields) {
      EXPECT_TRUE(field.initial.empty() || checked_value(field, initial_value(field)))
          << field.name;
      // A write of the property HostObjects knows no role.
      EXPECT_TRUE(type->host_object_kind.empty() ||
                  !(field.is_writer || type->needs_administrator));
    }
    RecordSet set;
    for (const BuiltIn& one : type->built_in)
      EXPECT_EQ(code_of(set, {change_of(type->name, std::string(one.key), one.fields)}), Code::kOk)
          << one.key;
  }
}

TEST(Records, AWriteMergesFieldsAndKeepsTheFirstSpellingOfTheKey) {
  RecordSet set;
  ASSERT_EQ(
      code_of(set, {change_of("SmbShare", "Büro", R"({"Path": "D:", "ScopeName": "a"})"),
                    change_of("smbshare", "BÜRO",
                              R"({"folderenumerationmode": "accessbased", "ScopeName": null})")}),
      Code::kOk);
  const Record share = set.list("SmbShare", "bü").at(0);
  EXPECT_EQ(share.key, "Büro");
  EXPECT_EQ(share.text("Path"), "D:");
  EXPECT_EQ(share.text("ScopeName"), "*");
  EXPECT_EQ(share.text("FolderEnumerationMode"), "AccessBased");
}

TEST(Records, OneBadChangeRefusesTheWholeBatch) {
  const std::pair<Change, Code> cases[] = {
      {change_of("SmbShare", "a"), Code::kInvalidParameter},
      {change_of("SmbShare", "a", R"({"Path": 7})"), Code::kInvalidParameter},
      {change_of("SmbShare", "a/b", R"({"Path": "D:"})"), Code::kInvalidParameter},
      {change_of("SmbShare", "c$", "{}", 0), Code::kAlreadyExists},
      {change_of("SmbShare", "c$", "{}", 9), Code::kRevisionMismatch},
      {change_of("HotFix", ""), Code::kInvalidParameter},
      {change_of("HotFix", std::string(kLongestKey + 1, 'a')), Code::kInvalidParameter},
      {change_of("HotFix", "a", R"({"Colour": 1})"), Code::kInvalidParameter},
      {change_of("HotFix", "a", R"({"InstalledOn": ")" + std::string(20'000, 'a') + "\"}"),
       Code::kNoSystemResources},
      {change_of("NetAdapterSetting", "1", R"({"JumboPacket": 65536})"), Code::kInvalidParameter},
      {change_of("NetAdapterSetting", "1", R"({"JumboPacket": -1})"), Code::kInvalidParameter},
      {change_of("NetAdapterSetting", "1", R"({"DnsServers": [null]})"), Code::kInvalidParameter},
      {change_of("NetFirewallProfile", "Home"), Code::kNotFound}};
  for (const auto& [change, code] : cases) {
    RecordSet set;
    EXPECT_EQ(code_of(set, {change_of("HotFix", "KB1"), change}), code)
        << change.key << change.fields;
    EXPECT_EQ(set.encode_all(), RecordSet().encode_all());
  }
}

TEST(Records, AFullClassRefusesANewRecordUnlessItIsALog) {
  RecordClass type = {.name = "HotFix", .max_records = 2};
  RecordSet set;
  EXPECT_EQ(code_of(set, {{&type, "z"}, {&type, "b"}, {&type, "z"}}), Code::kOk);
  EXPECT_EQ(code_of(set, {{&type, "c"}}), Code::kNoSystemResources);
  type.drops_oldest = true;
  EXPECT_EQ(code_of(set, {{&type, "c"}}), Code::kOk);
  EXPECT_FALSE(set.find("HotFix", "z"));
  EXPECT_EQ(set.list("HotFix", "").size(), 2u);
}

TEST(Records, AnOperatorGainsNoRole) {
  RecordSet set;
  Change task = example_change(*find_record_class("ScheduledTask"), 1);
  ASSERT_EQ(code_of(set, {task}), Code::kOk);
  task.fields = {{"Role", "break"}, {"ROLE", "break"}};
  ASSERT_FALSE(apply_batch(set, {task}, kOperatorRole));
  EXPECT_EQ(set.find("ScheduledTask", task.key)->text("Role"), "operate");
  const RecordClass guarded = {.name = "HotFix", .needs_administrator = true};
  EXPECT_EQ(apply_batch(set, {{&guarded, "a"}}, kOperatorRole).value().code, Code::kAccessDenied);
}

}  // namespace

}  // namespace failsim::records
