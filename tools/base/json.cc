#include "tools/base/json.h"

#include <charconv>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "tools/base/errors.h"
#include "tools/base/readable.h"

namespace failsim::cli {

const json::value& field_in(const json::object& object, JsonKey key) {
  static const json::value kNull;
  if (const json::value* value = object.if_contains(key.name)) return *value;
  if (key.is_optional || object.empty()) return kNull;
  fail(Code::kInvalidData,
       "An answer or a file lacks the JSON key \"" + std::string(key.name) + "\".",
       "The programs may be of different versions. Compare them with: failsim version");
}

std::string text_in(const json::object& object, JsonKey key) {
  const json::string* text = field_in(object, key).if_string();
  return text == nullptr ? "" : std::string(*text);
}

std::uint64_t number_in(const json::object& object, JsonKey key) {
  const json::value& value = field_in(object, key);
  if (value.is_uint64()) return value.get_uint64();
  if (value.is_int64()) return static_cast<std::uint64_t>(value.get_int64());
  if (value.is_double()) return static_cast<std::uint64_t>(value.get_double());
  std::uint64_t number = 0;
  if (const json::string* text = value.if_string()) {
    std::from_chars(text->data(), text->data() + text->size(), number);
  }
  return number;
}

bool flag_in(const json::object& object, JsonKey key) {
  return field_in(object, key) == true;
}

bool is_null_in(const json::object& object, JsonKey key) {
  return field_in(object, key).is_null();
}

const json::object& object_in(const json::object& object, JsonKey key) {
  static const json::object kEmpty;
  const json::value& value = field_in(object, key);
  return value.is_object() ? value.get_object() : kEmpty;
}

const json::array& array_in(const json::object& object, JsonKey key) {
  static const json::array kEmpty;
  const json::value& value = field_in(object, key);
  return value.is_array() ? value.get_array() : kEmpty;
}

std::uint64_t enum_value_in(const json::object& object, JsonKey key) {
  return number_in(object_in(object, key), "value");
}

std::string enum_name_in(const json::object& object, JsonKey key) {
  return text_in(object_in(object, key), "name");
}

json::object enumeration(std::uint64_t value, std::string_view name) {
  return {{"value", value}, {"name", json::string_view(name.data(), name.size())}};
}

std::optional<json::value> parse_json(std::string_view text) {
  boost::system::error_code error;
  json::value value = json::parse(json::string_view(text.data(), text.size()), error);
  if (error) return std::nullopt;
  return value;
}

std::optional<json::object> parse_object(std::string_view text) {
  std::optional<json::value> value = parse_json(text);
  if (!value || !value->is_object()) return std::nullopt;
  return std::move(value->get_object());
}

namespace {

std::string joined(const json::array& values) {
  std::string text;
  for (const json::value& value : values) text += (text.empty() ? "" : ", ") + plain(value);
  return text.empty() ? "-" : text;
}

// "status Completed, vms 3"
std::string joined(const json::object& object) {
  std::string text;
  for (const auto& field : object) {
    text += (text.empty() ? "" : ", ") + std::string(field.key()) + " " + plain(field.value());
  }
  return text.empty() ? "-" : text;
}

}  // namespace

std::string plain(const json::value& value) {
  if (value.is_null()) return "-";
  if (value.is_string()) return std::string(value.get_string().data(), value.get_string().size());
  if (is_enumeration(value)) return text_in(value.get_object(), "name");
  if (value.is_object()) return joined(value.get_object());
  return value.is_array() ? joined(value.get_array()) : json::serialize(value);
}

std::string plain_in(const json::object& object, JsonKey key) {
  return plain(field_in(object, key));
}

}  // namespace failsim::cli
