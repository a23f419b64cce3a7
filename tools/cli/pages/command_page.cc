// Generates docs/reference/commands.md: every command with its arguments and its HTTP equivalent.
#include <map>
#include <sstream>
#include <vector>

#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/replace.hpp>

#include "cluster/request/form.h"
#include "tools/cli/aliases.h"
#include "tools/cli/command_groups.h"
#include "tools/cli/pages/pages.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

// Escapes "|", which would end a cell of a Markdown table.
std::string cell(const std::string& text) {
  return boost::replace_all_copy(text, "|", "\\|");
}

// Returns the examples, which are indented for --help, as a fenced code block.
std::string as_code(const std::string& lines) {
  std::istringstream in(lines);
  std::string text;
  for (std::string line; std::getline(in >> std::ws, line);) text += line + "\n";
  return "```sh\n" + text + "```\n";
}

// Maps the name of each argument to its fields in the JSON body of the request.
std::map<std::string, std::string> json_names(const Verb& verb) {
  std::map<std::string, std::string> names;
  const request::Form* form = request::find_form(verb.path);
  if (form == nullptr) return names;
  for (const std::vector<request::Argument>* list : {&form->words, &form->options}) {
    for (const request::Argument& argument : *list) {
      std::string& name = names[argument.name()];
      for (const request::Field& field : argument.fields) {
        name += (name.empty() ? "" : ", ") + in_code(field.json);
      }
    }
  }
  if (form->asked.path().find("{}") != std::string::npos) names.erase(form->words.front().name());
  return names;
}

// Returns the first three cells of the argument's row in a table.
std::string cells(const Argument& argument, const std::string& meaning) {
  const std::string typed = argument.name + (argument.value.empty() ? "" : " " + argument.value);
  return "| " + in_code(cell(typed)) + " | " + in_code(cell(argument.fallback)) + " | " +
         cell(meaning) + " |";
}

struct OptionUse {
  const Verb* first = nullptr;  // the first command of the page that has the option
  int commands_without_field = 0;

  // The page describes a common option in one table. A row that names a JSON field is kept.
  bool is_common() const { return commands_without_field >= 6; }
};

// The key is the cells of an option, so options of one name with different meanings stay apart.
using OptionUses = std::map<std::string, OptionUse>;

OptionUses option_uses() {
  OptionUses uses;
  for (const CommandGroup& group : command_groups()) {
    for (const Verb* verb : runnable_commands(group)) {
      std::map<std::string, std::string> json = json_names(*verb);
      for (const Argument& argument : verb->arguments) {
        if (!argument.name.starts_with('-')) continue;
        OptionUse& use = uses[cells(argument, argument.help)];
        if (use.first == nullptr) use.first = verb;
        if (json[argument.name].empty()) ++use.commands_without_field;
      }
    }
  }
  return uses;
}

std::string same_as(const Verb& verb) {
  return "As for [" + in_code(verb.path) + "](#failsim-" +
         boost::replace_all_copy(verb.path, " ", "-") + ")";
}

std::string arguments(const Verb& verb, const OptionUses& uses) {
  constexpr std::size_t kLongestRepeatedHelp = 60;
  const bool has_form = request::find_form(verb.path) != nullptr;
  std::map<std::string, std::string> json = json_names(verb);
  std::string rows;
  std::string common;
  for (const Argument& argument : verb.arguments) {
    const std::string& field = json[argument.name];
    const auto use = uses.find(cells(argument, argument.help));
    const bool is_option = use != uses.end();
    if (is_option && use->second.is_common() && field.empty()) {
      common += (common.empty() ? "" : ", ") + in_code(argument.name);
      continue;
    }
    const bool is_described_above =
        is_option && use->second.first != &verb && argument.help.size() > kLongestRepeatedHelp;
    rows += cells(argument, is_described_above ? same_as(*use->second.first) : argument.help);
    rows += has_form ? " " + field + " |\n" : "\n";
  }
  std::string text;
  if (!rows.empty()) {
    text = "\n| argument | default | meaning |" + std::string(has_form ? " JSON field |" : "") +
           "\n|---|---|---|" + (has_form ? "---|" : "") + "\n" + rows;
  }
  if (!common.empty()) text += "\n[Common options](#common-options): " + common + ".\n";
  return text;
}

std::string section(const Verb& verb, const OptionUses& uses) {
  std::string text = "\n### failsim " + verb.path + "\n\n" + verb.help + ".\n";
  const std::string aliases = boost::join(aliases_of(verb.path), ", ");
  if (!aliases.empty()) text += "Also called: " + aliases + ".\n";
  if (const request::Form* form = request::find_form(verb.path)) {
    std::string path = form->asked.path();
    const std::size_t gap = path.find("{}");
    if (gap != std::string::npos) path.replace(gap, 2, form->words.front().name());
    text += "HTTP request: " + in_code(form->asked.method() + " " + path) + ".\n";
  }
  return text + "\n" + as_code(verb.examples) + arguments(verb, uses);
}

}  // namespace

std::string command_page() {
  std::string text = R"(# Commands

This page lists every `failsim` command, with the same text as `failsim help COMMAND`. The page is generated
by `failsim help --markdown commands`.

Every command accepts `--dir DIR` or `--cluster NAME` to select the cluster. Every command also accepts
`--output json` (or `-o json`), `--yes` and `--time-limit DURATION`. A list also accepts `-o csv`; see
[the command line](../how-to/command-line.md). A command that changes something also accepts `--request-id ID`.
The cluster performs a request only once, however often it is retried with the same ID.

If a command names several objects and one of them is unknown, the command does nothing. If all the named
objects exist and the command fails for one of them, the command continues with the others.

If a command sends a single request to the [HTTP API](http.md), this page also shows that request.
In a scenario file, each key or action takes the same arguments as the corresponding command. In JSON, durations are in
milliseconds, sizes in bytes, and rates in bytes per second.

## Common options

Many commands share these options. The section of each command names those that it accepts.

| argument | default | meaning |
|---|---|---|
)";
  const OptionUses uses = option_uses();
  for (const auto& [row, use] : uses) {
    if (use.is_common()) text += row + "\n";
  }
  for (const CommandGroup& group : command_groups()) {
    text += "\n## " + group.title + "\n";
    for (const Verb* verb : runnable_commands(group)) text += section(*verb, uses);
  }
  return text;
}

}  // namespace failsim::cli
