#include "tools/base/csv.h"

#include <random>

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
            "'=1+1,'+1,'-1,'@SUM(A1), '=1,'＝1,?=1,a-b=c");
  EXPECT_EQ(csv_record({"x;=1"}), "\"x;'=1\"");
}

// A spreadsheet whose separator is the semicolon does not see the quotes around a field.
TEST(Csv, NoCellOfRandomTextBeginsAFormulaInAnyLocale) {
  constexpr std::string_view kLetters = "=+-@;,\" \t\r\na";
  std::mt19937 random(1);
  for (int round = 0; round < 2000; ++round) {
    std::string text;
    while (text.size() < 6) text += kLetters[random() % kLetters.size()];
    std::string record = "\n" + csv_record({json::value(text)});
    std::erase_if(record, [](char c) { return c == '"' || c == ' '; });
    for (std::size_t i = 1; i < record.size(); ++i) {
      const bool begins_cell = std::string_view(";\n\r\t").find(record[i - 1]) != std::string::npos;
      const bool is_sign = kLetters.substr(0, 4).find(record[i]) != std::string::npos;
      ASSERT_FALSE(begins_cell && is_sign) << text;
    }
  }
}

}  // namespace
}  // namespace failsim::cli
