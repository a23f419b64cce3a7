// The type rules of conditions. The parser calls them, so that a comparison that can never make
// sense is rejected when the file is read.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tools/scenario/condition.h"
#include "tools/scenario/field.h"

namespace failsim::scenario {

// Returns true if the text is an operand, such as "cluster.leader", and not a value.
bool begins_with_operand(std::string_view text);

class OperandType {
 public:
  // The subject and field of the operand must exist. Returns an error for a property or event that
  // does not exist.
  static Result<OperandType> of(const Operand& operand);

  bool is_flag() const { return type_ == FieldType::kFlag; }
  bool is_node() const { return type_ == FieldType::kNode; }
  std::optional<Error> operator_refused(std::string_view op) const;
  std::optional<Error> operand_refused(const OperandType& other) const;
  // Appends the canonical text of a value to the comparison, or returns why the operand cannot have
  // the value. For `has`, it appends the bits as a number, and then the text to show.
  std::optional<Error> add_value(const std::string& typed, Comparison& comparison) const;

 private:
  OperandType() = default;

  bool is_numeric() const { return type_ == FieldType::kNumber || type_ == FieldType::kStatus; }
  Result<std::string> canonical_value(const std::string& typed, std::string_view op) const;
  std::optional<Error> add_bits(const std::string& typed, Comparison& comparison) const;
  Error impossible(const std::string& typed, std::string next) const;

  FieldType type_ = FieldType::kNumber;
  std::string name_;                        // for messages: "vm.state"
  const Field* field_ = nullptr;            // null for a count
  const PropertySpec* property_ = nullptr;  // null unless the subject is a property
  ObjectKind status_of_ = ObjectKind::kVm;  // the object of a kStatus
};

}  // namespace failsim::scenario
