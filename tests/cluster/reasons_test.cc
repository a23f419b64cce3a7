#include "cluster/event/reasons.h"

#include <set>

#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "cluster/base/units.h"
#include "cluster/event/older_reasons.h"

namespace failsim {
namespace {

TEST(Reasons, EachCodeHasANameOfItsOwn) {
  std::set<std::string_view> names;
  for (const ReasonRow& row : reason_rows()) EXPECT_TRUE(names.insert(row.name).second) << row.name;
}

TEST(Reasons, TheAdapterFindsTheCodeOfEveryTextThatHasWordsOfItsOwn) {
  for (const ReasonRow& row : reason_rows()) {
    if (row.stored == "{detail}") continue;
    Why reason = why_at(row.code, "HV-02", "some detail");
    reason.set_time_ns(750 * kMillisecond);
    reason.set_bytes(64 * kMebibyte);
    const std::string text = stored_text(reason);
    EXPECT_EQ(row_of(reason_in_older_text(text).code()).name, row.name) << text;
  }
}

TEST(Reasons, TheAdapterKeepsAnyText) {
  Random random(1);
  const auto piece = [&random] {
    const std::string text(reason_rows()[random.below(reason_rows().size())].stored);
    return random.below(2) == 0 ? text : text.substr(random.below(text.size()));
  };
  for (int round = 0; round < 5000; ++round) {
    std::string text = piece();
    if (random.below(2) == 0) text += piece();
    if (random.below(4) == 0) text += kRestartedInPlace;
    ASSERT_EQ(stored_text(reason_in_older_text(text)), text);
  }
}

TEST(Reasons, ARecordedCodeOutranksTheWordsOfAUser) {
  pb::EventRecord event;
  *event.mutable_context()->mutable_reason() = why(Why::GUEST_FAILED, "VM 'lost quorum' failed.");
  EXPECT_EQ(reason_code(event), Why::GUEST_FAILED);
}

}  // namespace
}  // namespace failsim
