// Selects rows of JSON by name and by WQL condition. Every list, `events`, and the commands that
// take --all use these filters.
#pragma once

#include <string>
#include <vector>

#include "node/model/wql.h"
#include "tools/base/json.h"

namespace failsim::cli {

// Returns true if the name matches a pattern with the wildcards * and ?, ignoring letter case. The
// name "vm/web" also matches the pattern "web".
bool matches_pattern(const std::string& name, const std::string& pattern);

// Splits "a, b" at its commas, and leaves out empty items.
std::vector<std::string> comma_separated(const std::string& text);

// Returns the field that `typed` names, ignoring letter case. If `fields` has no such field, it
// throws a usage error that names `option`.
std::string field_named(const std::string& option, const std::string& typed,
                        const std::vector<std::string>& fields);

// The value of --where.
class RowCondition {
 public:
  // An empty text matches every row. A syntax error is a usage error.
  explicit RowCondition(const std::string& text);

  // Throws a usage error if the condition reads a field that is not one of these.
  void check_fields(const std::vector<std::string>& fields) const;
  // A number can be compared with a size such as '8GB'. Any other text is a usage error.
  bool matches(const json::object& row) const;

 private:
  model::Condition condition_;
};

}  // namespace failsim::cli
