#include "tools/analysis/sweep/program/answers.h"

#include <algorithm>

#include "cluster/base/unicode.h"

namespace failsim::cli::sweep {
namespace {

// Returns true for the answer to a confirmation or a menu, such as "Y", "no" or "12".
bool is_menu_choice(const std::string& text) {
  const std::string lower = failsim::folded(text);
  return lower.size() <= 2 || lower == "yes" || lower == "all";
}

std::string answer_value(const std::string& prompt, const std::string& text) {
  return prompt.empty() && text.find('=') == std::string::npos ? text : prompt + "=" + text;
}

std::string shown_answer(const PromptAnswer& answer, const Secrets& secrets) {
  const auto& [prompt, text] = answer;
  const bool is_choice = is_menu_choice(text) && !secrets.contains(text);
  // A PROMPT that has matched nothing may be the beginning of a password with an equals sign.
  const bool is_prompt = prompt.empty() || secrets.is_public(prompt) ||
                         (is_choice && text.find_first_not_of('=') != std::string::npos);
  if (!is_prompt) return kRedacted;
  return answer_value(prompt, is_choice || secrets.is_public(text) ? text : kRedacted);
}

}  // namespace

Answers::Answers(const Options& options) : secrets_(options.secrets.get()) {
  for (const PromptAnswer& answer : options.answers) {
    (answer.prompt.empty() ? in_order_ : named_).push_back(answer);
    if (mentions_secret(answer.prompt) && !is_menu_choice(answer.text)) secrets_->add(answer.text);
  }
}

std::optional<std::string> Answers::take(const std::string& prompt, bool hides_input) {
  const PromptAnswer* const answer = next_for(prompt);
  if (answer == nullptr) return std::nullopt;
  secrets_->declare_public(answer->prompt);
  if (hides_input || (mentions_secret(prompt) && !is_menu_choice(answer->text)))
    secrets_->add(answer->text);
  return answer->text;
}

const PromptAnswer* Answers::next_for(const std::string& prompt) {
  for (const PromptAnswer& answer : named_) {
    if (failsim::folded(prompt).find(failsim::folded(answer.prompt)) != std::string::npos)
      return &answer;
  }
  if (in_order_.empty()) return nullptr;
  return &in_order_[std::min(taken_++, in_order_.size() - 1)];
}

std::vector<std::string> shown_answers(const Options& options) {
  std::vector<std::string> shown;
  shown.reserve(options.answers.size());
  for (const PromptAnswer& answer : options.answers)
    shown.push_back(shown_answer(answer, *options.secrets));
  return shown;
}

bool adopt_shown_answers(const Options& options, const std::vector<std::string>& shown) {
  const auto fits = [](const PromptAnswer& answer, const std::string& value) {
    return value == kRedacted || value == answer_value(answer.prompt, kRedacted) ||
           value == answer_value(answer.prompt, answer.text);
  };
  if (!std::ranges::equal(options.answers, shown, fits)) return false;
  for (std::size_t index = 0; index < shown.size(); ++index) {
    const PromptAnswer& answer = options.answers[index];
    if (shown[index] != kRedacted) options.secrets->declare_public(answer.prompt);
    if (!shown[index].ends_with(kRedacted)) options.secrets->declare_public(answer.text);
  }
  return true;
}

}  // namespace failsim::cli::sweep
