#include "cluster/property/clusprop.h"

#include <cassert>
#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace failsim {
namespace {

// Hexadecimal digits to bytes; blanks are for the reader.
std::string bytes(std::string_view hex) {
  const auto digit = [](char c) { return c <= '9' ? c - '0' : c - 'A' + 10; };
  std::string out;
  int high = -1;
  for (const char c : hex) {
    if (c == ' ') continue;
    if (high < 0) {
      high = digit(c);
      continue;
    }
    out.push_back(static_cast<char>(high * 16 + digit(c)));
    high = -1;
  }
  assert(high < 0);
  return out;
}

void expect_value_refused(const std::string& value) {
  const Result<Value> result = decode_value(value);
  ASSERT_FALSE(result.ok());
  EXPECT_EQ(result.error().code, Code::kInvalidData);
}

void expect_value(const Value& value, const std::string& encoded) {
  const Result<std::string> written = encode_value(value);
  ASSERT_TRUE(written.ok()) << written.error().message;
  EXPECT_EQ(written.value(), encoded);
  const Result<Value> read = decode_value(encoded);
  ASSERT_TRUE(read.ok()) << read.error().message;
  EXPECT_EQ(read.value(), value);
}

TEST(ClusPropValue, ADwordIsLittleEndian) {
  expect_value(Value::dword(0x01020304), bytes("02000100 04000000 04030201"));
  expect_value(Value::dword(0xFFFFFFFF), bytes("02000100 04000000 FFFFFFFF"));
}

TEST(ClusPropValue, AUlargeIntegerHasItsLowHalfFirst) {
  expect_value(Value::ularge_integer(0x0102030405060708),
               bytes("06000100 08000000 08070605 04030201"));
  EXPECT_FALSE(decode_value(bytes("06000100 04000000 04030201")).ok());
}

TEST(ClusPropValue, TextIsUtf16WithItsNul) {
  expect_value(Value::sz(""), bytes("03000100 02000000 0000 0000"));
  expect_value(Value::sz("a"), bytes("03000100 04000000 6100 0000"));
  expect_value(Value::sz("\xC3\xA4\xE2\x82\xAC\xF0\x9F\x98\x80"),
               bytes("03000100 0A000000 E400 AC20 3DD8 00DE 0000 0000"));
}

TEST(ClusPropValue, TextOfNoBytesIsTheEmptyText) {
  EXPECT_EQ(decode_value(bytes("03000100 00000000")).value(), Value::sz(""));
}

TEST(ClusPropValue, MultiSzEndsWithAnExtraNul) {
  expect_value(Value::multi_sz({}), bytes("05000100 02000000 0000 0000"));
  expect_value(Value::multi_sz({"a"}), bytes("05000100 06000000 6100 0000 0000 0000"));
  expect_value(Value::multi_sz({"a", "bc"}),
               bytes("05000100 0C000000 6100 0000 6200 6300 0000 0000"));
}

TEST(ClusPropValue, NoBytesAndTwoNulsAreTheEmptyMultiSz) {
  EXPECT_EQ(decode_value(bytes("05000100 00000000")).value(), Value::multi_sz({}));
  EXPECT_EQ(decode_value(bytes("05000100 04000000 00000000")).value(), Value::multi_sz({}));
}

TEST(ClusPropValue, PaddingIsIgnoredWhenReadAndZeroWhenWritten) {
  EXPECT_EQ(decode_value(bytes("03000100 02000000 0000 7879")).value(), Value::sz(""));
}

TEST(ClusPropValue, MalformedValuesAreRefused) {
  for (const char* hex : {
           "",                                               // nothing
           "02000100",                                       // no length
           "02000100 04000000",                              // no data
           "02000100 04000000 010000",                       // data cut short
           "02000100 03000000 01000000",                     // DWORD of three bytes
           "02000100 05000000 01000000 00000000",            // DWORD of five
           "02000100 00000000",                              // DWORD of none
           "03000100 02000000 0000",                         // padding missing
           "01000100 04000000 01000000",                     // BINARY
           "07000100 04000000 01000000",                     // LONG
           "02000100 04000000 01000000 00",                  // a byte more
           "02000100 04000000 01000000 00000000",            // an endmark more
           "00000000 00000000",                              // an endmark with length
           "08000100 02000000 0000 0000",                    // EXPANDED_SZ
           "09000100 04000000 00000000",                     // SECURITY_DESCRIPTOR
           "0D000100 04000000 00000000",                     // VALUE_LIST
           "0E000100 04000000 00000000",                     // PROPERTY_LIST
           "00800100 04000000 00000000",                     // USER
           "03000400 04000000 61000000",                     // a name
           "03000100 01000000 00000000",                     // odd length
           "03000100 03000000 61000000",                     // odd length
           "03000100 02000000 61000000",                     // no NUL
           "03000100 08000000 61000000 62000000",            // goes on after the NUL
           "03000100 04000000 00000000",                     // two NULs
           "03000100 04000000 00D80000",                     // half a surrogate pair
           "03000100 06000000 00DC00D8 00000000",            // the pair the wrong way round
           "05000100 02000000 61000000",                     // MULTI_SZ without NUL
           "05000100 04000000 61000000",                     // without the extra NUL
           "05000100 05000000 61000000 00000000",            // odd length
           "05000100 08000000 00006100 00000000",            // an empty string first
           "05000100 0A000000 61000000 00006200 0000 0000",  // goes on after its end
           "05000100 06000000 00D80000 00000000",            // half a surrogate pair
           "05000100 06000000 00000000 00000000",            // three NULs
       }) {
    SCOPED_TRACE(hex);
    expect_value_refused(bytes(hex));
  }
}

TEST(ClusPropValue, WhatIsNoTextIsNotWritten) {
  for (const Value& value : {Value::sz(std::string("a\0b", 3)), Value::sz("\xFF"),
                             Value::multi_sz({"a", ""}), Value::multi_sz({std::string(1, '\0')})}) {
    const Result<std::string> result = encode_value(value);
    ASSERT_FALSE(result.ok());
    EXPECT_EQ(result.error().code, Code::kInvalidData);
    EXPECT_EQ(stored_length(value), std::nullopt);
  }
}

TEST(ClusPropValue, TheStoredLengthCountsUtf16CodeUnitsWithoutNuls) {
  EXPECT_EQ(stored_length(Value::sz("")), 0U);
  EXPECT_EQ(stored_length(Value::sz("a\xE2\x82\xAC\xF0\x9F\x98\x80")), 4U);
  EXPECT_EQ(stored_length(Value::multi_sz({})), 0U);
  EXPECT_EQ(stored_length(Value::multi_sz({"ab", "\xC3\xA4"})), 3U);
}

TEST(ClusPropValue, FormatsHaveTheirDocumentedNumbersAndNames) {
  const std::pair<std::uint16_t, std::string> documented[] = {
      {2, "DWORD"}, {3, "SZ"}, {5, "MULTI_SZ"}};
  for (const auto& [number, text] : documented) {
    EXPECT_EQ(name(static_cast<Format>(number)), text);
  }
}

}  // namespace
}  // namespace failsim
