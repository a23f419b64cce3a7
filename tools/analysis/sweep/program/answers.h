// Answers the prompts of one run from the values of --answer, and decides which of those values a
// report may show.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/sweep/options.h"

namespace failsim::cli::sweep {

class Answers {
 public:
  // It adds the answers to password prompts to `options.secrets`.
  explicit Answers(const Options& options);

  // Returns nothing if the operator would have to answer. `hides_input` is true if the prompt is
  // known not to display what is typed.
  std::optional<std::string> take(const std::string& prompt, bool hides_input);

 private:
  const PromptAnswer* next_for(const std::string& prompt);

  Secrets* secrets_;
  std::vector<PromptAnswer> named_;
  std::vector<PromptAnswer> in_order_;
  std::size_t taken_ = 0;
};

// Returns the values of --answer, with a placeholder for each one that may be a password.
std::vector<std::string> shown_answers(const Options& options);

// `shown` is what shown_answers() has returned in an earlier sweep. Returns false if the answers
// have visibly changed. Otherwise, those that the earlier sweep has shown become public.
bool adopt_shown_answers(const Options& options, const std::vector<std::string>& shown);

}  // namespace failsim::cli::sweep
