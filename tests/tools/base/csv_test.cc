#include "tools/base/csv.h"

#include <gtest/gtest.h>

namespace failsim::cli {
namespace {

TEST(Csv, QuotesSeparatorsAndKeepsNumbers) {
  EXPECT_EQ(csv_record({"web", 1024, -1, nullptr, true, enumeration(5, "Running")}),
            "web,1024,-1,,true,Running");
  EXPECT_EQ(csv_record({"a,b", "say \"hi\"", "two\nlines", json::array{"x", "y"}}),
            "\"a,b\",\"say \"\"hi\"\"\",\"two\nlines\",\"x, y\"");
}

TEST(Csv, TextIsNeverAFormula) {
  EXPECT_EQ(csv_record({"=1+1", "+1", "-1", "@SUM(A1)", " =1", "＝1", "\t=1", "a-b=c"}),
            "'=1+1,'+1,'-1,'@SUM(A1),' =1,'＝1,\"'\t=1\",a-b=c");
  EXPECT_EQ(csv_record({"\r\n=1"}), "\"'\r\n=1\"");
}

TEST(Csv, KeepsTheTextInsideACell) {
  for (const std::string text : {"Todo\r\n- patch", "a\rb", "a\tb", "x; -1", " a", "a ", ""}) {
    EXPECT_EQ(csv_record({json::value(text)}), '"' + text + '"');
  }
  EXPECT_EQ(csv_record({"a\x1b[2J"}), "a?[2J");
}

TEST(Csv, AReaderRemovesOnlyTheApostropheThatWasAdded) {
  for (const char* text : {"+a", "'+a", "''=a", " @a", "'a", "'", "a'=b"}) {
    EXPECT_EQ(without_formula_guard(csv_record({text})), text);
  }
}

}  // namespace
}  // namespace failsim::cli
