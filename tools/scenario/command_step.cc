#include "tools/scenario/command_step.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "tools/scenario/fault_text.h"
#include "tools/scenario/own_names.h"

namespace failsim::scenario {
namespace {

// The words after the name of a command.
struct CommandArguments {
  // Removes the option with its value, and returns the value.
  std::optional<std::string> take(const std::string& option) {
    for (auto word = words.begin(); word != words.end(); ++word) {
      const bool is_separate = *word == option && word + 1 != words.end();
      if (!is_separate && !word->starts_with(option + "=")) continue;
      std::string value = is_separate ? word[1] : word->substr(option.size() + 1);
      words.erase(word, word + (is_separate ? 2 : 1));
      return value;
    }
    return std::nullopt;
  }
  bool has_option() const {
    return std::ranges::any_of(words,
                               [](const std::string& word) { return word.starts_with("--"); });
  }

  std::vector<std::string> words;
  const ClusterNames& names;
};

Error wrong_arguments(const std::string& usage) {
  return {Code::kInvalidParameter, "A step cannot use these arguments.", "Write it like: " + usage};
}

Result<Effect> inject_step(CommandArguments& arguments) {
  std::vector<std::string>& words = arguments.words;
  const std::optional<std::string> duration = arguments.take("--for");
  const bool is_survivable = std::erase(words, "--survivable") != 0;
  if (words.empty() || arguments.has_option())
    return wrong_arguments(
        "fault inject KIND TARGET [NAME=VALUE...] [--for DURATION] [--survivable]");
  if (duration) words.push_back("for=" + *duration);
  if (is_survivable) words.emplace_back("survivable");
  // As on the command line, the first word may contain the whole fault.
  std::string line = words.front();
  for (std::size_t i = 1; i < words.size(); ++i) line += " " + quoted_word(words[i]);
  Result<fault::Order> order = parse_fault(line, arguments.names);
  if (!order) return order.error();
  return Effect(Inject{order.take(), ""});
}

Result<Effect> heal_step(CommandArguments& arguments) {
  if (arguments.words == std::vector<std::string>{"--all"}) return Effect(Heal{});
  return Error{Code::kInvalidParameter,
               "A scenario heals one fault by its label, because its ID differs between runs.",
               "Write heal: LABEL, or add --all to heal every fault."};
}

Result<Effect> clear_step(CommandArguments& arguments) {
  return arguments.words.empty() ? Effect(Heal{}) : heal_step(arguments);
}

Result<Effect> pause_step(CommandArguments& arguments) {
  if (arguments.words.size() != 1) return wrong_arguments("time run DURATION");
  const Result<Duration> duration = parse_duration(arguments.words.front());
  if (!duration) return duration.error();
  return Effect(Pause{duration.value()});
}

Result<Effect> expect_step(CommandArguments& arguments) {
  const Result<Duration> timeout =
      parse_duration(arguments.take("--timeout").value_or(kDefaultWaitTimeout));
  if (!timeout) return timeout.error();
  if (arguments.words.empty() || arguments.has_option())
    return wrong_arguments("wait CONDITION [--timeout DURATION]");
  std::string text;
  for (const std::string& word : arguments.words) text += word + " ";
  Result<Condition> condition = parse_condition(text, nullptr, arguments.names);
  if (!condition) return condition.error();
  return Effect(Expect{condition.take(), timeout.value()});
}

constexpr std::pair<std::string_view, Result<Effect> (*)(CommandArguments&)> kStepCommands[] = {
    {"fault inject", inject_step},
    {"fault heal", heal_step},
    {"fault clear", clear_step},
    {"time run", pause_step},
    {"wait", expect_step}};

struct RefusedCommand {
  std::string_view name;
  const char* reason;
  const char* advice;
};
constexpr char kRewinds[] = "it discards the history on which the invariants are checked";
constexpr char kUsesSavedCluster[] = "a scenario cannot return to a saved cluster";
constexpr char kStartFromFile[] =
    "Write a second scenario, which can start from a cluster file with the key import.";
constexpr char kOwnsClock[] = "the scenario controls the clock";
constexpr char kUsePause[] = "Let time pass with pause: DURATION";
constexpr char kHasNoPrograms[] = "a scenario runs no programs in its VMs";
constexpr char kUsePytest[] = "Test your program with cluster.guest in pytest.";
constexpr RefusedCommand kRefusedCommands[] = {
    {"reset", kRewinds, kStartFromFile},
    {"restore", kRewinds, kStartFromFile},
    {"backup", kUsesSavedCluster, kStartFromFile},
    {"snapshot", kUsesSavedCluster, kStartFromFile},
    {"upgrade", "all nodes of a scenario already run this release",
     "Rehearse a rolling restart with node stop and node start."},
    {"guest run", kHasNoPrograms, kUsePytest},
    {"guest exec", kHasNoPrograms, kUsePytest},
    {"guest address", kHasNoPrograms, kUsePytest},
    {"guest logs", kHasNoPrograms, kUsePytest},
    {"guest stop", kHasNoPrograms, kUsePytest},
    {"time pause", kOwnsClock, kUsePause},
    {"time resume", kOwnsClock, kUsePause},
    {"task wait", "a scenario waits only for conditions",
     "Write expect: task(last).result == Success"},
};

// Removes the name of the command from the words, if they begin with it.
bool take_command_name(std::vector<std::string>& words, std::string_view name) {
  const std::ptrdiff_t count = std::ranges::count(name, ' ') + 1;
  if (std::ssize(words) < count || name != (count == 1 ? words[0] : words[0] + " " + words[1]))
    return false;
  words.erase(words.begin(), words.begin() + count);
  return true;
}

}  // namespace

Result<Effect> parse_command(const std::string& text, std::size_t& at, const ClusterNames& names) {
  Result<Action> action = parse_action(text, &at);
  if (action) {
    Do done{action.take(), Do::Answer::kAccepted, ""};
    use_own_names(done.action, names);
    return Effect(std::move(done));
  }
  auto words = split_shell_words(text);
  if (!words) return action.error();
  CommandArguments arguments{words.take(), names};
  take_command_name(arguments.words, "failsim");
  for (const auto& [name, convert] : kStepCommands) {
    if (take_command_name(arguments.words, name)) return convert(arguments);
  }
  for (const auto& [name, reason, advice] : kRefusedCommands) {
    if (!take_command_name(arguments.words, name)) continue;
    return Error{Code::kInvalidParameter,
                 "`" + std::string(name) + "` cannot be a step, because " + reason + ".", advice};
  }
  return action.error();
}

}  // namespace failsim::scenario
