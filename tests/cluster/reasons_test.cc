#include "cluster/event/reasons.h"

#include <set>

#include <gtest/gtest.h>

namespace failsim {
namespace {

TEST(Reasons, EachCodeHasANameOfItsOwn) {
  std::set<std::string_view> names;
  for (const ReasonRow& row : reason_rows()) EXPECT_TRUE(names.insert(row.name).second) << row.name;
}

TEST(Reasons, ARecordedCodeOutranksTheWordsOfAUser) {
  pb::EventRecord event;
  *event.mutable_context()->mutable_reason() = why(Why::GUEST_FAILED, "VM 'lost quorum' failed.");
  EXPECT_EQ(reason_code(event), Why::GUEST_FAILED);
}

}  // namespace
}  // namespace failsim
