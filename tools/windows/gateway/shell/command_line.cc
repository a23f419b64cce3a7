#include "tools/windows/gateway/shell/command_line.h"

#include <algorithm>
#include <utility>

#include "cluster/property/utf16.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

constexpr int kMostWrappers = 4;

// Of powershell.exe. Any beginning of a name will do that is not shorter than `shortest`.
struct Switch {
  std::string_view name;
  std::size_t shortest;
  bool takes_value;
  std::string_view alias = {};
};

constexpr Switch kSwitches[] = {{"Command", 1, true},
                                {"EncodedCommand", 1, true, "ec"},
                                {"ExecutionPolicy", 2, true, "ep"},
                                {"File", 1, true},
                                {"InputFormat", 1, true, "if"},
                                {"Mta", 1, false},
                                {"NoExit", 3, false},
                                {"NoLogo", 3, false},
                                {"NonInteractive", 4, false},
                                {"NoProfile", 3, false},
                                {"OutputFormat", 1, true, "of"},
                                {"Sta", 1, false},
                                {"Version", 1, true},
                                {"WindowStyle", 1, true}};

const Switch* switch_in(std::string_view word) {
  if (word.size() < 2 || (word.front() != '-' && word.front() != '/')) return nullptr;
  word.remove_prefix(1);
  for (const Switch& one : kSwitches) {
    const bool is_it = word.size() >= one.shortest && begins_with_word(one.name, word);
    if (is_it || is_same_word(word, one.alias)) return &one;
  }
  return nullptr;
}

// With or without its folder and its ".exe".
bool is_program(std::string_view word, std::string_view name) {
  word.remove_prefix(word.find_last_of("\\/") + 1);
  return is_same_word(word, name) || is_same_word(word, std::string(name) + ".exe");
}

// What stands behind "cmd /c", without the quotes around all of it; else the line itself.
std::string_view behind_cmd(std::string_view line) {
  const std::size_t blank = std::min(line.find(' '), line.size());
  std::string_view rest = trimmed(line.substr(blank));
  if (!is_program(line.substr(0, blank), "cmd") || !begins_with_word(rest, "/c")) return line;
  rest = trimmed(rest.substr(2));
  const bool is_quoted = rest.size() >= 2 && rest.front() == '"' && rest.back() == '"';
  return is_quoted ? rest.substr(1, rest.size() - 2) : rest;
}

// Ansible begins with "chcp.com 65001 > $null ;" over SSH, where all is UTF-8 anyway.
std::string_view behind_chcp(std::string_view line) {
  const std::size_t end = std::min(line.find(" ; "), line.find("&& "));
  return line.starts_with("chcp.com 65001 ") && end != line.npos ? line.substr(end + 3) : line;
}

Result<std::string> decoded_script(const std::string& word) {
  if (const auto bytes = bytes_of_base64(word)) {
    if (auto text = utf8_of_utf16le(*bytes)) return text;
  }
  return Error{Code::kInvalidParameter, "-EncodedCommand is not properly encoded.",
               "Give base64 of the script in UTF-16LE."};
}

// Of the words behind the program.
Result<Command> powershell_command(const std::vector<std::string>& words) {
  Command command{Command::Kind::kScript, "-"};
  bool is_encoded = false;
  bool wants_text = false;
  for (auto word = words.begin() + 1; word != words.end(); ++word) {
    const Switch* const found = switch_in(*word);
    if (found != nullptr && found->name == "NonInteractive") command.is_interactive = false;
    if (found != nullptr && !found->takes_value) continue;
    if (found != nullptr && ++word == words.end()) {
      return Error{Code::kInvalidParameter, "-" + std::string(found->name) + " has no value.", ""};
    }
    if (found == nullptr || found->name == "Command") {
      command.text = *word;
      while (++word != words.end()) command.text += " " + *word;
      return command;
    }
    if (found->name == "File") {
      command.kind = Command::Kind::kFile;
      command.text = *word;
      command.arguments.assign(word + 1, words.end());
      return command;
    }
    if (found->name == "OutputFormat") wants_text = is_same_word(*word, "Text");
    if (found->name == "EncodedCommand") {
      Result<std::string> script = decoded_script(*word);
      if (!script) return script.error();
      command.text = script.take();
      is_encoded = true;
    }
  }
  command.has_errors_in_clixml = is_encoded && !wants_text;
  return command;
}

bool calls_powershell(const std::vector<std::string>& words) {
  return !words.empty() && (is_program(words[0], "powershell") || is_program(words[0], "pwsh"));
}

}  // namespace

std::vector<std::string> words_of_line(std::string_view line) {
  std::vector<std::string> words;
  bool is_in_word = false;
  bool is_quoted = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (!is_quoted && (line[i] == ' ' || line[i] == '\t')) {
      is_in_word = false;
      continue;
    }
    if (!std::exchange(is_in_word, true)) words.emplace_back();
    std::string& word = words.back();
    if (line[i] == '\\') {
      // Before a quote two stand for one, and one that is left over makes the quote a letter.
      const std::size_t end = std::min(line.find_first_not_of('\\', i), line.size());
      const std::size_t count = end - i;
      const bool is_before_quote = line.substr(end).starts_with('"');
      word.append(is_before_quote ? count / 2 : count, '\\');
      i = end - 1;
      if (is_before_quote && count % 2 == 1) word += line[++i];
    } else if (line[i] != '"') {
      word += line[i];
    } else if (is_quoted && line.substr(i + 1).starts_with('"')) {
      word += line[++i];
    } else {
      is_quoted = !is_quoted;
    }
  }
  return words;
}

Result<Command> parse_command_line(std::string_view line) {
  Command command{Command::Kind::kCmd, std::string(behind_cmd(behind_chcp(trimmed(line))))};
  // Ansible encodes a line that calls PowerShell with an encoded script once more.
  for (int wrappers = 0; wrappers < kMostWrappers; ++wrappers) {
    const std::vector<std::string> words = words_of_line(trimmed(command.text));
    if (!calls_powershell(words)) break;
    Result<Command> inner = powershell_command(words);
    const bool is_wrapped = wrappers > 0;
    if (is_wrapped && (!inner || !inner.value().has_errors_in_clixml)) break;
    if (!inner) return inner;
    command = inner.take();
  }
  return command;
}

}  // namespace failsim::remote
