// CLUSPROP: the byte form of property values.
//
//   value = (0x00010000 | format):u32  length:u32  data[length]  padding
//
// Integers are little-endian, text is UTF-16LE, `length` counts the NULs but not the padding of
// 0..3 bytes to the next multiple of 4. Sources: CLUSPROP_SYNTAX (clusapi.h), "Property Lists"
// (Failover Cluster API), [MS-CMRP] 2.2.3.10.
//
// Reading accepts what senders may do (padding that is not zero, a string of length 0 for the empty
// string) and refuses all else; what it accepted, written again, is the one canonical form. Every
// refusal is kInvalidData (13). Bytes are carried in std::string.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "cluster/base/error.h"

namespace failsim {

// CLUSTER_PROPERTY_FORMAT, as far as a property has it: the low word of the syntax.
enum class Format : std::uint16_t { kDword = 2, kSz = 3, kMultiSz = 5, kUlargeInteger = 6 };

// "DWORD", "SZ", "MULTI_SZ", "ULARGE_INTEGER".
std::string_view name(Format format);
constexpr bool is_number(Format format) {
  return format == Format::kDword || format == Format::kUlargeInteger;
}

// Text is UTF-8 without NUL; a MULTI_SZ has no empty one.
struct Value {
  std::variant<std::uint32_t, std::string, std::vector<std::string>, std::uint64_t> content;

  bool operator==(const Value&) const = default;

  static Value dword(std::uint32_t number) { return {number}; }
  static Value ularge_integer(std::uint64_t number) { return {number}; }
  static Value sz(std::string text) { return {std::move(text)}; }
  static Value multi_sz(std::vector<std::string> texts) { return {std::move(texts)}; }

  Format format() const;
  // The content, which must be of that kind.
  std::uint64_t number() const {
    const auto* large = std::get_if<std::uint64_t>(&content);
    return large != nullptr ? *large : std::get<std::uint32_t>(content);
  }
  const std::string& text() const { return std::get<std::string>(content); }
  const std::vector<std::string>& texts() const {
    return std::get<std::vector<std::string>>(content);
  }
};

// With its padding, for example 12 bytes of a DWORD. kInvalidData when a text is not one.
Result<std::string> encode_value(const Value& value);

// Returns how many UTF-16 code units the texts of an SZ or MULTI_SZ have without their NULs, or
// nothing if encode_value() would refuse them.
std::optional<std::size_t> stored_length(const Value& value);

// Exactly one value: nothing may be missing and nothing may follow.
Result<Value> decode_value(std::string_view bytes);

}  // namespace failsim
