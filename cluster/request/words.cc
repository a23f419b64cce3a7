#include "cluster/request/words.h"

#include "cluster/base/units.h"

namespace failsim {
namespace {

constexpr std::string_view kShellBlanks = " \t\r\n";

// Appends the quoted text that starts at line[i] to `word`, and moves `i` past the closing quote.
// Returns false if the quote is not closed.
bool take_shell_quote(std::string_view line, std::size_t& i, std::string& word) {
  constexpr std::string_view kEscapable = "\"\\$`";
  const char quote = line[i++];
  for (; i < line.size() && line[i] != quote; ++i) {
    const bool escapes = quote == '"' && line[i] == '\\' && i + 1 < line.size() &&
                         kEscapable.find(line[i + 1]) != std::string_view::npos;
    if (escapes) ++i;
    word += line[i];
  }
  return i++ < line.size();
}

}  // namespace

Result<std::vector<std::string>> split_words(std::string_view line, std::vector<std::size_t>* at) {
  std::vector<std::string> words;
  std::size_t i = 0;
  while (true) {
    while (i < line.size() && line[i] == ' ') ++i;
    if (i == line.size()) return words;
    if (at != nullptr) at->push_back(i);
    std::string word;
    while (i < line.size() && line[i] != ' ') {
      if (line[i] != '"') {
        word += line[i++];
        continue;
      }
      const std::size_t close = line.find('"', i + 1);
      if (close == std::string_view::npos) {
        return Error{Code::kInvalidParameter, "A quote is not closed.", "Close it with \"."};
      }
      word += line.substr(i + 1, close - i - 1);
      i = close + 1;
    }
    words.push_back(std::move(word));
  }
}

std::string quoted_word(const std::string& word) {
  const bool is_plain = !word.empty() && word.find(' ') == std::string::npos;
  return is_plain ? word : "\"" + word + "\"";
}

Result<std::vector<std::string>> split_shell_words(std::string_view line,
                                                   std::vector<std::size_t>* at) {
  std::vector<std::string> words;
  for (std::size_t i = line.find_first_not_of(kShellBlanks); i < line.size();
       i = line.find_first_not_of(kShellBlanks, i)) {
    if (at != nullptr) at->push_back(i);
    std::string& word = words.emplace_back();
    while (i < line.size() && kShellBlanks.find(line[i]) == std::string_view::npos) {
      const char letter = line[i];
      if (letter != '"' && letter != '\'') {
        if (letter == '\\' && i + 1 < line.size()) ++i;
        word += line[i++];
      } else if (!take_shell_quote(line, i, word)) {
        return Error{Code::kInvalidParameter, "A quote is not closed.",
                     std::string("Close it with ") + letter + ", or escape it with a backslash."};
      }
    }
  }
  return words;
}

std::string join_shell_words(const std::vector<std::string>& words) {
  std::string line;
  for (const std::string& word : words) {
    const bool is_plain = !word.empty() && word.find_first_of(kShellBlanks) == std::string::npos &&
                          word.find_first_of("'\"\\") == std::string::npos;
    if (!line.empty()) line += ' ';
    line += is_plain ? word : shell_word(word);
  }
  return line;
}

std::string did_you_mean(std::string_view typed, const std::vector<std::string_view>& known,
                         const std::string& otherwise) {
  const std::string near = nearest(typed, known);
  return near.empty() ? otherwise : "Did you mean \"" + near + "\"?";
}

std::string list_of(const std::vector<std::string_view>& words) {
  std::string list;
  for (const std::string_view word : words) {
    if (!list.empty()) list += ", ";
    list += word;
  }
  return list;
}

}  // namespace failsim
