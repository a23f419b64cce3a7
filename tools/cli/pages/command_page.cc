#include "tools/cli/pages/command_page.h"

#include <map>
#include <sstream>
#include <vector>

#include <boost/algorithm/string/join.hpp>

#include "cluster/request/form.h"
#include "tools/cli/aliases.h"
#include "tools/cli/command_groups.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

// Escapes "|", which would end a cell of a Markdown table.
std::string cell(std::string text) {
  for (std::size_t bar = text.find('|'); bar != std::string::npos; bar = text.find('|', bar + 2)) {
    text.insert(bar, "\\");
  }
  return text;
}

std::string code(const std::string& text) {
  return text.empty() ? "" : "`" + text + "`";
}

// Returns the examples, which are indented for --help, as a fenced code block.
std::string as_code(const std::string& lines) {
  std::istringstream in(lines);
  std::string text;
  for (std::string line; std::getline(in >> std::ws, line);) text += line + "\n";
  return "```sh\n" + text + "```\n";
}

// Maps the name of each argument to its fields in the JSON body of the request.
std::map<std::string, std::string> json_names(const request::Form& form) {
  std::map<std::string, std::string> names;
  for (const std::vector<request::Argument>* list : {&form.words, &form.options}) {
    for (const request::Argument& argument : *list) {
      std::string& name = names[argument.name()];
      for (const request::Field& field : argument.fields) {
        name += (name.empty() ? "" : ", ") + code(field.json);
      }
    }
  }
  if (form.asked.path().find("{}") != std::string::npos) names.erase(form.words.front().name());
  return names;
}

std::string arguments(const Verb& verb) {
  const request::Form* form = request::find_form(verb.path);
  std::map<std::string, std::string> json;
  if (form != nullptr) json = json_names(*form);
  std::string text = "| argument | default | meaning |" + std::string(form ? " JSON field |" : "") +
                     "\n|---|---|---|" + (form ? "---|" : "") + "\n";
  for (const Argument& argument : verb.arguments) {
    const std::string typed = argument.name + (argument.value.empty() ? "" : " " + argument.value);
    text += "| " + code(cell(typed)) + " | " + code(cell(argument.fallback)) + " | " +
            cell(argument.help) + " |";
    if (form != nullptr) text += " " + json[argument.name] + " |";
    text += "\n";
  }
  return text;
}

std::string section(const Verb& verb) {
  std::string text = "\n### failsim " + verb.path + "\n\n" + verb.help + ".\n";
  const std::string aliases = boost::join(aliases_of(verb.path), ", ");
  if (!aliases.empty()) text += "Also called: " + aliases + ".\n";
  if (const request::Form* form = request::find_form(verb.path)) {
    std::string path = form->asked.path();
    const std::size_t gap = path.find("{}");
    if (gap != std::string::npos) path.replace(gap, 2, form->words.front().name());
    text += "HTTP request: " + code(form->asked.method() + " " + path) + ".\n";
  }
  text += "\n" + as_code(verb.examples);
  if (!verb.arguments.empty()) text += "\n" + arguments(verb);
  return text;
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
)";
  for (const CommandGroup& group : command_groups()) {
    text += "\n## " + group.title + "\n";
    for (const Verb* verb : runnable_commands(group)) text += section(*verb);
  }
  return text;
}

}  // namespace failsim::cli
