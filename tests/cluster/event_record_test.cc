// A record has what its table declares, no more and no less.
#include "cluster/event/event_record.h"

#include <gtest/gtest.h>

#include "cluster/apply/change.h"

namespace failsim {
namespace {

class EventsOfRecord : public testing::Test {
 protected:
  const pb::EventRecord& newest() { return *state_.events().rbegin()->second; }

  ClusterState state_;
  pb::Command command_;
  Change change_{state_, command_, 1, Mistakes()};
};

TEST_F(EventsOfRecord, HaveTheFieldsOfTheirKind) {
  change_.event("property", "cluster").text("name", "SameSubnetDelay").text("value", "500");
  EXPECT_TRUE(is_as_declared(newest()));
  EXPECT_EQ(event_field(newest(), "value").text(), "500");
  EXPECT_TRUE(has_fields(newest(), {"name", "value"}));
  EXPECT_FALSE(has_fields(newest(), {"name", "vm"}));
  EXPECT_EQ(field_text(event_field(newest(), "vm")), "");
}

TEST_F(EventsOfRecord, AboutAVmNameItFirst) {
  change_.vm_event("vm-deleted", "web", 2);
  EXPECT_EQ(newest().node(), 2u);
  EXPECT_EQ(vm_of(newest()), "web");
  EXPECT_EQ(event_field(newest(), "vm").text(), "web");
}

TEST_F(EventsOfRecord, AreNotWrittenOtherwise) {
  EXPECT_DEATH(change_.event("property", "cluster").text("name", "a"), "is_as_declared");
  EXPECT_DEATH(change_.event("node-fenced", "node/node-1").flag("match", true), "is_as_declared");
  EXPECT_DEATH(change_.event("node-fenced", "node/node-1").number("reason", 1), "is_as_declared");
  EXPECT_DEATH(change_.vm_event("vm-deleted", "web", 1).text("reason", "a"), "is_as_declared");
}

// The compiler knows them; what comes from a store or a history is compared.
TEST_F(EventsOfRecord, OfAnUnknownKindAreNotDeclared) {
  pb::EventRecord event;
  event.set_kind("nonsense");
  EXPECT_FALSE(is_as_declared(event));
}

TEST(EventTable, NamesEachKindOnce) {
  for (const EventKind& kind : event_kinds()) {
    EXPECT_EQ(find_event_kind(kind.name), &kind) << kind.name;
    EXPECT_TRUE(kind.meaning.ends_with('.')) << kind.name;
    for (const EventField& field : kind.fields()) EXPECT_FALSE(field.meaning.empty()) << field.name;
  }
}

TEST(EventStandings, AreGraverWhereAFieldSaysSo) {
  pb::EventRecord event;
  event.set_kind("node-state");
  event.add_fields()->set_name("to");
  event.mutable_fields(0)->mutable_named()->set_name("Up");
  EXPECT_EQ(standing_of(event).level, EventLevel::kInformation);
  event.mutable_fields(0)->mutable_named()->set_name("Down");
  EXPECT_EQ(standing_of(event).level, EventLevel::kCritical);
  EXPECT_EQ(standing_of(event).id, 1135u);
  event.set_kind("vm-left-failed");
  EXPECT_EQ(standing_of(event).id, 1254u);
}

}  // namespace
}  // namespace failsim
