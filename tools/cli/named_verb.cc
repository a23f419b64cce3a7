#include "tools/cli/named_verb.h"

#include <algorithm>
#include <cctype>
#include <functional>
#include <string_view>

#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/split.hpp>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/base/errors.h"
#include "tools/cli/aliases.h"
#include "tools/cli/command_groups.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

std::vector<std::string> option_names(const CLI::App* app) {
  std::vector<std::string> names;
  for (; app != nullptr; app = app->get_parent()) {
    for (const CLI::Option* option : app->get_options()) {
      for (const std::string& name : option->get_lnames()) names.push_back("--" + name);
      for (const std::string& name : option->get_snames()) names.push_back("-" + name);
    }
  }
  return names;
}

std::vector<std::string> verb_names(const CLI::App* app) {
  std::vector<std::string> names;
  for (const CLI::App* verb : app->get_subcommands(nullptr)) names.push_back(verb->get_name());
  return names;
}

bool is_one_of(const std::string& word, const std::vector<std::string>& known) {
  return std::find(known.begin(), known.end(), word) != known.end();
}

// "-3" is a value.
bool is_option(const std::string& word) {
  return word.size() > 1 && word[0] == '-' && !(word[1] >= '0' && word[1] <= '9');
}

bool takes_value(const CLI::App* app, const std::string& name) {
  for (; app != nullptr; app = app->get_parent()) {
    const CLI::Option* option = app->get_option_no_throw(name);
    if (option != nullptr) return option->get_items_expected_max() > 0;
  }
  return false;
}

// Returns true if one letter is missing, extra or wrong, or if two neighbours are swapped.
bool is_one_slip_apart(std::string_view typed, std::string_view word) {
  while (!typed.empty() && !word.empty() && typed.front() == word.front()) {
    typed.remove_prefix(1);
    word.remove_prefix(1);
  }
  while (!typed.empty() && !word.empty() && typed.back() == word.back()) {
    typed.remove_suffix(1);
    word.remove_suffix(1);
  }
  const bool is_swap =
      typed.size() == 2 && word.size() == 2 && typed[0] == word[1] && typed[1] == word[0];
  return is_swap || (typed.size() <= 1 && word.size() <= 1);
}

// A short word, or one with another first letter, may be a different word: "set" is not "reset".
bool is_misspelling(const std::string& typed, const std::string& word) {
  constexpr std::size_t kShortestUnambiguous = 5;
  return typed.size() >= kShortestUnambiguous && typed.front() == word.front() &&
         is_one_slip_apart(typed, word);
}

// Any command that is not listed here counts as dangerous, so a new command is safe by default.
bool is_harmless(const CLI::App* command) {
  static const std::vector<std::string> kReading = {"list", "show", "get",    "status", "events",
                                                    "logs", "help", "whatif", "wait",   "watch"};
  return command->get_require_subcommand_min() > 0 || is_one_of(command->get_name(), kReading);
}

std::string last_word_of(const std::string& path) {
  return path.substr(path.rfind(' ') + 1);
}

// A command that changes something is suggested only to a user who clearly meant to type it.
std::string command_meant(const std::string& typed, const CLI::App* app) {
  std::string meant;
  for (const CLI::App* command : app->get_subcommands(nullptr)) {
    const std::string& name = command->get_name();
    const bool is_near =
        is_one_slip_apart(typed, name) || (typed.size() > 2 && name.starts_with(typed));
    if (is_harmless(command) && is_near) return name;
    if (meant.empty() && is_misspelling(typed, name)) meant = name;
  }
  for (const scenario::Alias& alias : all_aliases()) {
    const std::string name = last_word_of(alias.name);
    const bool is_in_group = " " + alias.name == path_of(app) + " " + name;
    if (meant.empty() && is_in_group && is_misspelling(typed, name)) meant = name;
  }
  return meant;
}

std::string option_meant(const std::string& typed, const CLI::App* app) {
  static const std::vector<std::string> kDangerous = {
      "--all",     "--drain", "--force",     "--force-quorum", "--fresh",
      "--offline", "--purge", "--resources", "--rewrite",      "--yes"};
  std::vector<std::string> known = option_names(app);
  std::erase_if(known, [&typed](const std::string& name) {
    if (!name.starts_with("--")) return true;  // Every short option is near every other.
    return is_one_of(name, kDangerous) &&
           !(typed.starts_with("--") && is_misspelling(typed.substr(2), name.substr(2)));
  });
  return nearest(typed, std::vector<std::string_view>(known.begin(), known.end()));
}

bool description_has_word(const CLI::App* command, const std::string& word) {
  std::vector<std::string> words;
  boost::split(words, failsim::folded(command->get_description()),
               [](unsigned char letter) { return std::isalnum(letter) == 0; });
  return is_one_of(word, words);
}

void find_commands(const CLI::App* group, const std::function<bool(const CLI::App*)>& matches,
                   std::vector<std::string>& paths) {
  for (const CLI::App* command : group->get_subcommands(nullptr)) {
    if (matches(command)) paths.push_back(path_of(command).substr(1));
    find_commands(command, matches, paths);
  }
}

// Returns each command that has this flag, together with the flag.
std::vector<std::string> commands_with_flag(const std::string& name) {
  std::vector<std::string> commands;
  for (const Verb& verb : all_verbs()) {
    for (const Argument& argument : verb.arguments) {
      if (argument.kind == Argument::Kind::kFlag && argument.name.ends_with(name))
        commands.push_back(verb.path + " " + name);
    }
  }
  return commands;
}

// A user often knows the right word, but not its place. The word may name a subcommand, an alias or
// a flag. Only if it is none of these are the commands' descriptions searched.
std::vector<std::string> related_commands(const std::string& typed, const CLI::App* program) {
  constexpr std::size_t kMostRelated = 8;
  constexpr std::size_t kShortestKeyword = 4;
  const std::string word = failsim::folded(typed);
  std::vector<std::string> paths;
  // A noun such as "migration" also stands for its verb.
  const std::string verb = word.ends_with("ion") ? word.substr(0, word.size() - 3) + "e" : word;
  find_commands(
      program,
      [&](const CLI::App* one) { return one->get_name() == word || one->get_name() == verb; },
      paths);
  for (const scenario::Alias& alias : all_aliases()) {
    if (last_word_of(alias.name) == word) paths.push_back(alias.name);
  }
  if (paths.empty()) paths = commands_with_flag("--" + word);
  const auto is_described = [&](const CLI::App* one) {
    return one->get_require_subcommand_min() == 0 && description_has_word(one, word);
  };
  if (paths.empty() && word.size() >= kShortestKeyword) find_commands(program, is_described, paths);
  paths.resize(std::min(paths.size(), kMostRelated));
  return paths;
}

std::string hint_for_unknown(const std::string& word, const CLI::App* app) {
  const std::string meant = is_option(word) ? option_meant(word, app) : command_meant(word, app);
  if (!meant.empty()) return "Did you mean \"" + meant + "\"?";
  if (is_option(word) || verb_names(app).empty()) return "See: failsim" + path_of(app) + " --help";
  if (app->get_parent() != nullptr) return command_choices(app);
  const std::string related = boost::join(related_commands(word, app), ", ");
  return (related.empty() ? "" : "Related commands: " + related + ". ") + command_choices(app);
}

[[noreturn]] void unknown_word(const std::string& word, const CLI::App* app) {
  fail_usage("`failsim" + path_of(app) + "` has no " + (is_option(word) ? "option" : "command") +
                 " \"" + shortened(word) + "\".", hint_for_unknown(word, app));
}

}  // namespace

const CLI::App* named_verb(const CLI::App& program, int count, const char* const* words,
                           bool with_options) {
  const CLI::App* app = &program;
  for (int i = 1; i < count; ++i) {
    const std::string word = words[i];
    if (word == "--") break;
    if (is_option(word)) {
      const std::string name = word.substr(0, word.find('='));
      if (with_options && !is_one_of(name, option_names(app))) unknown_word(name, app);
      if (name == word && takes_value(app, name)) ++i;
      continue;
    }
    const std::vector<std::string> known = verb_names(app);
    if (known.empty()) continue;
    if (is_one_of(word, known)) {
      app = app->get_subcommand(word);
    } else if (app->get_require_subcommand_min() > 0) {
      unknown_word(word, app);
    }
  }
  return app;
}

const CLI::App* verb_called(const CLI::App& program, const std::vector<std::string>& names) {
  const CLI::App* app = &program;
  for (const std::string& name : names) {
    if (!is_one_of(name, verb_names(app))) unknown_word(name, app);
    app = app->get_subcommand(name);
  }
  return app;
}

std::string command_choices(const CLI::App* app) {
  const std::string help = ". See: failsim" + path_of(app) + " --help";
  if (app->get_parent() != nullptr) return "Its commands: " + boost::join(verb_names(app), ", ") + help;
  std::vector<std::string> names;
  for (const EverydayCommand& command : everyday_commands()) names.push_back(command.name);
  return "Everyday commands: " + boost::join(names, ", ") + help;
}

std::string path_of(const CLI::App* app) {
  std::string path;
  for (; app->get_parent() != nullptr; app = app->get_parent()) path = " " + app->get_name() + path;
  return path;
}

}  // namespace failsim::cli
