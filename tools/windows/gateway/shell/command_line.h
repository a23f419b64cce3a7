// Parses the Windows command line that a remote client sends, and determines whether it runs a
// PowerShell script, a script file or a cmd command.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cluster/base/error.h"

namespace failsim::remote {

struct Command {
  enum class Kind { kScript, kFile, kCmd };

  Kind kind = Kind::kCmd;
  std::string text;                         // the script, the path of the file, or the line for cmd
  std::vector<std::string> arguments = {};  // of the file
  bool has_errors_in_clixml = false;
  bool is_interactive = true;  // Prompts read their answers from standard input.

  bool is_read_from_input() const { return kind != Kind::kCmd && text == "-"; }
};

// Splits a command line into arguments by the rules of Windows.
std::vector<std::string> words_of_line(std::string_view line);

Result<Command> parse_command_line(std::string_view line);

}  // namespace failsim::remote
