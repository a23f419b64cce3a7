#include "node/api/arguments.h"

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <limits>
#include <random>
#include <utility>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "cluster/base/units.h"

namespace failsim::node {
namespace {

constexpr std::size_t kClientCharacters = 64;

std::string shown(std::string_view text) {
  return "'" + shortened(text) + "'";
}

bool is_client_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
         c == '_' || c == '.';
}

std::string random_client() {
  thread_local std::random_device device;  // to make one costs more than the request
  char text[32];
  std::snprintf(text, sizeof text, "api-%08x%08x", device(), device());
  return text;
}

}  // namespace

std::optional<std::uint64_t> parse_number(std::string_view text, std::uint64_t maximum) {
  std::uint64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto parsed = std::from_chars(text.data(), end, number);
  if (text.empty() || parsed.ec != std::errc() || parsed.ptr != end) return std::nullopt;
  if (number > maximum) return std::nullopt;
  return number;
}

Arguments Arguments::of_query(const std::map<std::string, std::string>& query) {
  Arguments arguments;
  arguments.is_query_ = true;
  for (const auto& [name, value] : query) arguments.values_[name] = value;
  return arguments;
}

Arguments Arguments::of_body(const std::string& body) {
  Arguments arguments;
  if (body.empty()) return arguments;
  boost::system::error_code failure;
  boost::json::value value = boost::json::parse(body, failure);
  if (failure || !value.is_object()) {
    arguments.refuse("The body of the request is not a JSON object" +
                     (failure ? ": " + failure.message() : std::string()) + ".");
    return arguments;
  }
  arguments.values_ = std::move(value.get_object());
  return arguments;
}

const boost::json::value* Arguments::find(std::string_view name) {
  known_.emplace(name);
  const boost::json::value* value = values_.if_contains({name.data(), name.size()});
  return value != nullptr && !value->is_null() ? value : nullptr;
}

bool Arguments::has(std::string_view name) {
  return find(name) != nullptr;
}

std::string Arguments::text(std::string_view name, std::string fallback) {
  const boost::json::value* value = find(name);
  if (value == nullptr) return fallback;
  if (const auto* text = value->if_string()) return std::string(text->data(), text->size());
  refuse("The argument '" + std::string(name) + "' has to be a string.");
  return fallback;
}

std::string Arguments::required_text(std::string_view name) {
  if (!has(name)) refuse("The argument '" + std::string(name) + "' is missing.");
  return text(name);
}

std::vector<std::string> Arguments::required_texts(std::string_view name) {
  const boost::json::value* const value = find(name);
  std::vector<std::string> texts;
  if (value != nullptr && value->is_array()) {
    for (const boost::json::value& one : value->get_array()) {
      const auto* const text = one.if_string();
      if (text != nullptr && text->find('\0') == text->npos) texts.emplace_back(text->c_str());
    }
    if (texts.size() == value->get_array().size()) return texts;
  }
  refuse("The argument '" + std::string(name) + "' has to be a list of strings.");
  return {};
}

std::uint64_t Arguments::number(std::string_view name, std::uint64_t fallback,
                                std::uint64_t maximum) {
  const boost::json::value* value = find(name);
  if (value == nullptr) return fallback;
  std::optional<std::uint64_t> number;
  if (const auto* text = value->if_string(); text != nullptr && is_query_) {
    number = parse_number({text->data(), text->size()}, maximum);
  } else if (const auto* unsigned_number = value->if_uint64()) {
    number = *unsigned_number;
  } else if (const auto* signed_number = value->if_int64(); signed_number && *signed_number >= 0) {
    number = static_cast<std::uint64_t>(*signed_number);
  }
  if (number && *number <= maximum) return *number;
  refuse("The argument '" + std::string(name) + "' has to be a whole number from 0 to " +
         std::to_string(maximum) + ", not " + shown(boost::json::serialize(*value)) + ".");
  return fallback;
}

bool Arguments::flag(std::string_view name, bool fallback) {
  const boost::json::value* value = find(name);
  if (value == nullptr) return fallback;
  if (const bool* flag = value->if_bool()) return *flag;
  refuse("The argument '" + std::string(name) + "' has to be true or false.");
  return fallback;
}

std::size_t Arguments::choice(std::string_view name, const std::vector<std::string_view>& words,
                              std::size_t fallback) {
  if (!has(name)) return fallback;
  const std::string given = text(name);
  const auto found = std::find(words.begin(), words.end(), given);
  if (found != words.end()) return static_cast<std::size_t>(found - words.begin());
  std::string known;
  for (const std::string_view word : words) {
    known += (known.empty() ? "" : ", ") + std::string(word);
  }
  refuse("The argument '" + std::string(name) + "' has to be one of " + known + ", not " +
         shown(given) + ".");
  return fallback;
}

boost::json::object Arguments::object(std::string_view name) {
  const boost::json::value* value = find(name);
  if (value != nullptr && value->is_object()) return value->get_object();
  if (value != nullptr) refuse("The argument '" + std::string(name) + "' has to be an object.");
  return {};
}

std::vector<Arguments> Arguments::required_objects(std::string_view name) {
  const boost::json::value* value = find(name);
  std::vector<Arguments> objects;
  if (value == nullptr || !value->is_array() ||
      !std::ranges::all_of(value->get_array(), &boost::json::value::is_object)) {
    refuse("The argument '" + std::string(name) + "' has to be a list of objects.");
    return objects;
  }
  for (const boost::json::value& item : value->get_array())
    objects.emplace_back().values_ = item.get_object();
  return objects;
}

std::string Arguments::required_scalar(std::string_view name) {
  const boost::json::value* value = find(name);
  if (value != nullptr && value->is_string()) return text(name);
  if (value != nullptr && (value->is_int64() || value->is_uint64())) {
    return boost::json::serialize(*value);
  }
  refuse("The argument '" + std::string(name) + "' has to be a string or a whole number.");
  return "";
}

void Arguments::refuse(std::string message) {
  refuse(Error{Code::kInvalidParameter, std::move(message),
               "Correct the request; GET /v1/openapi.json lists its arguments."});
}

void Arguments::refuse(Error error) {
  if (!error_) error_ = std::move(error);
}

std::optional<Error> Arguments::finish() {
  for (const auto& item : values_) {
    const std::string_view name(item.key().data(), item.key().size());
    if (known_.count(name) == 0) refuse("The argument " + shown(name) + " is unknown.");
  }
  return error_;
}

Error malformed_request_id() {
  return {Code::kInvalidParameter,
          "The header Request-Id is not 'CLIENT:SEQUENCE': up to 64 letters, "
          "digits, '-', '_' and '.', a colon and a whole number.",
          "Correct it, or leave it out."};
}

std::optional<RequestId> parse_request_id(std::string_view header) {
  if (header.empty()) return RequestId{random_client(), 1};
  const std::size_t colon = header.rfind(':');
  if (colon == std::string_view::npos) return std::nullopt;
  const std::string_view client = header.substr(0, colon);
  const auto sequence =
      parse_number(header.substr(colon + 1), std::numeric_limits<std::uint64_t>::max());
  if (client.empty() || client.size() > kClientCharacters || !sequence) return std::nullopt;
  if (!std::all_of(client.begin(), client.end(), is_client_character)) return std::nullopt;
  return RequestId{std::string(client), *sequence};
}

}  // namespace failsim::node
