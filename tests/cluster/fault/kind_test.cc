// The table of faults is whole: whatever is derived from it can rely on this.

#include "cluster/fault/kind.h"

#include <set>
#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "cluster/fault/elsewhere.h"
#include "cluster/fault/order.h"

namespace failsim::fault {
namespace {

TEST(Kinds, HaveNamesOfTheirOwn) {
  std::set<std::string_view> names;
  for (const Kind& kind : kinds()) {
    EXPECT_TRUE(names.insert(kind.name).second) << kind.name;
    EXPECT_FALSE(kind.help.empty()) << kind.name;
    EXPECT_FALSE(kind.undo.empty()) << kind.name;
    EXPECT_EQ(find_kind(kind.name), &kind);
  }
}

TEST(Kinds, SayWhyAWorldCannotPerformThem) {
  for (const Kind& kind : kinds()) {
    EXPECT_EQ(kind.in_processes.is_performed, kind.in_processes.reason.empty()) << kind.name;
  }
}

TEST(Kinds, HaveParametersWhoseFallbacksAreInRange) {
  for (const Kind& kind : kinds()) {
    for (const Parameter& parameter : kind.parameters) {
      EXPECT_EQ(find_parameter(kind, parameter.name), &parameter);
      EXPECT_LE(parameter.minimum, parameter.maximum) << kind.name << " " << parameter.name;
      EXPECT_EQ(parameter.unit == Unit::kChoice, !parameter.choices.empty());
      if (!parameter.fallback) continue;
      EXPECT_TRUE(*parameter.fallback == 0 || *parameter.fallback >= parameter.minimum);
      EXPECT_LE(*parameter.fallback, parameter.maximum);
    }
  }
}

// What the page offers to people who come from elsewhere is understood here.
TEST(Elsewhere, NamesOrdersAsTheyAreTyped) {
  for (const Elsewhere& row : called_elsewhere()) {
    EXPECT_FALSE(row.here.empty() && row.remark.empty()) << row.called;
    std::istringstream lines{std::string(row.here)};
    for (std::string line; std::getline(lines, line);) {
      if (line.starts_with("failsim ")) continue;
      const Result<Order> order = parse_order(line);
      EXPECT_TRUE(order.ok()) << line << ": " << (order.ok() ? "" : order.error().message);
    }
  }
}

TEST(Elsewhere, LeavesNoKindOut) {
  std::string all;
  for (const Elsewhere& row : called_elsewhere()) all += std::string(row.here) + "\n";
  for (const Elsewhere& row : called_elsewhere()) all += std::string(row.remark) + "\n";
  for (const Kind& kind : kinds()) {
    EXPECT_NE(all.find(kind.name), std::string::npos) << kind.name;
  }
}

}  // namespace
}  // namespace failsim::fault
