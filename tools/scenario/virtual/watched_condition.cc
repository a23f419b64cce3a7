#include "tools/scenario/virtual/watched_condition.h"

#include <algorithm>
#include <utility>

#include "cluster/base/units.h"
#include "tools/scenario/field.h"

namespace failsim::scenario {
namespace {

WatchedCondition::Input input_of(const Operand& operand) {
  using enum WatchedCondition::Input;
  const std::string& subject = operand.subject;
  const std::string& field = operand.field;
  // The operands inside a count are judged by themselves.
  if (operand.counted || subject == "property") return kAgreedState;
  if (subject == "task" && !parse_count(operand.object, 1, UINT64_MAX)) return kAnything;
  const Field* const known = find_field(subject, field);
  if (known != nullptr && known->property != nullptr && known->property->is_ticking)
    return kAnything;
  if (known != nullptr && known->of != nullptr) return kAgreedState;
  if (subject == "migration" && field != "round") return kAgreedState;
  const bool is_leadership = field == "role" || field == "leads" || field == "leader";
  return is_leadership || subject == "fault" ? kTrace : kAnything;
}

}  // namespace

WatchedCondition::WatchedCondition(const Condition& condition, const VirtualObserver& view,
                                   Look look)
    : condition_(&condition), view_(&view), look_(std::move(look)) {
  for (const Operand* operand : operands_of(condition)) {
    input_ = std::max(input_, input_of(*operand));
  }
  for (const Condition& part : condition.operands) parts_.emplace_back(part, view, look_);
}

bool WatchedCondition::holds() {
  if (may_have_changed()) holds_ = evaluate();
  return holds_;
}

bool WatchedCondition::evaluate() {
  const auto part_holds = [](WatchedCondition& part) { return part.holds(); };
  switch (condition_->form) {
    case Condition::Form::kNot:
      return !parts_.front().holds();
    case Condition::Form::kAnd:
      return std::ranges::all_of(parts_, part_holds);
    case Condition::Form::kOr:
      return std::ranges::any_of(parts_, part_holds);
    default:
      return scenario::holds(*condition_, look_);
  }
}

bool WatchedCondition::may_have_changed() {
  if (input_ == Input::kAnything) return true;
  const std::uint64_t trace = view_->trace();
  if (std::exchange(trace_, trace) == trace) return false;
  if (input_ == Input::kTrace) return true;
  const VirtualObserver::StateVersion state = view_->state_version();
  return std::exchange(state_, state) != state;
}

}  // namespace failsim::scenario
