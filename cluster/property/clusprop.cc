#include "cluster/property/clusprop.h"

#include <algorithm>
#include <cassert>
#include <limits>
#include <span>
#include <utility>

#include "cluster/base/little_endian.h"
#include "cluster/property/utf16.h"

namespace failsim {
namespace {

// A value of a list, as the syntax says it.
constexpr std::uint32_t syntax_of(Format format) {
  return 0x00010000 | static_cast<std::uint32_t>(format);
}

constexpr std::size_t padding_of(std::size_t size) {
  return (4 - size % 4) % 4;
}

Error malformed(std::string_view why) {
  return {Code::kInvalidData, "The CLUSPROP data is malformed: " + std::string(why) + ".",
          "Send the bytes exactly as the sender made them."};
}

// Each of them ends with a NUL.
Result<std::vector<std::string>> texts_of(std::string_view data) {
  if (data.size() % 2 != 0) return malformed("a text has an odd number of bytes");
  std::vector<std::string> texts;
  std::size_t begin = 0;
  for (std::size_t at = 0; at < data.size(); at += 2) {
    if (data[at] != '\0' || data[at + 1] != '\0') continue;
    Result<std::string> text = utf8_of_utf16le(data.substr(begin, at - begin));
    if (!text) return text.error();
    texts.push_back(text.take());
    begin = at + 2;
  }
  if (begin != data.size()) return malformed("a text does not end with a NUL");
  return texts;
}

Result<Value> multi_sz_of(std::vector<std::string> texts) {
  // An extra NUL ends the list; the empty one may have it once, twice or not at all.
  if (texts == std::vector<std::string>(2)) texts.pop_back();
  if (texts.empty()) return Value::multi_sz({});
  if (!texts.back().empty()) return malformed("a MULTI_SZ does not end with an extra NUL");
  texts.pop_back();
  if (std::find(texts.begin(), texts.end(), "") != texts.end()) {
    return malformed("a MULTI_SZ continues after its end");
  }
  return Value::multi_sz(std::move(texts));
}

std::span<const std::string> texts_in(const Value& value) {
  if (value.format() == Format::kMultiSz) return value.texts();
  return {&value.text(), 1};
}

// A NUL would end the text early, and an empty text would end a list early.
bool ends_early(const std::string& text, Format format) {
  return text.find('\0') != std::string::npos || (format == Format::kMultiSz && text.empty());
}

}  // namespace

std::string_view name(Format format) {
  switch (format) {
    case Format::kDword:
      return "DWORD";
    case Format::kSz:
      return "SZ";
    case Format::kMultiSz:
      return "MULTI_SZ";
    case Format::kUlargeInteger:
      return "ULARGE_INTEGER";
  }
  assert(false);
  return {};
}

Format Value::format() const {
  if (std::holds_alternative<std::uint32_t>(content)) return Format::kDword;
  if (std::holds_alternative<std::uint64_t>(content)) return Format::kUlargeInteger;
  return std::holds_alternative<std::string>(content) ? Format::kSz : Format::kMultiSz;
}

Result<std::string> encode_value(const Value& value) {
  std::string data;
  if (is_number(value.format())) {
    append_u32(data, static_cast<std::uint32_t>(value.number()));
    if (value.format() == Format::kUlargeInteger) {
      append_u32(data, static_cast<std::uint32_t>(value.number() >> 32));
    }
  } else {
    for (const std::string& text : texts_in(value)) {
      if (ends_early(text, value.format())) {
        return Error{Code::kInvalidData, "A text contains a NUL, or is an empty one of several.",
                     "Give texts that can be stored."};
      }
      const Result<std::string> utf16 = utf16le_of_utf8(text);
      if (!utf16) return utf16.error();
      data.append(utf16.value()).append(2, '\0');
    }
    if (value.format() == Format::kMultiSz) data.append(2, '\0');
  }
  assert(data.size() <= std::numeric_limits<std::uint32_t>::max());
  std::string bytes;
  bytes.reserve(8 + data.size() + padding_of(data.size()));
  append_u32(bytes, syntax_of(value.format()));
  append_u32(bytes, static_cast<std::uint32_t>(data.size()));
  bytes.append(data).append(padding_of(data.size()), '\0');
  return bytes;
}

std::optional<std::size_t> stored_length(const Value& value) {
  std::size_t units = 0;
  for (const std::string& text : texts_in(value)) {
    const std::optional<std::size_t> length = utf16_length(text);
    if (!length || ends_early(text, value.format())) return std::nullopt;
    units += *length;
  }
  return units;
}

Result<Value> decode_value(std::string_view bytes) {
  if (bytes.size() < 8) return malformed("it ends before its length");
  const std::uint32_t syntax = load_u32(bytes);
  const std::size_t size = load_u32(bytes.substr(4));
  bytes.remove_prefix(8);
  if (size > bytes.size() || bytes.size() - size != padding_of(size)) {
    return malformed("its length field is wrong");
  }
  const std::string_view data = bytes.substr(0, size);
  if (syntax == syntax_of(Format::kDword)) {
    if (size != 4) return malformed("a DWORD does not have 4 bytes");
    return Value::dword(load_u32(data));
  }
  if (syntax == syntax_of(Format::kUlargeInteger)) {
    if (size != 8) return malformed("a ULARGE_INTEGER does not have 8 bytes");
    const std::uint64_t high = load_u32(data.substr(4));
    return Value::ularge_integer(high << 32 | load_u32(data));
  }
  if (syntax != syntax_of(Format::kSz) && syntax != syntax_of(Format::kMultiSz)) {
    return malformed("no property has values of its format");
  }
  Result<std::vector<std::string>> texts = texts_of(data);
  if (!texts) return texts.error();
  if (syntax == syntax_of(Format::kMultiSz)) return multi_sz_of(texts.take());
  if (texts.value().size() > 1) return malformed("a text continues after its NUL");
  return Value::sz(texts.value().empty() ? "" : texts.value().front());
}

}  // namespace failsim
