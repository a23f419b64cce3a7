#include "tools/scenario/command_step.h"
#include "tools/scenario/step_reader.h"

#include <functional>
#include <optional>
#include <string>

#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "tools/scenario/fault_text.h"
#include "tools/scenario/field.h"

namespace failsim::scenario {
namespace {

// YAML aliases could otherwise nest steps without end, or multiply them.
constexpr std::size_t kDeepestHold = 4;
constexpr std::size_t kMostStepsInHolds = 10'000;

Error bad_step(std::string text, std::string next) {
  return {Code::kInvalidParameter, std::move(text), std::move(next)};
}

class StepReader {
 public:
  StepReader(const ClusterNames& names, Problems& problems) : names_(names), problems_(problems) {}

  // Appends the steps of a list. `depth` is the number of holds around the list.
  void add_steps(const YAML::Node& list, std::size_t depth, std::vector<Step>& steps);
  // Nothing if it could not be read.
  std::optional<Reaction> reaction(const YAML::Node& node);

 private:
  std::optional<Step> step(Mapping& mapping);
  void add_steps_of_hold(Mapping& hold, std::size_t depth, std::vector<Step>& steps);
  std::optional<Condition> condition(Mapping& from, const std::string& key);
  std::optional<Effect> effect(Mapping& step, Position& position);
  std::optional<Effect> action(Mapping& step);
  std::optional<Effect> injection(Mapping& step);
  std::optional<Effect> expectation(Mapping& step);
  std::optional<Effect> hold(Mapping& step);
  void only_beside(Mapping& step, const std::string& key, const std::string& beside);

  const ClusterNames& names_;
  Problems& problems_;
  std::size_t steps_in_holds_ = 0;
};

const std::vector<std::string_view> kEffects = {"do", "fault", "heal", "expect", "hold", "pause"};

std::optional<Condition> StepReader::condition(Mapping& from, const std::string& key) {
  const std::optional<std::string> text = from.text(key);
  if (!text) return std::nullopt;
  std::size_t at = 0;
  Result<Condition> parsed = parse_condition(*text, &at, names_);
  if (parsed) return parsed.take();
  problems_.add(from.take(key), parsed.error(), at);
  return std::nullopt;
}

std::optional<Effect> StepReader::action(Mapping& step) {
  const std::optional<std::string> text = step.text("do");
  if (!text) return std::nullopt;
  std::size_t at = 0;
  Result<Effect> parsed = parse_command(*text, at, names_);
  if (!parsed) {
    problems_.add(step.take("do"), parsed.error(), at);
    return std::nullopt;
  }
  Effect command = parsed.take();
  if (auto* inject = std::get_if<Inject>(&command)) {
    inject->label = step.text("label").value_or("");
  } else if (auto* done = std::get_if<Do>(&command)) {
    done->label = step.text("label").value_or("");
  } else {
    only_beside(step, "label", "fault");
  }
  if (!std::holds_alternative<Do>(command)) {
    if (step.has("refused") || step.has("answer")) {
      problems_.add(step.position(), "In a scenario, this command has no reply to check.",
                    "Remove 'refused' and 'answer'.");
    }
    return command;
  }
  Do done = std::get<Do>(std::move(command));
  if (step.has("refused") && step.has("answer")) {
    problems_.add(step.position(), "A step cannot have both 'refused' and 'answer'.",
                  "Remove one of them.");
  }
  if (const auto code = step.text("refused")) {
    done.answer = Do::Answer::kRefused;
    const Result<Code> named = parse_error_code(*code);
    if (named) done.code = code_name(named.value());
    if (!named && *code != "any") problems_.add(step.take("refused"), named.error());
  }
  if (const auto answer = step.text("answer")) {
    done.answer = Do::Answer::kAny;
    if (*answer != "any") {
      problems_.add(step.take("answer"),
                    bad_step("An answer cannot be \"" + shortened(*answer) + "\".",
                             "Write answer: any, refused: CODE, or leave it out."));
    }
  }
  return done;
}

std::optional<Effect> StepReader::injection(Mapping& step) {
  const std::optional<std::string> text = step.text("fault");
  if (!text) return std::nullopt;
  Result<fault::Order> parsed = parse_fault(*text, names_);
  if (!parsed) {
    problems_.add(step.take("fault"), parsed.error());
    return std::nullopt;
  }
  return Inject{parsed.take(), step.text("label").value_or("")};
}

std::optional<Effect> StepReader::expectation(Mapping& step) {
  std::optional<Condition> asked = condition(step, "expect");
  if (!asked) return std::nullopt;
  Expect expect{std::move(*asked), 0};
  step.read("within", parse_duration, expect.within);
  return expect;
}

std::optional<Effect> StepReader::hold(Mapping& step) {
  std::optional<Condition> asked = condition(step, "hold");
  if (!asked) return std::nullopt;
  Hold hold{std::move(*asked), 0};
  step.read("for", parse_duration, hold.throughout);
  if (step.has("for") && step.has("during")) {
    problems_.add(step.position(), "A hold step cannot have both 'for' and 'during'.",
                  "Remove 'for', and end the steps under 'during' with a pause.");
  } else if (!step.has("for") && !step.has("during")) {
    problems_.add(step.position(), "A hold step needs a duration.", "Add one, such as for: 5s.");
  }
  return hold;
}

void StepReader::only_beside(Mapping& step, const std::string& key, const std::string& beside) {
  if (!step.has(key) || step.has(beside)) return;
  problems_.add(position_of(step.take(key)),
                "\"" + key + "\" can be used only with \"" + beside + "\".", "Leave it out here.");
}

std::optional<Effect> StepReader::effect(Mapping& step, Position& position) {
  std::string chosen;
  for (const std::string_view name : kEffects) {
    const std::string key(name);
    if (!step.has(key)) continue;
    if (!chosen.empty()) {
      problems_.add(position_of(step.take(key)),
                    "A step does one thing, and this one has \"" + chosen + "\" already.",
                    "Make \"" + key + "\" a step of its own.");
      return std::nullopt;
    }
    chosen = key;
  }
  if (chosen.empty()) {
    problems_.add(step.position(), "A step does nothing.",
                  "Add one of: " + list_of(kEffects) + ".");
    return std::nullopt;
  }
  position = position_of(step.take(chosen));
  only_beside(step, "refused", "do");
  only_beside(step, "answer", "do");
  if (chosen != "do") only_beside(step, "label", "fault");
  only_beside(step, "within", "expect");
  only_beside(step, "for", "hold");
  only_beside(step, "during", "hold");
  if (chosen == "do") return action(step);
  if (chosen == "fault") return injection(step);
  if (chosen == "expect") return expectation(step);
  if (chosen == "hold") return hold(step);
  if (chosen == "heal") {
    const std::optional<std::string> label = step.text("heal");
    if (!label) return std::nullopt;
    return Heal{*label == "all" ? "" : *label};
  }
  if (Pause pause; step.read("pause", parse_duration, pause.duration)) return pause;
  return std::nullopt;
}

std::optional<Step> StepReader::step(Mapping& mapping) {
  if (!mapping.is_valid()) return std::nullopt;
  Step read;
  mapping.read("at", parse_duration, read.at);
  if (mapping.has("when")) read.when = condition(mapping, "when");
  mapping.read("when-within", parse_duration, read.when_within);
  only_beside(mapping, "when-within", "when");
  std::optional<Effect> what = effect(mapping, read.position);
  mapping.finish({"at", "when", "when-within", "do", "refused", "answer", "fault", "label", "heal",
                  "expect", "within", "hold", "for", "during", "pause"});
  if (!what) return std::nullopt;
  read.effect = std::move(*what);
  return read;
}

std::optional<Reaction> StepReader::reaction(const YAML::Node& node) {
  Mapping mapping(node, "A reaction", problems_);
  if (!mapping.is_valid()) return std::nullopt;
  Reaction read;
  std::optional<Condition> when = condition(mapping, "when");
  if (!mapping.has("when")) {
    problems_.add(mapping.position(), "A reaction needs a condition.", "Add when: ...");
  }
  mapping.read("after", parse_duration, read.delay);
  const auto times = [](const std::string& text) { return parse_count(text, 1, 1000); };
  mapping.read("times", times, read.times);
  std::optional<Effect> what = effect(mapping, read.position);
  mapping.finish({"when", "after", "times", "do", "refused", "answer", "fault", "label", "heal"});
  if (!when || !what) return std::nullopt;
  if (mapping.has("do") &&
      (std::holds_alternative<Expect>(*what) || std::holds_alternative<Pause>(*what))) {
    problems_.add(read.position, "A reaction cannot wait.",
                  "Delay it with 'after', or make it a step.");
  }
  read.when = std::move(*when);
  read.effect = std::move(*what);
  return read;
}

// Calls `read_one` with each item of a list; `what` names the list.
void read_list(const YAML::Node& node, const std::string& what, Problems& problems,
               const std::function<void(const YAML::Node&)>& read_one) {
  if (!node.IsDefined()) return;
  if (!node.IsSequence()) {
    return problems.add(position_of(node), what + " have to be a list.", "Begin each with a dash.");
  }
  for (const YAML::Node& item : node) read_one(item);
}

// The hold is the last of `steps`.
void StepReader::add_steps_of_hold(Mapping& hold, std::size_t depth, std::vector<Step>& steps) {
  const YAML::Node list = hold.take("during");
  const auto refuse = [&](std::string text, std::string next) {
    problems_.add(position_of(list), std::move(text), std::move(next));
  };
  if (list.IsSequence() && list.size() == 0) return refuse("'during' has no steps.", "Add one.");
  if (steps_in_holds_ > kMostStepsInHolds) return;  // already reported
  steps_in_holds_ += list.size();
  if (depth == kDeepestHold || steps_in_holds_ > kMostStepsInHolds) {
    return refuse("Holds can be nested " + std::to_string(kDeepestHold) + " deep, and can span " +
                      std::to_string(kMostStepsInHolds) + " steps in all.",
                  "Join their conditions with 'and', or split the scenario.");
  }
  const std::size_t first = steps.size();
  add_steps(list, depth + 1, steps);
  std::get<Hold>(steps[first - 1].effect).steps = steps.size() - first;
}

void StepReader::add_steps(const YAML::Node& list, std::size_t depth, std::vector<Step>& steps) {
  read_list(list, "The steps", problems_, [&](const YAML::Node& item) {
    Mapping mapping(item, "A step", problems_);
    std::optional<Step> read = step(mapping);
    if (!read) return;
    steps.push_back(std::move(*read));
    const bool is_hold = std::holds_alternative<Hold>(steps.back().effect);
    if (is_hold && mapping.has("during")) add_steps_of_hold(mapping, depth, steps);
  });
}

}  // namespace

std::vector<Step> read_steps(const YAML::Node& node, const ClusterNames& names,
                             Problems& problems) {
  std::vector<Step> steps;
  StepReader(names, problems).add_steps(node, 0, steps);
  return steps;
}

std::vector<Reaction> read_reactions(const YAML::Node& node, const ClusterNames& names,
                                     Problems& problems) {
  StepReader reader(names, problems);
  std::vector<Reaction> reactions;
  read_list(node, "The reactions", problems, [&](const YAML::Node& item) {
    if (auto read = reader.reaction(item)) reactions.push_back(std::move(*read));
  });
  return reactions;
}

}  // namespace failsim::scenario
