// Generates the manual page failsim(1) from the command declarations, for `failsim help --man`.
#include <sstream>

#include "tools/cli/command_groups.h"
#include "tools/cli/exit_codes.h"
#include "tools/cli/pages/pages.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

// Escapes text for troff: backslashes, hyphens, and a dot or quote at the start of a line.
std::string man_text(const std::string& text) {
  std::string result;
  for (const char character : text) {
    const bool begins_line = result.empty() || result.back() == '\n';
    if (begins_line && (character == '.' || character == '\'')) result += "\\&";
    if (character == '\\') {
      result += "\\e";
    } else if (character == '-') {
      result += "\\-";
    } else {
      result += character;
    }
  }
  return result;
}

std::string man_bold(const std::string& text) {
  return "\\fB" + man_text(text) + "\\fR";
}

std::string man_entry(const std::string& tag, const std::string& text) {
  return ".TP\n" + tag + "\n" + man_text(text) + "\n";
}

std::string man_synopsis(const Verb& verb) {
  std::string text = man_bold("failsim " + verb.path);
  bool has_options = false;
  for (const Argument& argument : verb.arguments) {
    if (argument.name.starts_with('-')) {
      has_options = true;
    } else {
      text += " \\fI" + man_text(argument.name) + "\\fR";
    }
  }
  return text + (has_options ? " [\\fIoption\\fR ...]" : "") + "\n";
}

std::string man_section(const Verb& verb) {
  std::string text = ".SS " + man_text(verb.path) + "\n" + man_synopsis(verb) + ".PP\n" +
                     man_text(verb.help) + ".\n";
  for (const Argument& argument : verb.arguments) {
    const std::string value =
        argument.value.empty() ? "" : " \\fI" + man_text(argument.value) + "\\fR";
    const std::string fallback = argument.fallback.empty() ? "" : " [" + argument.fallback + "]";
    text += man_entry(man_bold(argument.name) + value, argument.help + fallback);
  }
  if (verb.examples.empty()) return text;
  std::istringstream examples(verb.examples);
  text += ".PP\n.nf\n";
  for (std::string line; std::getline(examples, line);) text += man_text(line) + "\n";
  return text + ".fi\n";
}

}  // namespace

std::string man_page() {
  std::string text =
      ".TH FAILSIM 1 \"\" \"failsim " FAILSIM_VERSION
      "\" \"User Commands\"\n"
      ".SH NAME\n"
      "failsim \\- a failover cluster you can break\n"
      ".SH SYNOPSIS\n"
      ".B failsim\n"
      "[\\fIglobal option\\fR ...] \\fIcommand\\fR [\\fIargument\\fR ...]\n"
      ".SH DESCRIPTION\n"
      "Runs a failover cluster of simulated Hyper\\-V virtual machines on this machine. The nodes "
      "are real processes that live\\-migrate the VMs, fail them over, and accept injected faults. "
      "The same cluster also runs as a deterministic simulation in virtual time.\n";
  text += ".PP\n.nf\n" +
          man_text(
              "  failsim up --detach\n  failsim vm create web --start\n"
              "  failsim migrate web --to node-2\n  failsim down\n") +
          ".fi\n.SH GLOBAL OPTIONS\n";
  text += man_entry(man_bold("--dir") + " \\fIDIR\\fR", "The directory of the cluster");
  text += man_entry(man_bold("--cluster") + " \\fINAME\\fR",
                    "The name of a running cluster (or FAILSIM_CLUSTER)");
  text += man_entry(man_bold("-o, --output") + " \\fIFORMAT\\fR",
                    "The output format: text, json, or csv for a list [text]");
  text += man_entry(man_bold("--time-limit") + " \\fIDURATION\\fR",
                    "How long to wait for a response from the cluster [30s]");
  text += man_entry(man_bold("--request-id") + " \\fIID\\fR",
                    "Retry the request with this ID; the cluster performs it only once");
  text += man_entry(man_bold("-y, --yes"), "Do not ask before a dangerous step");
  text += ".SH COMMANDS\n";
  for (const CommandGroup& group : command_groups()) {
    for (const Verb* verb : runnable_commands(group)) text += man_section(*verb);
  }
  text += ".SH EXIT STATUS\n";
  for (const ExitCode& code : exit_codes()) {
    text += man_entry(man_bold(std::to_string(code.number)), std::string(code.meaning));
  }
  return text + ".SH FILES\n" +
         man_entry("\\fI~/.local/state/failsim/NAME\\fR",
                   "The directory of a cluster that was started without --dir");
}

}  // namespace failsim::cli
