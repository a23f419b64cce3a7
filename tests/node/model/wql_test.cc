// The grammar of WQL. wmi_test.cc tests what a query selects.
#include "node/model/wql.h"

#include <gtest/gtest.h>

#include "cluster/base/time.h"
#include "node/model/condition.h"

namespace failsim::model {
namespace {

TEST(Wql, NamesItsClassAndProperties) {
  const Query query = parse_query(" SELECT Name,State\nFROM MSCluster_Node ").value();
  EXPECT_EQ(query.class_name, "MSCluster_Node");
  EXPECT_EQ(query.selected, (std::vector<std::string>{"Name", "State"}));
  EXPECT_TRUE(query.condition.parts.empty());
}

TEST(Wql, APathMayContainAnyText) {
  const std::string name = R"(a}:b="c'\ WHERE Role = x)";
  const Query query =
      parse_query("ASSOCIATORS OF {C.Name=" + quoted_constant(name) + "} WHERE ResultClass = D")
          .value();
  EXPECT_EQ(query.source.class_name, "C");
  EXPECT_EQ(query.source.keys.at(0).second, name);
  EXPECT_EQ(query.result_class, "D");
  EXPECT_EQ(query.role, "");
}

TEST(Wql, ComparesTimes) {
  const auto is_leap_day = [](const std::string& constant) {
    const Query query = parse_query("select * from C where Start = '" + constant + "'").value();
    return holds(query.condition, [](std::string_view) {
      return std::optional(Field{"Start", {Kind::kTime}, std::uint64_t{1'709'164'800} * kSecond});
    });
  };
  EXPECT_TRUE(is_leap_day("2024-02-29"));
  EXPECT_TRUE(is_leap_day("2024-02-29 00:00:00"));
  EXPECT_TRUE(is_leap_day("20240228230000.000000-060"));
  EXPECT_FALSE(is_leap_day("2024-02-29 00:00:01"));
  EXPECT_FALSE(is_leap_day("2024-01-60"));
}

TEST(Wql, SaysWhereItIsWrong) {
  EXPECT_EQ(parse_query("select * from C where Name = web").error().message,
            "The query has \"web\" where a number or a quoted string is expected.");
  const std::string start = "select * from C where ";
  for (const std::string& text :
       {std::string(), std::string("selectName from C"), start + "a = 'b", start + "a = 1 b",
        start + std::string(40, '(') + "a = 1" + std::string(40, ')'),
        start + "a = '" + std::string(kLongestQueryBytes, 'a') + "'"}) {
    EXPECT_FALSE(parse_query(text)) << text;
  }
}

}  // namespace
}  // namespace failsim::model
