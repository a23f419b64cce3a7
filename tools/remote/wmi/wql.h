// Queries of WQL, and those of CQL that read the same:
//
//   SELECT * | NAME, ... FROM CLASS [WHERE CONDITION]
//
// A condition joins comparisons by AND, OR, NOT and parentheses. A comparison is NAME with one of
// = <> != < <= > >= and a constant, NAME [NOT] LIKE 'pattern', or NAME IS [NOT] NULL. Texts are
// compared whatever their case.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"
#include "tools/remote/wmi/property.h"

namespace failsim::remote {

inline constexpr std::size_t kLongestQueryBytes = 16384;

struct Condition {
  enum class Kind { kAll, kAny, kNot, kIsNull, kLike, kEqual, kLess, kGreater };

  Kind kind = Kind::kAll;  // of no parts: always
  std::string property = {};
  std::string constant = {};
  std::vector<Condition> parts = {};
};

struct Query {
  std::string class_name;
  std::vector<std::string> selected;  // empty: all
  Condition condition;
};

Result<Query> parse_query(std::string_view text);

// A property that is missing is null.
bool holds(const Condition& condition, const Properties& properties);
// The names that it looks at.
std::vector<std::string> names_in(const Condition& condition);

}  // namespace failsim::remote
