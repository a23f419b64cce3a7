// Base64 and code pages.
#include "tools/windows/gateway/text.h"

#include <gtest/gtest.h>

namespace failsim::remote {
namespace {

TEST(RemoteBase64, IsThatOfRfc4648) {
  EXPECT_EQ(base64_of("fo"), "Zm8=");
  EXPECT_EQ(bytes_of_base64("Zm9v\r\nYg=="), "foob");
  EXPECT_EQ(bytes_of_base64(""), "");
  for (const char* text : {"Zm8", "Z===", "Zg==Zg==", "Zm-v"}) {
    EXPECT_EQ(bytes_of_base64(text), std::nullopt) << text;
  }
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
