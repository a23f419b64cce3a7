#include "cluster/base/unicode.h"

#include <gtest/gtest.h>

#include "cluster/base/random.h"

namespace failsim {
namespace {

TEST(Unicode, ANameIsTheSameWhateverTheCaseOfItsLetters) {
  EXPECT_EQ(folded("Web-1"), folded("WEB-1"));
  EXPECT_EQ(folded("BÜRO"), folded("büro"));
  EXPECT_EQ(folded("u\xCC\x88"), folded("\xC3\xBC")) << "composed or not";
  EXPECT_NE(folded("buro"), folded("büro"));
  EXPECT_EQ(folded("a\xff"), "a\xff") << "no UTF-8 stays as it is";
}

TEST(Unicode, CharactersAreCountedAndInvisibleOnesFound) {
  EXPECT_EQ(characters_in("Büro 東京"), 7u);
  EXPECT_FALSE(characters_in("a\xff").has_value());
  for (const char* text : {"a\tb", "a\xC2\xA0", "\xE2\x80\x8B", "\xE2\x80\xAE"}) {
    EXPECT_TRUE(has_invisible(text)) << text;
  }
  EXPECT_FALSE(has_invisible("SQL Server (prod)"));
  EXPECT_FALSE(has_invisible("می\xE2\x80\x8Cروم")) << "Persian words have joiners in them";
}

TEST(Unicode, ATerminalObeysNoText) {
  EXPECT_EQ(as_one_line("a\x1b[2J\nb\x7f\xC2\x9B"), "a?[2J?b??");
  EXPECT_EQ(as_lines("a\x1b[2J\nb\r\n"), "a?[2J\nb?\n");
}

TEST(Unicode, AWideCharacterTakesTwoColumns) {
  EXPECT_EQ(columns_of("web"), 3u);
  EXPECT_EQ(columns_of("Büro"), 4u);
  EXPECT_EQ(columns_of("東京"), 4u);
  EXPECT_EQ(cut_to_columns("database", 8), "database");
  EXPECT_EQ(cut_to_columns("database", 5), "data…");
  EXPECT_EQ(cut_to_columns("東京都", 4), "東…");
}

TEST(Unicode, WhatIsCutStaysTextOfAtMostThatLength) {
  Random random(3);
  for (int i = 0; i < 2'000; ++i) {
    std::string text;
    for (std::uint64_t n = random.below(30); n > 0; --n) {
      constexpr const char* kParts[] = {"a", "é", "東", "😀", " "};
      text += kParts[random.below(std::size(kParts))];
    }
    const std::size_t most = random.below(40);
    EXPECT_LE(cut_to_bytes(text, most).size(), most);
    EXPECT_TRUE(characters_in(cut_to_bytes(text, most)).has_value());
    EXPECT_TRUE(text.starts_with(cut_to_bytes(text, most)));
    EXPECT_LE(columns_of(cut_to_columns(text, most)), most);
  }
}

}  // namespace
}  // namespace failsim
