// The fields of conditions that are properties of the object model (node/model/model.h).
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "node/model/model.h"
#include "tools/scenario/field.h"

namespace failsim::scenario {

// Returns one subject for each class that has a name.
std::vector<Subject> model_subjects();

// Returns the field `exists` of each such class, and a field for each name of each property that is
// a flag, number, text, enumeration or reference.
std::vector<Field> model_fields();

// Returns a field that shows a property under another subject and name.
Field field_of(std::string_view subject, std::string_view name, const model::Class& type,
               std::string_view json_name);

// Returns the words of an enumeration as conditions spell them, and `none`.
std::span<const std::string_view> choices_of(const model::Enum& enumeration);

// Returns the canonical text of the field's value. Returns nothing for a null number or flag.
std::optional<std::string> canonical_text(const Field& field, const model::Value& value);

// Reads a field that has a class. Returns nothing if the object does not exist.
std::optional<std::string> read_field(const Field& field, const model::Snapshot& snapshot,
                                      const std::string& object);

}  // namespace failsim::scenario
