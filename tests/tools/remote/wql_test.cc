// What a query selects.
#include "tools/remote/wmi/wql.h"

#include <gtest/gtest.h>

namespace failsim::remote {
namespace {

bool selects(const std::string& condition) {
  const Properties properties = {
      text_property("Name", "Büro's 10%"),
      number_property("State", 9),
      flag_property("IsCore", false),
      {"OwnerNode"},
      {"PrivateProperties", Property::Kind::kEmbedded, "", {number_property("MigrationState", 2)}}};
  return holds(parse_query("select * from C where " + condition).value().condition, properties);
}

TEST(Wql, NamesItsClassAndProperties) {
  const Query query = parse_query(" SELECT Name,State\nFROM MSCluster_Node ").value();
  EXPECT_EQ(query.class_name, "MSCluster_Node");
  EXPECT_EQ(query.selected, (std::vector<std::string>{"Name", "State"}));
  EXPECT_TRUE(holds(query.condition, {}));
}

TEST(Wql, SelectsByItsCondition) {
  for (const char* condition :
       {R"(name = 'BÜRO\'S 10%')", R"(Name = "Büro's 10%")", "State < 10", "State >= '9'",
        "State<>-1", "IsCore = FALSE", "IsCore = 0", "OwnerNode IS NULL", "Name IS NOT NULL",
        "Nothing = NULL", "PrivateProperties.MigrationState = 2", "Name LIKE 'b_ro%[%]'",
        "Name LIKE '%[0-5]0_'", "Name NOT LIKE '[^a-c]%'", "State = 9 OR State = 1 AND State = 2",
        "NOT (State = 1 OR Name = 'x')"}) {
    EXPECT_TRUE(selects(condition)) << condition;
  }
  for (const char* condition : {"State > 9", "Name = 'Büro'", "Name LIKE 'b%x'", "OwnerNode = ''",
                                "(State = 9 OR State = 1) AND State = 2"}) {
    EXPECT_FALSE(selects(condition)) << condition;
  }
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
}  // namespace failsim::remote
