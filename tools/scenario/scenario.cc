#include "tools/scenario/scenario.h"

namespace failsim::scenario {

const Condition* condition_in(const Effect& effect) {
  if (const auto* expect = std::get_if<Expect>(&effect)) return &expect->condition;
  if (const auto* hold = std::get_if<Hold>(&effect)) return &hold->condition;
  return nullptr;
}

std::vector<const Effect*> effects_of(const Scenario& scenario) {
  std::vector<const Effect*> effects;
  effects.reserve(scenario.steps.size() + scenario.reactions.size());
  for (const Step& step : scenario.steps) effects.push_back(&step.effect);
  for (const Reaction& reaction : scenario.reactions) effects.push_back(&reaction.effect);
  return effects;
}

std::vector<const Action*> actions_of(const Scenario& scenario) {
  std::vector<const Action*> actions;
  for (const Effect* effect : effects_of(scenario)) {
    if (const auto* done = std::get_if<Do>(effect)) actions.push_back(&done->action);
  }
  return actions;
}

std::vector<const Condition*> conditions_of(const Scenario& scenario) {
  std::vector<const Condition*> conditions;
  for (const Step& step : scenario.steps) {
    if (step.when) conditions.push_back(&*step.when);
    if (const Condition* condition = condition_in(step.effect)) conditions.push_back(condition);
  }
  for (const Reaction& reaction : scenario.reactions) conditions.push_back(&reaction.when);
  return conditions;
}

}  // namespace failsim::scenario
