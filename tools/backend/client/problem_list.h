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

  // Returns one line for all problems with the same reason and cause. If a reason would get more
  // than `lines_per_reason`, its last line takes the rest.
  std::vector<std::string> lines(std::size_t lines_per_reason = 3) const;

 private:
  json::array rows_;
  std::map<std::pair<std::string, std::string>, std::vector<std::size_t>> positions_;
};

}  // namespace failsim::cli
