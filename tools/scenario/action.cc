#include "tools/scenario/action.h"

#include <algorithm>
#include <optional>

#include "cluster/request/words.h"
#include "cluster/units.h"
#include "cluster/vm/lifecycle.h"

namespace failsim::scenario {
namespace {

using request::Argument;
using request::Form;

constexpr const char* kLauncherVerbs[] = {"node kill", "node start", "node stop"};

Argument argument(const char* name, pb::Takes takes) {
  Argument argument;
  argument.said.set_name(name);
  argument.said.set_takes(takes);
  return argument;
}

Argument switch_of(const char* name) {
  return argument(name, pb::TAKES_NOTHING);
}

Form form(const std::string& verb, std::vector<Argument> words,
          std::vector<Argument> options = {}) {
  Form form;
  form.asked.set_verb(verb);
  form.words = std::move(words);
  form.options = std::move(options);
  return form;
}

// Verbs that say a request in their own way, or none: those of nodes are the launcher's affair.
std::vector<Form> all_forms() {
  const Argument vm = argument("NAME", pb::TAKES_VM);
  const Argument node = argument("NODE", pb::TAKES_NODE);
  std::vector<Form> all = request::forms();
  for (std::uint32_t number = 0; number < kVmMethodCount; ++number) {
    const auto method = static_cast<VmMethod>(number);
    if (is_asked_for(method)) all.push_back(form("vm " + std::string(verb(method)), {vm}));
  }
  all.push_back(form("vm control", {vm, argument("CODE", pb::TAKES_TEXT)},
                     {argument("--to", pb::TAKES_NODE), argument("--action", pb::TAKES_TEXT)}));
  all.push_back(
      form("property set", {argument("OBJECT", pb::TAKES_TEXT), argument("NAME", pb::TAKES_TEXT),
                            argument("VALUE", pb::TAKES_TEXT)}));
  all.push_back(form("job request-state-change",
                     {argument("ID", pb::TAKES_TASK), argument("STATE", pb::TAKES_TEXT)},
                     {argument("--timeout", pb::TAKES_TEXT)}));
  all.push_back(form("node kill", {node}));
  all.push_back(
      form("node start", {node}, {switch_of("--force-quorum"), switch_of("--prevent-quorum")}));
  all.push_back(form("node stop", {node}));
  return all;
}

Error bad_action(std::string text, std::string next) {
  return {Code::kInvalidParameter, std::move(text), std::move(next)};
}

// ---- The line -----------------------------------------------------------------------------------

// The longest verb the words begin with.
const Form* verb_of(const std::vector<std::string>& words) {
  if (words.size() >= 2) {
    if (const Form* verb = find_action(words[0] + " " + words[1])) return verb;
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
};

std::optional<Error> Line::take_option(const Form& verb, Action& action) {
  std::string name = words_[next_];
  std::optional<std::string> value;
  if (const std::size_t equals = name.find('='); equals != std::string::npos) {
    value = name.substr(equals + 1);
    name = name.substr(0, equals);
  }
  const Argument* option = find_option(verb, name);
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
  if (word.starts_with("--")) return take_option(verb, action);
  if (action.words.size() == verb.words.size()) {
    return bad_action(
        "`" + verb.verb() + "` does not take the extra argument \"" + shortened(word) + "\".",
        "Leave it out.");
  }
  if (auto error = request::value_refused(verb.words[action.words.size()], word)) return error;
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
  if (action.words.size() < verb.words.size()) {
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
  const auto words = split_words(text, &offsets);
  if (!words) return words.error();
  const Form* verb = verb_of(words.value());
  if (verb == nullptr) return unknown_verb(words.value());
  return Line(words.value(), std::move(offsets), at).read(*verb);
}

}  // namespace failsim::scenario
