#include "tools/scenario/action.h"

#include <algorithm>
#include <optional>

#include "cluster/base/units.h"
#include "cluster/request/commands.h"
#include "cluster/request/words.h"
#include "tools/scenario/command_aliases.h"

namespace failsim::scenario {
namespace {

using request::Argument;
using request::Form;

constexpr const char* kLauncherVerbs[] = {"node kill", "node start", "node stop", "node restart",
                                          "node cancel-shutdown"};

// The other options of `down` and `up` describe a new cluster or the machine that it runs on.
std::vector<Form> all_forms() {
  std::vector<Form> all = request::command_forms();
  for (const auto& [verb, flag] : {std::pair("down", "--offline"), std::pair("up", "--detach"),
                                   std::pair("cluster stop", "--service"),
                                   std::pair("cluster start", "--service")}) {
    Form& form = all.emplace_back();
    form.asked.set_verb(verb);
    pb::ArgumentOptions& option = form.options.emplace_back().said;
    option.set_name(flag);
    option.set_takes(pb::TAKES_NOTHING);
  }
  return all;
}

Error bad_action(std::string text, std::string next) {
  return {Code::kInvalidParameter, std::move(text), std::move(next)};
}

// ---- The line -----------------------------------------------------------------------------------

// Replaces an alias with its command. The new words get the offset of the alias.
void expand_alias(std::vector<std::string>& words, std::vector<std::size_t>& offsets) {
  static const std::vector<Alias> kAliases = [] {
    std::vector<std::string> paths;
    for (const Form& form : action_forms()) paths.push_back(form.verb());
    return aliases_for(paths);
  }();
  if (words.size() < 2) return;
  const auto alias = std::ranges::find(kAliases, words[0] + " " + words[1], &Alias::name);
  if (alias == kAliases.end()) return;
  const std::vector<std::string> command = split_words(alias->path + " " + alias->flag).take();
  const std::size_t offset = offsets.front();
  words.insert(words.erase(words.begin(), words.begin() + 2), command.begin(), command.end());
  offsets.insert(offsets.erase(offsets.begin(), offsets.begin() + 2), command.size(), offset);
}

// The longest verb the words begin with.
const Form* verb_of(const std::vector<std::string>& words) {
  if (words.size() >= 2) {
    const Form* verb = find_action(words[0] + " " + words[1]);
    if (verb != nullptr && (!request::may_be_name_of_vm(verb->verb()) ||
                            request::is_migration_subcommand(std::span(words).subspan(1)))) {
      return verb;
    }
  }
  return words.empty() ? nullptr : find_action(words[0]);
}

Error unknown_verb(const std::vector<std::string>& words) {
  if (words.empty())
    return bad_action("An action is missing.", "Write it like: migrate web --to node-2");
  std::vector<std::string_view> known;
  for (const Form& form : action_forms()) known.push_back(form.verb());
  const std::string typed = words.size() > 1 ? words[0] + " " + words[1] : words[0];
  std::string next = did_you_mean(typed, known, "");
  if (next.empty())
    next = did_you_mean(words[0], known, "The actions are: " + list_of(known) + ".");
  return bad_action("\"" + shortened(typed) + "\" is not an action that a scenario can run.", next);
}

const Argument* find_option(const Form& verb, std::string_view name) {
  for (const Argument& option : verb.options) {
    if (option.name() == name) return &option;
  }
  return nullptr;
}

Error unknown_option(const Form& verb, const std::string& typed) {
  if (typed == "--wait" || typed == "--no-wait") {
    return bad_action(
        "A scenario never waits for a task, so " + typed + " is not needed.",
        "Add an expect step for the result, for example: task(last).result == Success");
  }
  if (typed == "--all" || typed == "--where") {
    return bad_action(
        "A scenario cannot use " + typed + ", because its objects are checked before it runs.",
        "Name the objects.");
  }
  if (verb.verb() == "migrate" && (typed == "--check" || typed == "--dry-run")) {
    return bad_action("A scenario cannot use " + typed + ", which only prints a forecast.",
                      "Leave it out. To expect a refusal, add refused: any");
  }
  std::vector<std::string_view> known;
  for (const Argument& option : verb.options) known.push_back(option.name());
  const std::string list =
      known.empty() ? "It has no options." : "Its options are: " + list_of(known) + ".";
  return bad_action("`" + verb.verb() + "` has no option \"" + shortened(typed) + "\".",
                    did_you_mean(typed, known, list));
}

// Reads the words of a line one after another; `at` follows.
class Line {
 public:
  Line(const std::vector<std::string>& words, std::vector<std::size_t> offsets, std::size_t* at)
      : words_(words), offsets_(std::move(offsets)), at_(at) {}

  Result<Action> read(const Form& verb);

 private:
  std::optional<Error> take(const Form& verb, Action& action);
  std::optional<Error> take_option(const Form& verb, Action& action);
  void note() {
    if (at_ != nullptr && next_ < offsets_.size()) *at_ = offsets_[next_];
  }

  const std::vector<std::string>& words_;
  const std::vector<std::size_t> offsets_;
  std::size_t* at_;
  std::size_t next_ = 0;
  bool takes_options_ = true;  // until the word "--"
};

std::optional<Error> Line::take_option(const Form& verb, Action& action) {
  std::string name = words_[next_];
  std::optional<std::string> value;
  if (const std::size_t equals = name.find('='); equals != std::string::npos) {
    value = name.substr(equals + 1);
    name = name.substr(0, equals);
  }
  const Argument* option = find_option(verb, name);
  if (option == nullptr && words_[next_] == "--no-wait") {
    ++next_;  // no action waits for its task
    return std::nullopt;
  }
  if (option == nullptr) return unknown_option(verb, name);
  if (action.has(name)) return bad_action(name + " is given twice.", "Give it once.");
  if (option->is_flag()) {
    if (value) return bad_action(name + " takes no value.", "Remove the value.");
    action.options[name] = "";
    ++next_;
    return std::nullopt;
  }
  if (!value) {
    if (next_ + 1 == words_.size()) return bad_action(name + " needs a value.", "Add it.");
    value = words_[++next_];
    note();
  }
  if (auto error = request::value_refused(*option, *value)) return error;
  action.options[name] = *value;
  ++next_;
  return std::nullopt;
}

std::optional<Error> Line::take(const Form& verb, Action& action) {
  note();
  const std::string& word = words_[next_];
  if (takes_options_ && word == "--") {
    takes_options_ = false;
    ++next_;
    return std::nullopt;
  }
  if (takes_options_ && word.starts_with("--")) return take_option(verb, action);
  const bool takes_several = !verb.words.empty() && verb.words.back().said.several();
  if (action.words.size() == verb.words.size() && !takes_several) {
    return bad_action(
        "`" + verb.verb() + "` does not take the extra argument \"" + shortened(word) + "\".",
        "Leave it out.");
  }
  const Argument& argument = verb.words[std::min(action.words.size(), verb.words.size() - 1)];
  if (auto error = request::value_refused(argument, word)) return error;
  action.words.push_back(word);
  ++next_;
  return std::nullopt;
}

Result<Action> Line::read(const Form& verb) {
  Action action;
  action.verb = verb.verb();
  next_ = static_cast<std::size_t>(std::count(action.verb.begin(), action.verb.end(), ' ')) + 1;
  while (next_ < words_.size()) {
    if (auto error = take(verb, action)) return *error;
  }
  if (at_ != nullptr) *at_ = 0;
  const bool has_default_name = action.verb == "node add";
  if (action.words.size() < verb.words.size() && !has_default_name) {
    const std::string missing = verb.words[action.words.size()].name();
    return bad_action("`" + action.verb + "` needs " + missing + ".", "Add it.");
  }
  return action;
}

}  // namespace

bool is_of_launcher(std::string_view verb) {
  return std::find(std::begin(kLauncherVerbs), std::end(kLauncherVerbs), verb) !=
         std::end(kLauncherVerbs);
}

bool is_of_cluster(std::string_view verb) {
  return verb == "down" || verb == "up" || verb == "cluster stop" || verb == "cluster start";
}

const std::vector<Form>& action_forms() {
  static const std::vector<Form> kForms = all_forms();
  return kForms;
}

const Form* find_action(std::string_view verb) {
  const auto found = std::find_if(action_forms().begin(), action_forms().end(),
                                  [verb](const Form& form) { return form.verb() == verb; });
  return found == action_forms().end() ? nullptr : &*found;
}

Result<Action> parse_action(std::string_view text, std::size_t* at) {
  if (at != nullptr) *at = 0;
  std::vector<std::size_t> offsets;
  auto split = split_shell_words(text, &offsets);
  if (!split) return split.error();
  std::vector<std::string> words = split.take();
  if (!words.empty() && words.front() == "failsim") {
    words.erase(words.begin());
    offsets.erase(offsets.begin());
  }
  expand_alias(words, offsets);
  const Form* verb = verb_of(words);
  if (verb == nullptr) return unknown_verb(words);
  return Line(words, std::move(offsets), at).read(*verb);
}

std::string action_text(const Action& action) {
  std::vector<std::string> options;
  for (const auto& [name, value] : action.options) {
    options.push_back(name);
    if (!find_option(*find_action(action.verb), name)->is_flag()) options.push_back(value);
  }
  // A word such as "--x", or "cancel" after `migrate`, would not be read as an argument.
  const bool needs_separator =
      std::any_of(action.words.begin(), action.words.end(), [&action](const std::string& word) {
        return word.starts_with("--") || find_action(action.verb + " " + word) != nullptr;
      });
  if (needs_separator) options.emplace_back("--");
  std::vector<std::string> words = action.words;
  words.insert(needs_separator ? words.begin() : words.end(), options.begin(), options.end());
  return words.empty() ? action.verb : action.verb + " " + join_shell_words(words);
}

}  // namespace failsim::scenario
