#include "node/model/condition.h"

#include <algorithm>
#include <charconv>
#include <compare>

#include <google/protobuf/util/time_util.h>

#include "cluster/base/time.h"
#include "cluster/base/unicode.h"

namespace failsim::model {
namespace {

template <typename Integer>
std::optional<Integer> integer_in(std::string_view text) {
  Integer number = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && stop == end ? std::optional(number) : std::nullopt;
}

// Returns the seconds since 1970 of a CIM datetime, "20261228064500.000000+060", or of a UTC time
// such as "2026-12-28 06:45:00" or "2026-12-28".
std::optional<std::int64_t> seconds_in(std::string_view text) {
  std::int64_t offset_minutes = 0;
  if (text.size() == 25 && text[14] == '.') {
    offset_minutes =
        integer_in<std::int64_t>(text.substr(22)).value_or(0) * (text[21] == '-' ? -1 : 1);
  }
  std::string digits;
  for (const char c : text.substr(0, text.find('.'))) {
    if (c >= '0' && c <= '9') digits += c;
  }
  if (digits.size() != 8 && digits.size() != 14) return std::nullopt;
  digits.resize(14, '0');
  const auto part = [&digits](std::size_t at) { return digits.substr(at, 2); };
  const std::string rfc3339 = digits.substr(0, 4) + "-" + part(4) + "-" + part(6) + "T" + part(8) +
                              ":" + part(10) + ":" + part(12) + "Z";
  google::protobuf::Timestamp time;
  if (!google::protobuf::util::TimeUtil::FromString(rfc3339, &time)) return std::nullopt;
  return time.seconds() - offset_minutes * 60;
}

bool is_same_path(const Value& reference, std::string_view text) {
  const Result<ObjectPath> path = parse_path(text);
  if (!path || path.value().keys.empty()) return false;
  return std::ranges::all_of(path.value().keys, [&reference](const auto& key) {
    const bool is_only_key = key.first.empty() && reference.fields.size() == 1;
    const Field* field =
        is_only_key ? reference.fields.data() : find_field(reference.fields, key.first);
    return field != nullptr && folded(scalar_text(field->type, field->value)) == folded(key.second);
  });
}

// The result is unordered if the constant does not fit the type.
std::partial_ordering compare(Type type, const Value& value, const std::string& constant) {
  using Order = std::partial_ordering;
  if (type.kind == Kind::kPath)
    return is_same_path(value, constant) ? Order::equivalent : Order::unordered;
  if (type.kind == Kind::kTime) {
    const auto seconds = seconds_in(constant);
    return seconds ? value.signed_number() / kSecond <=> *seconds : Order::unordered;
  }
  const auto number = integer_in<std::int64_t>(constant);
  if (type.kind == Kind::kFlag && number) return (value.number != 0) <=> (*number != 0);
  if (is_integer(type.kind) || type.kind == Kind::kEnum) {
    if (is_signed(type.kind) && number) return value.signed_number() <=> *number;
    if (const auto large = integer_in<std::uint64_t>(constant)) return value.number <=> *large;
    if (number) return Order::greater;  // the constant is negative
    const bool is_its_name =
        type.kind == Kind::kEnum &&
        is_same_name(type.enumeration->word(static_cast<std::uint32_t>(value.number)), constant);
    return is_its_name ? Order::equivalent : Order::unordered;
  }
  return folded(scalar_text(type, value)) <=> folded(constant);
}

bool passes(Condition::Test test, Type type, const Value& value, const std::string& constant) {
  if (value.is_null) return false;
  if (type.is_list) {
    return std::ranges::any_of(value.items, [&](const Value& item) {
      return passes(test, item_of(type), item, constant);
    });
  }
  if (test == Condition::Test::kLike) return is_like(scalar_text(type, value), constant);
  const std::partial_ordering order = compare(type, value, constant);
  if (test == Condition::Test::kEqual) return std::is_eq(order);
  return test == Condition::Test::kLess ? std::is_lt(order) : std::is_gt(order);
}

std::optional<Field> read_dotted(const PropertyReader& read, std::string_view name) {
  std::optional<Field> field = read(name.substr(0, name.find('.')));
  while (field && name.find('.') != name.npos) {
    name.remove_prefix(name.find('.') + 1);
    const Field* inner = find_field(field->value.fields, name.substr(0, name.find('.')));
    field = inner == nullptr ? std::nullopt : std::optional(*inner);
  }
  return field;
}

}  // namespace

bool holds(const Condition& condition, const PropertyReader& read) {
  using enum Condition::Test;
  const auto part_holds = [&read](const Condition& part) { return holds(part, read); };
  if (condition.test == kAll) return std::ranges::all_of(condition.parts, part_holds);
  if (condition.test == kAny) return std::ranges::any_of(condition.parts, part_holds);
  if (condition.test == kNot) return !part_holds(condition.parts.front());

  const std::optional<Field> field = read_dotted(read, condition.property);
  if (condition.test == kIsNull) return !field || field->value.is_null;
  if (!field) return false;
  if (!condition.is_constant_a_property) {
    return passes(condition.test, field->type, field->value, condition.constant);
  }
  const std::optional<Field> other = read(condition.constant);
  return other && passes(condition.test, field->type, field->value, other->value.text);
}

std::vector<std::string> names_in(const Condition& condition) {
  std::vector<std::string> names;
  if (!condition.property.empty()) {
    names.push_back(condition.property.substr(0, condition.property.find('.')));
  }
  if (condition.is_constant_a_property) names.push_back(condition.constant);
  for (const Condition& part : condition.parts) {
    for (std::string& name : names_in(part)) names.push_back(std::move(name));
  }
  return names;
}

}  // namespace failsim::model
