#include "tools/scenario/condition.h"

#include <algorithm>
#include <map>
#include <set>

#include "cluster/base/units.h"
#include "cluster/migration/outcome_words.h"
#include "tools/scenario/condition_count.h"
#include "tools/scenario/condition_types.h"
#include "tools/scenario/field.h"

namespace failsim::scenario {
namespace {

// ---- As text ------------------------------------------------------------------------------------

// `closing` is the text that would end it early in double quotes.
std::string plain_or_quoted(const std::string& text, bool is_plain, std::string_view closing) {
  if (is_plain && !text.empty() && std::all_of(text.begin(), text.end(), is_value_letter)) {
    return text;
  }
  return text.find(closing) == std::string::npos ? "\"" + text + "\"" : "'" + text + "'";
}

std::string value_text(const std::string& value) {
  return plain_or_quoted(value, !begins_with_operand(value), "\"");
}

std::string to_text(const Comparison& comparison) {
  std::string text = scenario::to_text(static_cast<const Operand&>(comparison));
  text += " " + comparison.op + " ";
  if (comparison.other) return text + scenario::to_text(*comparison.other);
  if (comparison.op == "has") return text + comparison.values.back();
  if (comparison.op != "in") return text + value_text(comparison.values.front());
  std::string list;
  for (const std::string& value : comparison.values) {
    list += (list.empty() ? "" : ", ") + value_text(value);
  }
  return text + "[" + list + "]";
}

// ---- Judging ------------------------------------------------------------------------------------

// A duration counts as its nanoseconds.
std::uint64_t number_or_zero(const std::string& text) {
  if (const auto number = parse_unsigned(text)) return *number;
  const Result<Duration> duration = parse_duration(text);
  return duration ? static_cast<std::uint64_t>(duration.value()) : 0;
}

// Returns true if the value stands for any of the field's values that have this outcome.
bool names_outcome(const Comparison& comparison, const std::string& value) {
  const bool is_outcome =
      value == kOutcomeSuccess || value == kOutcomeCanceled || value == kOutcomeFailure;
  if (!is_outcome || !is_outcome_field(comparison.subject, comparison.field)) return false;
  return std::ranges::count(find_field(comparison.subject, comparison.field)->choices, value) == 0;
}

bool holds(const Comparison& comparison, const Look& look) {
  const std::optional<std::string> is = value_of(comparison, look);
  const std::optional<std::string> asked =
      comparison.other ? value_of(*comparison.other, look) : comparison.values.front();
  if (!is || !asked) return false;
  const auto equals = [&](const std::string& value) {
    if (names_outcome(comparison, value)) {
      // MigrationState has no value of its own for a success.
      if (*is == "NoMigration") return look("migration", comparison.object, "result") == value;
      return outcome_word(*is) == value;
    }
    const std::uint64_t bit = status_bit_of_state(comparison.subject, comparison.field, value);
    if (bit == 0) return *is == value;
    return (number_or_zero(look("node", comparison.object, "status").value_or("")) & bit) != 0;
  };
  const std::string_view op = comparison.op;
  if (op == "in") return std::any_of(comparison.values.begin(), comparison.values.end(), equals);
  if (op == "==") return equals(*asked);
  if (op == "!=") return !equals(*asked);
  const std::uint64_t left = number_or_zero(*is);
  const std::uint64_t right = number_or_zero(*asked);
  if (op == "has") return (left & right) == right;
  if (op == "<") return left < right;
  if (op == "<=") return left <= right;
  if (op == ">") return left > right;
  return left >= right;
}

// What equality says of one field in a conjunction.
struct Allowed {
  std::optional<std::set<std::string>> any_of;
  std::set<std::string> none_of;

  void only(const std::vector<std::string>& values) {
    const std::set<std::string> more(values.begin(), values.end());
    if (!any_of) {
      any_of = more;
      return;
    }
    std::erase_if(*any_of, [&](const std::string& value) { return !more.contains(value); });
  }
  bool is_possible() const {
    if (!any_of) return true;
    return std::any_of(any_of->begin(), any_of->end(),
                       [this](const std::string& value) { return !none_of.contains(value); });
  }
};

using AllowedByField = std::map<std::string, Allowed>;

void narrow(const Comparison& comparison, bool is_negated, AllowedByField& allowed) {
  const auto overlaps_others = [&comparison](const std::string& value) {
    return status_bit_of_state(comparison.subject, comparison.field, value) != 0 ||
           names_outcome(comparison, value);
  };
  if (comparison.other || std::ranges::any_of(comparison.values, overlaps_others)) return;
  Allowed& field = allowed[comparison.subject + "(" + comparison.object + ")." + comparison.field];
  const bool is_equality = comparison.op == "==" || comparison.op == "in";
  if (comparison.op != "!=" && !is_equality) return;
  if (is_equality != is_negated) {
    field.only(comparison.values);
  } else {
    field.none_of.insert(comparison.values.begin(), comparison.values.end());
  }
}

// Of the parts that all have to hold; false as soon as one cannot.
bool narrow_all(const Condition& condition, AllowedByField& allowed) {
  switch (condition.form) {
    case Condition::Form::kComparison:
      narrow(condition.comparison, false, allowed);
      return true;
    case Condition::Form::kNot:
      if (condition.operands.front().form == Condition::Form::kComparison) {
        narrow(condition.operands.front().comparison, true, allowed);
      }
      return true;
    case Condition::Form::kAnd:
      return std::all_of(condition.operands.begin(), condition.operands.end(),
                         [&](const Condition& part) { return narrow_all(part, allowed); });
    case Condition::Form::kOr:
      return std::any_of(
          condition.operands.begin(), condition.operands.end(), [&](const Condition& part) {
            AllowedByField with_part = allowed;
            if (!narrow_all(part, with_part)) return false;
            return std::all_of(with_part.begin(), with_part.end(),
                               [](const auto& field) { return field.second.is_possible(); });
          });
  }
  return true;
}

void collect(const Condition& condition, std::vector<const Comparison*>& out) {
  if (condition.form == Condition::Form::kComparison) {
    const Comparison& comparison = condition.comparison;
    out.push_back(&comparison);
    if (comparison.counted) collect(*comparison.counted, out);
    if (comparison.other && comparison.other->counted) collect(*comparison.other->counted, out);
  }
  for (const Condition& operand : condition.operands) collect(operand, out);
}

}  // namespace

std::string subject_text(const std::string& subject, const std::string& object) {
  const bool has_syntax_of_its_own =
      object == kEveryObject ||
      (subject == "event" && object.find_first_of(")\"'") == std::string::npos);
  return subject + "(" + (has_syntax_of_its_own ? object : plain_or_quoted(object, true, "\")")) +
         ")";
}

std::string to_text(const Operand& operand) {
  if (operand.counted) return "count(" + operand.object + ")";
  return (operand.object.empty() ? operand.subject
                                 : subject_text(operand.subject, operand.object)) +
         "." + operand.field;
}

std::string to_text(const Condition& condition) {
  if (condition.form == Condition::Form::kComparison) return to_text(condition.comparison);
  const auto operand_text = [](const Condition& operand) {
    return operand.form == Condition::Form::kComparison ? to_text(operand)
                                                        : "(" + to_text(operand) + ")";
  };
  if (condition.form == Condition::Form::kNot)
    return "not " + operand_text(condition.operands.front());
  std::string text;
  for (const Condition& operand : condition.operands) {
    if (!text.empty()) text += condition.form == Condition::Form::kAnd ? " and " : " or ";
    text += operand_text(operand);
  }
  return text;
}

bool holds(const Condition& condition, const Look& look) {
  const auto part_holds = [&look](const Condition& part) { return holds(part, look); };
  const auto& parts = condition.operands;
  switch (condition.form) {
    case Condition::Form::kComparison:
      return holds(condition.comparison, look);
    case Condition::Form::kNot:
      return !holds(parts.front(), look);
    case Condition::Form::kAnd:
      return std::all_of(parts.begin(), parts.end(), part_holds);
    case Condition::Form::kOr:
      return std::any_of(parts.begin(), parts.end(), part_holds);
  }
  return false;
}

std::optional<std::string> value_of(const Operand& operand, const Look& look) {
  if (operand.counted) return count_objects(*operand.counted, look);
  return look(operand.subject, operand.object, operand.field);
}

std::vector<const Operand*> operands_of(const Condition& condition) {
  std::vector<const Operand*> operands;
  for (const Comparison* comparison : comparisons_of(condition)) {
    operands.push_back(comparison);
    if (comparison->other) operands.push_back(&*comparison->other);
  }
  return operands;
}

std::vector<const Comparison*> comparisons_of(const Condition& condition) {
  std::vector<const Comparison*> found;
  collect(condition, found);
  return found;
}

bool is_possible(const Condition& condition) {
  AllowedByField allowed;
  if (!narrow_all(condition, allowed)) return false;
  return std::all_of(allowed.begin(), allowed.end(),
                     [](const auto& field) { return field.second.is_possible(); });
}

}  // namespace failsim::scenario
