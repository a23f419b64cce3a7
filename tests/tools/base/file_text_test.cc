#include "tools/base/file_text.h"

#include <gtest/gtest.h>

namespace failsim::scenario {
namespace {

using namespace std::string_view_literals;

std::string text_or_problem(std::string_view bytes, const Encoding& encoding = "UTF-8") {
  const DecodedText decoded = decode_text(bytes, encoding);
  return decoded.problem ? to_line("f", *decoded.problem) : decoded.text;
}

TEST(FileText, TheByteOrderMarkPrecedesTheOption) {
  for (const std::string_view bytes :
       {"\xEF\xBB\xBF\xC3\xBC"sv, "\xFF\xFE\xFC\0"sv, "\xFE\xFF\0\xFC"sv,
        "\xFF\xFE\0\0\xFC\0\0\0"sv, "\0\0\xFE\xFF\0\0\0\xFC"sv})
    EXPECT_EQ(text_or_problem(bytes, "windows-1251"), "ü\n");
}

TEST(FileText, ConvertsAllOfTheFile) {
  // The converter holds a Hebrew letter back, because a vowel sign may follow.
  EXPECT_EQ(text_or_problem("\xE0\xE1", "windows-1255"), "אב\n");
  EXPECT_EQ(text_or_problem("a\0"sv, "utf-16le"), "a\n");
  const std::string large(200'000, 'a');
  EXPECT_EQ(text_or_problem(large + "\r\r\n\x80", "Windows-1252"), large + "\n\n€\n");
  EXPECT_EQ(text_or_problem(""), "");
}

TEST(FileText, RefusesInvalidTextWithItsLineAndTheRemedy) {
  for (const std::string bad : {"\xFC\n", "\xC3", "\xED\xA0\x80", "\xF4\x90\x80\x80"}) {
    EXPECT_TRUE(text_or_problem("ü\r\nb\rc\n" + bad)
                    .starts_with("f:4:1: This line is not valid UTF-8. Save the file as UTF-8, or "
                                 "add --encoding windows-1252,"));
  }
  EXPECT_EQ(text_or_problem("\xFC", std::nullopt),
            "f:1:1: This line is not valid UTF-8. Save the file as UTF-8.");
  EXPECT_EQ(text_or_problem("\xEF\xBB\xBF\n\xFC", "windows-1252"),
            "f:2:1: This line is not valid UTF-8, which the byte order mark names. Save the file "
            "as UTF-8.");
  EXPECT_TRUE(text_or_problem("\x81", "windows-1252")
                  .starts_with("f:1:1: This line is not valid windows-1252."));
  for (const std::string_view bytes : {"a\0\xFC\0"sv, "\0a\0\xFC"sv})
    EXPECT_NE(text_or_problem(bytes).find("UTF-16 without a byte order mark"), std::string::npos);
}

TEST(FileText, KnowsOnlyNamesOfEncodings) {
  for (const char* name : {"UTF-8", "cp850", "Shift_JIS"}) EXPECT_TRUE(is_encoding(name)) << name;
  for (const char* name : {"", "ansi", "UTF-8//IGNORE"}) EXPECT_FALSE(is_encoding(name)) << name;
}

}  // namespace
}  // namespace failsim::scenario
