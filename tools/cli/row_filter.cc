#include "tools/cli/row_filter.h"

#include <algorithm>
#include <optional>
#include <string_view>

#include <boost/algorithm/string/split.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <fnmatch.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "node/model/condition.h"
#include "tools/base/errors.h"
#include "tools/base/readable.h"

namespace failsim::cli {
namespace {

bool is_whole_number(std::string_view text) {
  if (text.starts_with('-')) text.remove_prefix(1);
  return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

// An enumeration becomes its number or its name. The names refer to the keys of `value`.
model::Field as_model_field(json::string_view name, const json::value& value, bool wants_number) {
  const std::string_view key(name.data(), name.size());
  if (value.is_null()) return {key, model::kText, {}};
  if (value.is_bool()) return {key, model::kFlag, value.get_bool()};
  if (value.is_int64()) return {key, model::kSint64, value.get_int64()};
  if (value.is_uint64()) return {key, model::kUint64, value.get_uint64()};
  if (is_enumeration(value)) {
    return as_model_field(name, value.at(wants_number ? "value" : "name"), wants_number);
  }
  if (value.is_object()) {
    model::Fields fields;
    for (const auto& inner : value.get_object()) {
      fields.push_back(as_model_field(inner.key(), inner.value(), wants_number));
    }
    return {key, {model::Kind::kEmbedded}, std::move(fields)};
  }
  if (!value.is_array()) return {key, model::kText, plain(value)};
  model::Type type = model::kText;
  std::vector<model::Value> items;
  for (const json::value& item : value.get_array()) {
    model::Field field = as_model_field(name, item, wants_number);
    type = field.type;
    items.push_back(std::move(field.value));
  }
  return {key, model::many(type), std::move(items)};
}

bool comparison_holds(model::Condition comparison, const json::object& row) {
  const bool wants_number = is_whole_number(comparison.constant);
  const auto read = [&](std::string_view name) -> std::optional<model::Field> {
    for (const auto& field : row) {
      if (model::is_same_name({field.key().data(), field.key().size()}, name)) {
        return as_model_field(field.key(), field.value(), wants_number);
      }
    }
    return std::nullopt;
  };
  const std::optional<model::Field> field = read(comparison.property);
  const bool has_constant = comparison.test != model::Condition::Test::kIsNull &&
                            comparison.test != model::Condition::Test::kLike &&
                            !comparison.is_constant_a_property;
  if (has_constant && !wants_number && field && model::is_integer(field->type.kind)) {
    const Result<std::uint64_t> size = parse_size(comparison.constant);
    if (!size) {
      fail_usage("--where: " + comparison.property + " is a number, but \"" +
                     shortened(comparison.constant) + "\" is not.",
                 "Give a whole number, or a size in quotes, such as '8GB'.");
    }
    comparison.constant = std::to_string(size.value());
  }
  return model::holds(comparison, read);
}

bool holds_for_row(const model::Condition& condition, const json::object& row) {
  const auto part_holds = [&row](const model::Condition& part) { return holds_for_row(part, row); };
  switch (condition.test) {
    case model::Condition::Test::kAll:
      return std::ranges::all_of(condition.parts, part_holds);
    case model::Condition::Test::kAny:
      return std::ranges::any_of(condition.parts, part_holds);
    case model::Condition::Test::kNot:
      return !part_holds(condition.parts.front());
    default:
      return comparison_holds(condition, row);
  }
}

}  // namespace

bool matches_pattern(const std::string& name, const std::string& pattern) {
  const std::string text = failsim::folded(name);
  const std::string wanted = failsim::folded(pattern);
  const auto matches = [&wanted](const std::string& part) {
    return part == wanted || ::fnmatch(wanted.c_str(), part.c_str(), FNM_NOESCAPE) == 0;
  };
  return matches(text) || matches(text.substr(text.find('/') + 1));
}

std::vector<std::string> comma_separated(const std::string& text) {
  std::vector<std::string> items;
  boost::split(items, text, [](char c) { return c == ','; });
  for (std::string& item : items) boost::trim(item);
  std::erase(items, "");
  return items;
}

std::string field_named(const std::string& option, const std::string& typed,
                        const std::vector<std::string>& fields) {
  for (const std::string& field : fields) {
    if (model::is_same_name(field, typed)) return field;
  }
  // A heading lacks the unit of its field, as in MEMORY for memory_bytes.
  const auto longer = std::ranges::find_if(fields, [&typed](const std::string& field) {
    return field.starts_with(failsim::folded(typed) + "_");
  });
  const std::vector<std::string_view> known(fields.begin(), fields.end());
  fail_usage(option + ": there is no field \"" + shortened(typed) + "\".",
             longer != fields.end()
                 ? "Did you mean \"" + *longer + "\"?"
                 : did_you_mean(typed, known, "The fields are " + list_of(known) + "."));
}

RowCondition::RowCondition(const std::string& text) {
  if (text.empty()) return;
  Result<model::Condition> parsed = model::parse_condition(text);
  if (!parsed) {
    fail_usage("--where: " + parsed.error().message,
               "Write it like: --where \"state = 'Running' AND name LIKE 'web%'\"");
  }
  condition_ = parsed.take();
}

void RowCondition::check_fields(const std::vector<std::string>& fields) const {
  for (const std::string& name : model::names_in(condition_)) field_named("--where", name, fields);
}

bool RowCondition::matches(const json::object& row) const {
  return holds_for_row(condition_, row);
}

}  // namespace failsim::cli
