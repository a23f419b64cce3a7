// Answers the prompts of one run from the values of --answer.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/sweep/options.h"

namespace failsim::cli::sweep {

class Answers {
 public:
  explicit Answers(const std::vector<PromptAnswer>& answers);

  // Returns nothing if the operator would have to answer.
  std::optional<std::string> take(const std::string& prompt);

 private:
  std::vector<PromptAnswer> named_;
  std::vector<PromptAnswer> in_order_;
  std::size_t taken_ = 0;
};

}  // namespace failsim::cli::sweep
