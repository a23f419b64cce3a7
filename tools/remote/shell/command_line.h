// The line that a client gives to Windows: which of it is for PowerShell, and how it is meant.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cluster/error.h"

namespace failsim::remote {

struct Command {
  enum class Kind { kScript, kFile, kCmd };

  Kind kind = Kind::kCmd;
  std::string text;                         // the script, the path of the file, or the line for cmd
  std::vector<std::string> arguments = {};  // of the file
  bool has_errors_in_clixml = false;

  bool is_read_from_input() const { return kind != Kind::kCmd && text == "-"; }
  // Whether it cannot begin before the client has sent all of its input.
  bool needs_input() const;
};

// The words of a line, as a program of Windows gets them.
std::vector<std::string> words_of_line(std::string_view line);

Result<Command> parse_command_line(std::string_view line);

}  // namespace failsim::remote
