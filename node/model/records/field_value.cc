#include "node/model/records/field_value.h"

#include <algorithm>
#include <utility>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"

namespace failsim::records {
namespace {

using model::Kind;

Error wrong_value(const Field& field, const json::value& value, const std::string& wanted) {
  return {Code::kInvalidParameter,
          std::string(field.name) + " cannot be " + shortened(json::serialize(value)) + ".",
          "Give " + wanted + "."};
}

Result<json::value> checked_text(const Field& field, const json::value& value) {
  if (!value.is_string()) return wrong_value(field, value, "text");
  if (!characters_in(value.get_string()))
    return Error{Code::kInvalidParameter, std::string(field.name) + " is not valid UTF-8.", ""};
  if (field.choices.empty()) return value;
  std::string words;
  for (const std::string& word : split_at('|', field.choices)) {
    if (folded(word) == folded(value.get_string())) return json::value(word);
    words.append(words.empty() ? "" : ", ").append(word);
  }
  return wrong_value(field, value, "one of: " + words);
}

template <typename Number>
Result<json::value> checked_number(const Field& field, const json::value& value) {
  const std::int64_t least = std::numeric_limits<Number>::min();
  const auto most = std::min<std::uint64_t>(std::numeric_limits<Number>::max(), field.maximum);
  if (value.is_int64() && value.get_int64() >= least &&
      std::cmp_less_equal(value.get_int64(), most))
    return value;
  if (value.is_uint64() && value.get_uint64() <= most) return value;
  return wrong_value(
      field, value, "a whole number from " + std::to_string(least) + " to " + std::to_string(most));
}

Result<json::value> checked_item(const Field& field, const json::value& value) {
  switch (field.type.kind) {
    case Kind::kFlag:
      if (value.is_bool()) return value;
      return wrong_value(field, value, "true or false");
    case Kind::kUint16:
      return checked_number<std::uint16_t>(field, value);
    case Kind::kUint32:
      return checked_number<std::uint32_t>(field, value);
    case Kind::kUint64:
      return checked_number<std::uint64_t>(field, value);
    case Kind::kSint32:
      return checked_number<std::int32_t>(field, value);
    case Kind::kSint64:
      return checked_number<std::int64_t>(field, value);
    default:
      return checked_text(field, value);
  }
}

Result<json::value> converted_item(const Field& field, const json::value& value) {
  if (value.is_structured() || value.is_null()) return checked_item(field, value);
  const std::string text = plain_text(value);
  if (field.type.kind == Kind::kText) return checked_item(field, json::value(text));
  boost::system::error_code error;
  const json::value parsed = json::parse(folded(text), error);
  return checked_item(field, error ? value : parsed);
}

Result<json::value> each_item(const Field& field, const json::value& value,
                              Result<json::value> (*take)(const Field&, const json::value&)) {
  if (!field.type.is_list) return take(field, value);
  json::array items = value.is_array() ? value.get_array() : json::array(1, value);
  for (json::value& item : items) {
    Result<json::value> taken = take(field, item);
    if (!taken) return taken;
    item = taken.take();
  }
  return json::value(std::move(items));
}

}  // namespace

const Field* find_field(const RecordClass& type, std::string_view name) {
  for (const Field& field : type.fields) {
    if (std::ranges::equal(field.name, name, {}, ascii_lower, ascii_lower)) return &field;
  }
  return nullptr;
}

const BuiltIn* find_built_in(const RecordClass& type, std::string_view key) {
  const std::string wanted = folded(key);
  for (const BuiltIn& one : type.built_in) {
    if (folded(one.key) == wanted) return &one;
  }
  return nullptr;
}

json::value initial_value(const Field& field) {
  if (!field.initial.empty()) return json::parse(field.initial);
  if (field.type.is_nullable) return nullptr;
  if (field.type.is_list) return json::array();
  if (field.type.kind == Kind::kFlag) return false;
  return field.type.kind == Kind::kText ? json::value("") : json::value(0);
}

Result<json::value> checked_value(const Field& field, const json::value& value) {
  return each_item(field, value, checked_item);
}

Result<json::value> converted_value(const Field& field, const json::value& value) {
  return each_item(field, value, converted_item);
}

std::string plain_text(const json::value& value) {
  if (value.is_null()) return "";
  if (value.is_string()) return std::string(value.get_string());
  if (value.is_bool()) return value.get_bool() ? "True" : "False";
  if (!value.is_array()) return json::serialize(value);
  std::string text;
  for (const json::value& item : value.get_array())
    text.append(text.empty() ? "" : " ").append(plain_text(item));
  return text;
}

std::vector<std::string> split_at(char separator, std::string_view text) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(separator), text.size());
    if (end != 0) parts.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

}  // namespace failsim::records
