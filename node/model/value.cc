#include "node/model/value.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/migration/job.h"

namespace failsim::model {

Value::Value(std::string value) : is_null(false), text(std::move(value)) {}

Value::Value(std::string_view value) : is_null(false), text(value) {}

Value::Value(const char* value) : is_null(false), text(value) {}

Value::Value(std::vector<Value> list) : is_null(false), items(std::move(list)) {}

Value::Value(const std::vector<std::string>& list)
    : is_null(false), items(list.begin(), list.end()) {}

Value::Value(std::vector<Field> object) : is_null(false), fields(std::move(object)) {}

std::string_view kind_name(Kind kind) {
  constexpr std::string_view kNames[] = {
      "boolean",  "uint16",   "uint32",      "uint64",    "sint32", "sint64", "string",
      "datetime", "interval", "enumeration", "reference", "object", "path"};
  static_assert(std::size(kNames) == static_cast<std::size_t>(Kind::kPath) + 1);
  return kNames[static_cast<std::size_t>(kind)];
}

const Field* find_field(const Fields& fields, std::string_view name) {
  for (const Field& field : fields) {
    if (is_same_name(field.name, name)) return &field;
  }
  return nullptr;
}

bool is_same_name(std::string_view one, std::string_view other) {
  return std::equal(one.begin(), one.end(), other.begin(), other.end(),
                    [](char a, char b) { return ascii_lower(a) == ascii_lower(b); });
}

std::string scalar_text(Type type, const Value& value) {
  if (type.kind == Kind::kFlag) return value.number != 0 ? "true" : "false";
  if (type.kind == Kind::kInterval) return format_interval(value.signed_number());
  if (is_signed(type.kind)) return std::to_string(value.signed_number());
  if (is_integer(type.kind) || type.kind == Kind::kEnum) return std::to_string(value.number);
  return value.text;
}

}  // namespace failsim::model
