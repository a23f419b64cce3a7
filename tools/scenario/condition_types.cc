#include "tools/scenario/condition_types.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "tools/scenario/event_tally.h"

namespace failsim::scenario {
namespace {

// "LOCKED_MODE", "LockedMode" and "locked mode" are one name.
std::string bit_key(std::string_view name) {
  std::string key = without_spaces(folded(name));
  std::erase(key, '_');
  return key;
}

}  // namespace

bool begins_with_operand(std::string_view text) {
  if (text.starts_with("count(")) return true;
  return std::ranges::any_of(subjects(), [text](const Subject& subject) {
    return text.starts_with(std::string(subject.name) + (subject.object.empty() ? "." : "("));
  });
}

Result<OperandType> OperandType::of(const Operand& operand) {
  OperandType type;
  type.name_ = "A count";
  if (operand.counted) return type;
  type.name_ = operand.subject + "." + operand.field;
  type.field_ = find_field(operand.subject, operand.field);
  type.type_ = type.field_->type;
  type.status_of_ = operand.subject == "node" ? ObjectKind::kNode : ObjectKind::kGroup;
  if (operand.subject == "event") {
    if (const auto selector = parse_event_selector(operand.object); !selector) {
      return selector.error();
    }
  }
  if (operand.subject != "property") return type;
  const auto path = parse_property_path(operand.object);
  if (!path) return path.error();
  type.property_ = path.value().spec;
  type.name_ = type.property_->name;
  type.status_of_ = type.property_->kind;
  if (is_number(type.property_->format)) type.type_ = FieldType::kNumber;
  if (type.property_->name == "StatusInformation") type.type_ = FieldType::kStatus;
  return type;
}

std::optional<Error> OperandType::operator_refused(std::string_view op) const {
  if ((op[0] == '<' || op[0] == '>') && !is_numeric() && type_ != FieldType::kDuration) {
    const std::string name(property_ == nullptr ? field_->name : property_->name);
    return Error{Code::kInvalidParameter,
                 "\"" + name + "\" is not a number, so it cannot be compared by size.",
                 "Compare it with ==, != or in."};
  }
  if (op != "has" || type_ == FieldType::kStatus || (is_numeric() && property_ != nullptr)) {
    return std::nullopt;
  }
  return Error{Code::kInvalidParameter, name_ + " has no bits to test.",
               "Use has with a status or a numeric property: node(node-1).status has Isolated"};
}

std::optional<Error> OperandType::operand_refused(const OperandType& other) const {
  const auto is_name = [](FieldType type) {
    return type == FieldType::kNode || type == FieldType::kText;
  };
  const bool is_comparable =
      is_numeric() || other.is_numeric()
          ? is_numeric() && other.is_numeric()
          : (is_name(type_) && is_name(other.type_)) ||
                (type_ == other.type_ && field_->choices.data() == other.field_->choices.data());
  if (is_comparable) return std::nullopt;
  return Error{Code::kInvalidParameter,
               name_ + " and " + other.name_ + " have different types, so they cannot be compared.",
               "Compare two numbers, two nodes or two states of the same kind."};
}

Error OperandType::impossible(const std::string& typed, std::string next) const {
  return {Code::kInvalidParameter, name_ + " cannot have the value \"" + shortened(typed) + "\".",
          std::move(next)};
}

Result<std::string> OperandType::canonical_value(const std::string& typed,
                                                 std::string_view op) const {
  const bool is_bound = op[0] == '<' || op[0] == '>';  // which may be out of the property's range
  if (is_numeric() && (is_bound || property_ == nullptr || type_ == FieldType::kStatus)) {
    if (const auto number = parse_unsigned(typed)) return std::to_string(*number);
    return impossible(typed, type_ == FieldType::kStatus
                                 ? "Give a whole number, or test one bit with has."
                                 : "Give a whole number.");
  }
  if (property_ != nullptr) {
    // A read-only or effective value may be a default that no client can write.
    if (typed == to_text(default_value(*property_))) return typed;
    const auto value = parse(*property_, typed);
    if (!value) return impossible(typed, value.error().next);
    return to_text(value.value());
  }
  if (type_ == FieldType::kCode) {
    const auto code = parse_error_code(typed);
    if (!code) return code.error();
    return code_name(code.value());
  }
  if (status_bit_of_state(field_->subject, field_->name, typed) != 0) return typed;
  if (auto text = canonical(*field_, typed)) return std::move(*text);
  std::vector<std::string_view> known(field_->choices.begin(), field_->choices.end());
  const auto bits = status_bits(ObjectKind::kNode);
  for (const auto& [name, bit] : bits) {
    if (status_bit_of_state(field_->subject, field_->name, name) != 0) known.push_back(name);
  }
  std::string range = "Give true or false.";
  if (type_ == FieldType::kChoice) range = "It is one of: " + list_of(known) + ".";
  if (type_ == FieldType::kDuration) range = "Give a duration with its unit, such as 500ms.";
  if (type_ == FieldType::kNode) range = "Give the name of a node, or none.";
  return impossible(typed, did_you_mean(typed, known, range));
}

std::optional<Error> OperandType::add_bits(const std::string& typed, Comparison& comparison) const {
  if (const auto number = parse_unsigned(typed); number && *number != 0) {
    comparison.values = {std::to_string(*number), typed};
    return std::nullopt;
  }
  const auto bits = status_bits(type_ == FieldType::kStatus ? status_of_ : ObjectKind::kVm);
  std::vector<std::string_view> known;
  for (const auto& [name, bit] : bits) {
    known.push_back(name);
    if (bit_key(name) != bit_key(typed)) continue;
    comparison.values = {std::to_string(bit), name};
    return std::nullopt;
  }
  return Error{Code::kInvalidParameter, name_ + " has no bit \"" + shortened(typed) + "\".",
               known.empty() ? "Give a mask such as 0x4."
                             : "Give a mask such as 0x4, or one of: " + list_of(known) + "."};
}

std::optional<Error> OperandType::add_value(const std::string& typed,
                                            Comparison& comparison) const {
  if (comparison.op == "has") return add_bits(typed, comparison);
  Result<std::string> value = canonical_value(typed, comparison.op);
  if (!value) return value.error();
  comparison.values.push_back(value.take());
  return std::nullopt;
}

}  // namespace failsim::scenario
