// Checks and converts the values of the fields of records.
#pragma once

#include "node/model/records/record_class.h"

namespace failsim::records {

// These ignore letter case, and return null if the class has no such member.
const Field* find_field(const RecordClass& type, std::string_view name);
const BuiltIn* find_built_in(const RecordClass& type, std::string_view key);

json::value initial_value(const Field& field);
// Returns the value as it is stored, or why the field cannot have it.
Result<json::value> checked_value(const Field& field, const json::value& value);
// The same for a source without types: a number or a flag may be given as text, and the reverse.
Result<json::value> converted_value(const Field& field, const json::value& value);

// Formats a value as PowerShell does: a flag is True or False, and a list has spaces in between.
std::string plain_text(const json::value& value);
// Returns the parts that are not empty.
std::vector<std::string> split_at(char separator, std::string_view text);

}  // namespace failsim::records
