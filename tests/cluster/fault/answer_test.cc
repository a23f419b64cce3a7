#include "cluster/fault/answer.h"

#include <gtest/gtest.h>

namespace failsim::fault {
namespace {

TEST(ScriptedAnswer, IsAFailpointThatSparesFirstAndHitsThen) {
  const std::string line = "answer listVms error=21502 delay=2s skip=2 count=1";
  const Order order = parse_order(line).value();
  EXPECT_EQ(to_text(order), line);
  const Order armed = failpoint_of(order, 5);
  EXPECT_EQ(to_text(armed.terms), "2*off->1*return(21502)");
  EXPECT_EQ(parse_terms(to_text(armed.terms)).value(), armed.terms);
  EXPECT_EQ(armed.lease, 2 * kSecond);
  EXPECT_EQ(find_point(armed.on.from.names.front()), point_of_operation(5));
}

TEST(ScriptedAnswer, FailsARealMigrationOnlyWith21502) {
  const Order failure = parse_order("answer migrate error=21502 skip=2").value();
  EXPECT_EQ(failpoint_of(failure, 5).on.from.names.front(), "prepared");
  for (const char* line : {"answer migrate error=5", "answer createVm error=21502"}) {
    EXPECT_EQ(point_of(failpoint_of(parse_order(line).value(), 5)), point_of_operation(5)) << line;
  }
}

TEST(ScriptedAnswer, RefusesWithItsCodeUnlessItOnlyDelays) {
  const auto error_of = [](const char* line) {
    return scripted_error(failpoint_of(parse_order(line).value(), 0).terms.back(), "createVm", 7);
  };
  const std::optional<Error> denied = error_of("answer createVm error=5");
  ASSERT_TRUE(denied);
  EXPECT_EQ(denied->code, Code::kAccessDenied);
  EXPECT_EQ(denied->next, "Heal it with: failsim fault heal 7");
  EXPECT_FALSE(error_of("answer createVm delay=1s"));
}

TEST(ScriptedAnswer, HasToChangeOneOperation) {
  for (const char* line :
       {"answer error=5", "answer migrate", "answer migrate skip=1", "answer migrate,getVm error=5",
        "answer node-1->node-2 error=5", "answer migrate error=4294967296",
        "failpoint operation.3 terms=kill", "failpoint owner.flip terms=return(21502)"}) {
    EXPECT_FALSE(parse_order(line).ok()) << line;
  }
}

}  // namespace
}  // namespace failsim::fault
