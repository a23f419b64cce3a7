// Parses WQL data queries and WMI object paths. wmi.h evaluates them.
//
//   SELECT * | NAME, ... FROM CLASS [WHERE CONDITION]
//   ASSOCIATORS OF {PATH} [WHERE AssocClass = C ResultClass = C ResultRole = R Role = R]
//   REFERENCES OF {PATH} [WHERE ResultClass = C Role = R]
//
// A condition joins comparisons with AND, OR, NOT and parentheses. A comparison has a property on
// one side of = <> != < <= > >= and a constant on the other, or is NAME [NOT] LIKE 'pattern', or
// NAME IS [NOT] NULL. A system property, such as __SERVER, may stand in place of the constant.
// Schema queries and event queries are rejected.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/base/error.h"

namespace failsim::model {

inline constexpr std::size_t kLongestQueryBytes = 16384;

// \\SERVER\root\mscluster:MSCluster_Node.Name="node-1", or any of its shorter forms.
struct ObjectPath {
  std::string space;  // It has forward slashes, and is empty in a relative path.
  std::string class_name;
  // The name is empty in the form CLASS="value". There are no keys in the form CLASS=@.
  std::vector<std::pair<std::string, std::string>> keys;
};

struct Condition {
  enum class Test { kAll, kAny, kNot, kIsNull, kLike, kEqual, kLess, kGreater };

  Test test = Test::kAll;  // kAll without parts is always true
  std::string property = {};
  std::string constant = {};
  bool is_constant_a_property = false;
  std::vector<Condition> parts = {};
};

struct Query {
  enum class Form { kSelect, kAssociators, kReferences };

  Form form = Form::kSelect;
  std::string class_name = {};
  std::vector<std::string> selected = {};  // empty for *
  Condition condition = {};

  // The source of the other two forms, and their filters. An empty filter matches everything.
  ObjectPath source = {};
  std::string association = {};
  std::string result_class = {};
  std::string role = {};
  std::string result_role = {};
};

// These return kInvalidParameter with the position of the problem.
Result<Query> parse_query(std::string_view text);
Result<Condition> parse_condition(std::string_view text);
Result<ObjectPath> parse_path(std::string_view text);

// Returns the text as a string constant of WQL or of a path.
std::string quoted_constant(std::string_view text);

// Matches a pattern with %, _, [abc], [a-f] and [^abc], ignoring letter case.
bool is_like(std::string_view text, std::string_view pattern);

}  // namespace failsim::model
