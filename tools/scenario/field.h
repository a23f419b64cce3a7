// What conditions can look at: the properties of the object model (model_field.h), and what only
// the runner of a scenario can observe, such as whether a process is running.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/property/property_table.h"
#include "node/model/model.h"

namespace failsim::scenario {

enum class FieldType {
  kFlag,    // true, false
  kNumber,  // a whole number, not negative
  kDuration,  // a length of time with its unit: 500ms
  kStatus,  // the bits of StatusInformation
  kNode,    // a node's name, or none
  kChoice,  // one of `choices`
  kCode,    // the name of an error
  kText
};

struct Field {
  std::string_view subject;
  std::string_view name;
  FieldType type;
  std::span<const std::string_view> choices = {};
  bool is_virtual_only = false;
  std::string_view help;
  // The class is null if the runner observes the field. The property is null for `exists`.
  const model::Class* of = nullptr;
  const model::Property* property = nullptr;
};

// These choices are in the order of pb::MigrationStatistics::Digest and of raft::Role.
inline constexpr std::string_view kDigests[] = {"Unknown", "Match", "Mismatch"};
inline constexpr std::string_view kRoles[] = {"Follower", "PreCandidate", "Candidate", "Leader"};

struct Subject {
  std::string_view name;
  std::string_view object;  // what stands in parentheses: "VM"; empty: nothing does
};

std::span<const Subject> subjects();
std::span<const Field> fields();
// Null if there is none.
const Subject* find_subject(std::string_view name);
const Field* find_field(std::string_view subject, std::string_view name);

// The canonical text of a typed value: "Data Transfer" and "2" of migration().state are
// "DataTransfer". Nothing if the field cannot have it. OperandType checks numbers and error codes.
std::optional<std::string> canonical(const Field& field, std::string_view typed);

// The object of property(), such as "group/web/Priority".
struct PropertyPath {
  ObjectName object;
  const PropertySpec* spec = nullptr;
};
// Returns an error if the path names no kind of object, or no property of that kind.
Result<PropertyPath> parse_property_path(const std::string& path);

// Returns the bits of StatusInformation of a node or group by the names that the command line
// shows, without spaces. Returns none for other kinds of object.
std::vector<std::pair<std::string, std::uint64_t>> status_bits(ObjectKind kind);
// Isolated and Quarantined are the states of a Down node with one status bit. Returns that bit, or
// 0 for any other field or value.
std::uint64_t status_bit_of_state(std::string_view subject, std::string_view field,
                                  std::string_view value);

// Returns true if a condition may compare the field with Success, Canceled or Failure, beside the
// field's own values (cluster/migration/outcome_words.h).
bool is_outcome_field(std::string_view subject, std::string_view field);

// Parses a decimal or hexadecimal (0x) number.
std::optional<std::uint64_t> parse_unsigned(std::string_view text);
// Returns the declared error with this name or number.
Result<Code> parse_error_code(std::string_view text);

// Returns the name of a state as a condition spells it: "Data Transfer" becomes "DataTransfer".
inline std::string without_spaces(std::string_view text) {
  std::string word(text);
  std::erase(word, ' ');
  return word;
}

}  // namespace failsim::scenario
