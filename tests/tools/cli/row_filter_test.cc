#include "tools/cli/row_filter.h"

#include <gtest/gtest.h>

#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

bool row_meets(const std::string& condition) {
  const json::object row = {{"name", "CORP-PRD-APP-017"},
                            {"state", enumeration(10, "Running")},
                            {"memory_bytes", std::uint64_t{8} << 30},
                            {"guest", json::object{{"executing", true}}},
                            {"owners", json::array{"HV01", "HV02"}},
                            {"job_id", nullptr}};
  return RowCondition(condition).matches(row);
}

TEST(RowFilter, EvaluatesWqlOnJson) {
  for (const char* condition :
       {"", "Name LIKE '%app-01_'", "state = 'running'", "state = 10", "state > 9",
        "memory_bytes >= '8GB'", "guest.executing = TRUE", "owners = 'hv02'", "job_id IS NULL",
        "state <> 'Saved' AND NOT (memory_bytes < 1024 OR name = 'x')"}) {
    EXPECT_TRUE(row_meets(condition)) << condition;
  }
  for (const char* condition : {"state <> 'Running'", "memory_bytes > '8GB'", "owners = 'HV03'",
                                "guest.executing = FALSE", "job_id IS NOT NULL"}) {
    EXPECT_FALSE(row_meets(condition)) << condition;
  }
}

TEST(RowFilter, RefusesWhatCouldNeverMatch) {
  EXPECT_THROW(row_meets("state ="), Failure);
  EXPECT_THROW(row_meets("memory_bytes > 'much'"), Failure);
  EXPECT_THROW(RowCondition("nmae = 'x'").check_fields({"name"}), Failure);
}

TEST(RowFilter, APatternMatchesTheWholeNameInAnyCase) {
  EXPECT_TRUE(matches_pattern("CORP-PRD-APP-017", "corp-*-01?"));
  EXPECT_TRUE(matches_pattern("vm/web", "web"));
  EXPECT_TRUE(matches_pattern("SQL [prod]", "sql [prod]"));
  EXPECT_TRUE(matches_pattern("C:\\Volume1\\a.vhdx", "*\\a.vhdx"));
  EXPECT_FALSE(matches_pattern("web2", "web"));
}

}  // namespace
}  // namespace failsim::cli
