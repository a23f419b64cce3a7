// The rows of GET /v1/problems as the commands print them: folded into few lines, or as labels
// after the state of an object.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tools/base/json.h"

namespace failsim::cli {

class ProblemList {
 public:
  // Sorts the rows as the diagnosis does.
  explicit ProblemList(json::array rows = {});

  const json::array& rows() const { return rows_; }
  // In these functions, the problems of a "group" include those of its VM and its resources.
  bool has(const std::string& kind, const std::string& name) const;
  ProblemList of(const std::string& kind, const std::vector<std::string>& names) const;
  // Turns "Running" into "Running, hung". A label that `state` already contains is left out.
  std::string with_labels(std::string state, const std::string& kind,
                          const std::string& name) const;
  // Returns the label of the object's worst problem, or `state` if it has none.
  std::string label_or(std::string state, const std::string& kind, const std::string& name) const;
  // Returns the position in rows() of the object's worst problem, or SIZE_MAX if it has none.
  std::size_t rank_of(const std::string& kind, const std::string& name) const;

  // Returns one line for all problems with the same reason and cause. If a reason would get more
  // than `lines_per_reason`, its last line takes the rest.
  std::vector<std::string> lines(std::size_t lines_per_reason = 3) const;

 private:
  json::array rows_;
  std::map<std::pair<std::string, std::string>, std::vector<std::size_t>> positions_;
};

// Returns "300 VMs: 281 Running, 19 stranded" for the noun "VM" and the state of each object.
std::string state_counts(const std::string& noun, const std::vector<std::string>& states);

}  // namespace failsim::cli
