// What a value of a property may be, how people write it, and how they read it.

#include <algorithm>
#include <charconv>
#include <limits>
#include <utility>
#include <vector>

#include "cluster/property/profile.h"
#include "cluster/property/property_table.h"
#include "cluster/property/value_words.h"

namespace failsim {
namespace {

bool is_number(const PropertySpec& spec) {
  return is_number(spec.format);
}

Value number_of(const PropertySpec& spec, std::int64_t number) {
  const auto magnitude = static_cast<std::uint64_t>(number);
  return spec.format == Format::kDword ? Value::dword(static_cast<std::uint32_t>(magnitude))
                                       : Value::ularge_integer(magnitude);
}

bool in_range(const PropertySpec& spec, std::int64_t number) {
  return (number >= spec.minimum && number <= spec.maximum) || number == spec.also;
}

std::string range_text(const PropertySpec& spec) {
  if (!is_number(spec)) {
    if (spec.name == "VmId") return "a GUID, or empty";
    if (spec.name == "Profile") return profile_names();
    return "at most " + std::to_string(spec.maximum) + " characters of UTF-16";
  }
  std::string range = std::to_string(spec.minimum) + ".." + std::to_string(spec.maximum);
  if (spec.also != spec.minimum) range += " or " + std::to_string(spec.also);
  return range;
}

Error invalid(const PropertySpec& spec, std::string_view what) {
  std::string message = "The value of the ";
  message += name(spec.kind);
  message += " property ";
  message += spec.name;
  message += ' ';
  message += what;
  message += ".";
  return {Code::kInvalidData, std::move(message),
          "Give a " + std::string(name(spec.format)) + ": " + range_text(spec) + "."};
}

// 8-4-4-4-12 hexadecimal digits, with or without braces.
bool is_guid(std::string_view text) {
  if (text.size() == 38 && text.front() == '{' && text.back() == '}') text = text.substr(1, 36);
  if (text.size() != 36) return false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const bool is_dash = i == 8 || i == 13 || i == 18 || i == 23;
    const bool is_digit =
        (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
    if (is_dash ? c != '-' : !is_digit) return false;
  }
  return true;
}

std::optional<std::int64_t> parse_number(std::string_view text) {
  bool is_negative = false;
  if (!text.empty() && text.front() == '-') {
    is_negative = true;
    text.remove_prefix(1);
  }
  int base = 10;
  if (text.size() > 2 && text[0] == '0' && (text[1] == 'x' || text[1] == 'X')) {
    base = 16;
    text.remove_prefix(2);
  }
  std::uint64_t magnitude = 0;
  const char* end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, magnitude, base);
  if (error != std::errc() || stop != end) return std::nullopt;
  if (magnitude > static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max())) {
    return std::nullopt;
  }
  const auto number = static_cast<std::int64_t>(magnitude);
  return is_negative ? -number : number;
}

std::vector<std::string> split(std::string_view text) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(';'), text.size());
    if (end > 0) parts.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

// The name of a node has no comma, so a list of nodes may also be separated by commas.
std::vector<std::string> items_of_property(const PropertySpec& spec, std::string_view text) {
  const bool lists_nodes = spec.name == "PossibleOwners" || spec.name == "PreferredOwners" ||
                           spec.name == "FailingNodes" || spec.name == "UnreachableFrom";
  if (!lists_nodes) return split(text);
  std::vector<std::string> nodes = split_names(text);
  std::erase(nodes, "");
  return nodes;
}

}  // namespace

Result<Value> parse(const PropertySpec& spec, std::string_view text) {
  Value value;
  if (is_number(spec)) {
    if (spec.unit == "version" && text.ends_with(".0")) text.remove_suffix(2);  // "9.0"
    std::optional<std::int64_t> number = parse_number(text);
    if (!number) number = number_in_words(spec, text);
    if (!number) {
      Error error = invalid(spec, "is not a number");
      error.next += other_forms_of(spec);
      return error;
    }
    if (!in_range(spec, *number)) {
      return invalid(spec, "is out of range: " + std::to_string(*number));
    }
    value = number_of(spec, *number);
  } else {
    value = spec.format == Format::kSz ? Value::sz(std::string(text))
                                       : Value::multi_sz(items_of_property(spec, text));
  }
  if (auto error = validate(spec, value)) return *error;
  return value;
}

std::optional<Error> validate(const PropertySpec& spec, const Value& value) {
  if (value.format() != spec.format) {
    return invalid(spec, "has the wrong format, " + std::string(name(value.format())));
  }
  std::int64_t measure = 0;
  if (is_number(spec)) {
    measure = static_cast<std::int64_t>(value.number());
  } else {
    const std::optional<std::size_t> length = stored_length(value);
    if (!length) return invalid(spec, "cannot be stored");
    measure = static_cast<std::int64_t>(*length);
  }
  if (!in_range(spec, measure)) {
    if (is_number(spec)) return invalid(spec, "is out of range: " + std::to_string(measure));
    return invalid(spec, "is too long");
  }
  if (spec.name == "VmId" && !value.text().empty() && !is_guid(value.text())) {
    return invalid(spec, "is not a GUID");
  }
  if (spec.name == "Profile" && find_profile(value.text()) == nullptr) {
    return invalid(spec, "names no profile");
  }
  return std::nullopt;
}

std::optional<Error> check_client_write(const PropertySpec& spec, const Value& value) {
  if (spec.access == Access::kReadOnly) {
    std::string message = "The ";
    message += name(spec.kind);
    message += " property ";
    message += spec.name;
    message += " is read-only: the cluster itself sets it.";
    return Error{Code::kPropertyUnchangeable, std::move(message),
                 "Write a property that is read/write."};
  }
  return validate(spec, value);
}

std::string to_text(const Value& value) {
  if (is_number(value.format())) return std::to_string(value.number());
  if (value.format() == Format::kSz) return value.text();
  std::string joined;
  for (const std::string& text : value.texts()) {
    if (!joined.empty()) joined += ';';
    joined += text;
  }
  return joined;
}

Value default_value(const PropertySpec& spec) {
  if (is_number(spec)) return number_of(spec, spec.default_number);
  if (spec.name == "Profile") return Value::sz(std::string(kFastProfile));
  return spec.format == Format::kSz ? Value::sz("") : Value::multi_sz({});
}

}  // namespace failsim
