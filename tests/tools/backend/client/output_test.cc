#include "tools/backend/client/output.h"

#include <gtest/gtest.h>

#include "tools/backend/client/http.h"
#include "tools/base/errors.h"
#include "tools/base/readable.h"

namespace failsim::cli {
namespace {

TEST(Output, EnumerationsAreShownByName) {
  EXPECT_EQ(plain(enumeration(5, "Running")), "Running");
  EXPECT_EQ(plain(nullptr), "-");
  EXPECT_EQ(plain(json::object{{"counter", 3}, {"boot_id", 1}}), "counter 3, boot_id 1");
}

TEST(Json, NullOrOtherFieldsReadAsEmpty) {
  const json::object object = {{"a", 7}, {"b", "x"}, {"c", nullptr}, {"d", "18446744073709551615"}};
  EXPECT_EQ(number_in(object, "a"), 7u);
  EXPECT_EQ(number_in(object, "d"), ~std::uint64_t{0});
  EXPECT_EQ(text_in(object, "a"), "");
  EXPECT_EQ(text_in(object, "b"), "x");
  EXPECT_TRUE(is_null_in(object, "c"));
  EXPECT_TRUE(object_in(object, "b").empty());
  EXPECT_FALSE(parse_object("[1]").has_value());
  EXPECT_FALSE(parse_object("{\"a\":").has_value());
}

TEST(Json, AMissingKeyFailsUnlessItIsOptionalOrItsObjectIsAbsent) {
  const json::object object = {{"null", nullptr}, {"state", {{"name", "Up"}}}};
  const auto expect_strict = [&object](auto read, const auto& empty) {
    EXPECT_EQ(read(object, "gone"_opt), empty);
    EXPECT_EQ(read(object, "null"), empty);
    EXPECT_EQ(read(object_in(object, "null"), "gone"), empty);
    Error error;
    try {
      read(object, "gone");
    } catch (const Failure& failure) {
      error = failure.error;
    }
    EXPECT_EQ(error.code, Code::kInvalidData);
    EXPECT_EQ(error.message, "An answer or a file lacks the JSON key \"gone\".");
    EXPECT_TRUE(error.next.starts_with("The programs may be of different versions."));
  };
  for (const auto read : {text_in, enum_name_in}) expect_strict(read, "");
  for (const auto read : {number_in, enum_value_in}) expect_strict(read, 0U);
  for (const auto read : {plain_in, readable_in}) expect_strict(read, "-");
  expect_strict(flag_in, false);
  expect_strict(is_null_in, true);
  expect_strict(object_in, json::object());
  expect_strict(array_in, json::array());
  EXPECT_THROW(enum_value_in(object, "state"), Failure);
}

TEST(Http, NamesAreEncodedForAPath) {
  EXPECT_EQ(percent_encoded("web-1.a_b~"), "web-1.a_b~");
  EXPECT_EQ(percent_encoded("vm/a b?"), "vm%2Fa%20b%3F");
}

}  // namespace
}  // namespace failsim::cli
