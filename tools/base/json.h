// Reads the fields of JSON objects. A read of a missing key throws a Failure, unless the call marks
// the key as optional: text_in(vm, "owner"_opt). A field that is null or of another type reads as
// empty. So does every key of an empty object, which stands for an object that is null or absent.
#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

namespace failsim {

// A key is optional if its writer sometimes omits it, or if the writer in some release does.
struct JsonKey {
  // The conversion is implicit, so that a plain string is a required key.
  JsonKey(const std::convertible_to<std::string_view> auto& text, bool may_be_missing = false)
      : name(text), is_optional(may_be_missing) {}
  std::string_view name;
  bool is_optional;
};
inline JsonKey optional_key(std::string_view name) {
  return {name, true};
}
inline JsonKey operator""_opt(const char* text, std::size_t /*size*/) {
  return {text, true};
}

}  // namespace failsim

namespace failsim::cli {

namespace json = boost::json;

// Returns null if an optional key is missing.
const json::value& field_in(const json::object& object, JsonKey key);
std::string text_in(const json::object& object, JsonKey key);
// A number may also stand as decimal text.
std::uint64_t number_in(const json::object& object, JsonKey key);
bool flag_in(const json::object& object, JsonKey key);
bool is_null_in(const json::object& object, JsonKey key);
// The object or array under the key; an empty one if there is none.
const json::object& object_in(const json::object& object, JsonKey key);
const json::array& array_in(const json::object& object, JsonKey key);
// The `value` and the `name` of an enumeration shown as {value, name}.
std::uint64_t enum_value_in(const json::object& object, JsonKey key);
std::string enum_name_in(const json::object& object, JsonKey key);
json::object enumeration(std::uint64_t value, std::string_view name);

// Nothing if the text is not JSON.
std::optional<json::value> parse_json(std::string_view text);
// The same for a text that has to be an object.
std::optional<json::object> parse_object(std::string_view text);

// A value as a table shows it: text as it is, null as "-", {value, name} as the name.
std::string plain(const json::value& value);
std::string plain_in(const json::object& object, JsonKey key);

}  // namespace failsim::cli
