// The values of the object model, and their types.
//
// A Value does not know its type. The declaration of a property does, and each interface formats
// the value from both: an enumeration is {value, name} in JSON, a number in WMI and a word in a
// table.
#pragma once

#include <concepts>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

namespace failsim::model {

struct Class;
struct Enum;
struct Field;

enum class Kind : std::uint8_t {
  kFlag,
  kUint16,
  kUint32,
  kUint64,
  kSint32,
  kSint64,
  kText,
  kTime,       // nanoseconds since 1970
  kInterval,   // nanoseconds
  kEnum,       // a number with a name
  kReference,  // the key of another object
  kEmbedded,   // an object without an identity, in `fields`
  kPath,       // only in WMI: the path of an instance in `text`, and its keys in `fields`
};

// Returns the name of the kind. A kind that CIM has too has its CIM name, such as "uint32".
std::string_view kind_name(Kind kind);

struct Type {
  Kind kind;
  const Enum* enumeration = nullptr;  // It is set for kEnum.
  const Class* target = nullptr;      // It is set for kReference and kEmbedded.
  bool is_list = false;
  bool is_nullable = false;
};

struct Enum {
  std::string_view name;  // also the name of the .NET type in PowerShell
  Kind width;             // the type of the number in WMI
  std::span<const std::uint32_t> values;
  // Returns the name of any number, including an undeclared one.
  std::string (*word)(std::uint32_t value);
  bool is_bits = false;  // `values` are single bits that can be combined
};

inline constexpr Type kFlag{Kind::kFlag};
inline constexpr Type kUint16{Kind::kUint16};
inline constexpr Type kUint32{Kind::kUint32};
inline constexpr Type kUint64{Kind::kUint64};
inline constexpr Type kSint32{Kind::kSint32};
inline constexpr Type kSint64{Kind::kSint64};
inline constexpr Type kText{Kind::kText};
inline constexpr Type kTime{Kind::kTime};
inline constexpr Type kInterval{Kind::kInterval};

constexpr Type one_of(const Enum& enumeration) {
  return {Kind::kEnum, &enumeration};
}
constexpr Type reference_to(const Class& target) {
  return {Kind::kReference, nullptr, &target};
}
constexpr Type embedded(const Class& target) {
  return {Kind::kEmbedded, nullptr, &target};
}
constexpr Type many(Type type) {
  type.is_list = true;
  return type;
}
constexpr Type or_null(Type type) {
  type.is_nullable = true;
  return type;
}
// Returns the type of one item of a list.
constexpr Type item_of(Type type) {
  type.is_list = false;
  return type;
}

constexpr bool is_signed(Kind kind) {
  return kind == Kind::kSint32 || kind == Kind::kSint64 || kind == Kind::kTime ||
         kind == Kind::kInterval;
}
constexpr bool is_integer(Kind kind) {
  return kind >= Kind::kUint16 && kind <= Kind::kSint64;
}

// The constructors are implicit, so that a getter can return what it reads.
struct Value {
  Value() = default;
  template <typename Number>
  requires std::integral<Number> || std::is_enum_v<Number> Value(Number value)
      : is_null(false), number(static_cast<std::uint64_t>(value)) {}
  Value(std::string value);
  Value(std::string_view value);
  Value(const char* value);
  Value(std::vector<Value> list);
  Value(const std::vector<std::string>& list);
  Value(std::vector<Field> object);

  std::int64_t signed_number() const { return static_cast<std::int64_t>(number); }

  bool is_null = true;
  std::uint64_t number = 0;  // a signed number is stored in two's complement
  std::string text;
  std::vector<Value> items;
  std::vector<Field> fields;
};

// A value with its name and type.
struct Field {
  std::string_view name;
  Type type;
  Value value;
};
using Fields = std::vector<Field>;

// Ignores letter case. Returns null if there is no such field.
const Field* find_field(const Fields& fields, std::string_view name);

// Compares names, in which only ASCII letters have a case.
bool is_same_name(std::string_view one, std::string_view other);

// Formats a number, flag, text, reference or interval. An enumeration becomes its number.
std::string scalar_text(Type type, const Value& value);

}  // namespace failsim::model
