#include "tools/analysis/sweep/program/answers.h"

#include <algorithm>

#include "cluster/base/unicode.h"

namespace failsim::cli::sweep {

Answers::Answers(const std::vector<PromptAnswer>& answers) {
  for (const PromptAnswer& answer : answers)
    (answer.prompt.empty() ? in_order_ : named_).push_back(answer);
}

std::optional<std::string> Answers::take(const std::string& prompt) {
  for (const PromptAnswer& answer : named_) {
    if (failsim::folded(prompt).find(failsim::folded(answer.prompt)) != std::string::npos)
      return answer.text;
  }
  if (in_order_.empty()) return std::nullopt;
  return in_order_[std::min(taken_++, in_order_.size() - 1)].text;
}

}  // namespace failsim::cli::sweep
