// Base64, GUIDs and code pages.
#include "tools/windows/gateway/text.h"

#include <gtest/gtest.h>

namespace failsim::remote {
namespace {

TEST(RemoteBase64, IsThatOfRfc4648) {
  EXPECT_EQ(base64_of("fo"), "Zm8=");
  EXPECT_EQ(bytes_of_base64("Zm9v\r\nYg=="), "foob");
  EXPECT_EQ(bytes_of_base64(""), "");
  for (const char* text : {"Zm8", "Z===", "Zg==Zg==", "Zm-v", "Zm9v----", "Zm9!"}) {
    EXPECT_EQ(bytes_of_base64(text), std::nullopt) << text;
  }
}

TEST(RemoteGuid, HasOneForm) {
  const std::string guid = "8F3C1A7E-0000-4ABC-9DEF-0123456789AB";
  EXPECT_EQ(canonical_guid(" 8f3c1a7e-0000-4abc-9def-0123456789ab\n"), guid);
  for (const std::string& text :
       {std::string(), "{" + guid + "}", guid + "0", guid.substr(1), "G" + guid.substr(1)})
    EXPECT_EQ(canonical_guid(text), std::nullopt) << text;
  const std::string random = random_guid();
  EXPECT_EQ(canonical_guid(random), random);
}

TEST(CodePages, PutAQuestionMarkForWhatTheyLack) {
  EXPECT_EQ(in_code_page("ü東\xff.", 437), "\x81??.");
  EXPECT_EQ(from_code_page("\x81", 437), "ü");
  EXPECT_EQ(from_code_page("ü\xc3", kUtf8CodePage), "ü?");
  EXPECT_EQ(
      from_code_page("\xF4\x8F\xBF\xBF-\xF4\x90\x80\x80-\xF6\x8A\x8A\x8A-\xF8\x88\x80\x80\x80",
                     kUtf8CodePage),
      "\xF4\x8F\xBF\xBF-?-?-?");
  EXPECT_TRUE(is_code_page(1252));
  EXPECT_FALSE(is_code_page(12));
}

}  // namespace
}  // namespace failsim::remote
