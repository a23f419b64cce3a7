// What a scenario can ask of the cluster: an expression over what it shows.
//
//   migration(web).state == Move        vm(web).owner == node-2      node(node-1).state == Down
//   vm(web).state in [Running, Paused]  cluster.leader != none       cluster.quorum
//   migration(web).round >= 3           fault(cut).active            not vm(web).executing
//   A and B, A or B, not (A or B)
//   vm(web).owner != vm(db).owner       count(vm(*).executing) >= 2   event(1135, node-2).occurred
//   node(node-1).state == Isolated      group(web).status has LOCKED_MODE
//
// Subjects and fields are listed by field.h.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "cluster/base/names.h"

namespace failsim::scenario {

// Parentheses in parentheses: nobody reads more.
inline constexpr std::size_t kDeepestCondition = 16;

// Inside count(), this object stands for each object of its kind in turn. No object has this name.
inline constexpr char kEveryObject[] = "*";

struct Condition;

// A value that a condition reads from the cluster: one field of an object, or a count of objects.
struct Operand {
  std::string subject;  // "migration", "vm", "node", "cluster", "task", "property", "count"
  std::string object;   // "web"; empty for the cluster; for a count, the text of `counted`
  std::string field;    // "state"; empty for a count
  std::shared_ptr<const Condition> counted;  // null unless the operand is a count
  bool operator==(const Operand& other) const {
    return subject == other.subject && object == other.object && field == other.field;
  }
};

struct Comparison : Operand {
  std::string op;                   // ==, !=, <, <=, >, >=, in, has
  std::vector<std::string> values;  // canonical text; for `has`, the mask and its name
  std::optional<Operand> other;     // the right side, if it is an operand instead of `values`
  bool operator==(const Comparison&) const = default;
};

struct Condition {
  enum class Form { kComparison, kNot, kAnd, kOr } form = Form::kComparison;
  Comparison comparison;            // kComparison
  std::vector<Condition> operands;  // of the others
  bool operator==(const Condition&) const = default;
};

// kInvalidParameter with a sentence, the nearest valid word, and the offset of the error in bytes
// in `at` if given.
Result<Condition> parse_condition(std::string_view text, std::size_t* at = nullptr,
                                  const ClusterNames& names = {});
// Returns true if the parser accepts the character in a value without quotes.
bool is_value_letter(char c);

std::string to_text(const Condition& condition);
std::string to_text(const Operand& operand);
// "vm(web)", or "vm(\"SQL Server\")".
std::string subject_text(const std::string& subject, const std::string& object);

// The value of a field as canonical text ("Move", "node-2", "3", "true", "none"); nothing if the
// object does not exist (every comparison with it is false then, != included). For the object
// kEveryObject, it returns the names of all objects of the subject, each followed by a newline.
using Look = std::function<std::optional<std::string>(
    const std::string& subject, const std::string& object, const std::string& field)>;
bool holds(const Condition& condition, const Look& look);
std::optional<std::string> value_of(const Operand& operand, const Look& look);

// Every comparison in it, including those inside counts.
std::vector<const Comparison*> comparisons_of(const Condition& condition);
// Returns the operands on both sides of those comparisons.
std::vector<const Operand*> operands_of(const Condition& condition);
// False if no state of a cluster can make it true: "vm(web).state == Running and
// vm(web).state == Paused". What is not decided by equality alone counts as possible.
bool is_possible(const Condition& condition);

}  // namespace failsim::scenario
