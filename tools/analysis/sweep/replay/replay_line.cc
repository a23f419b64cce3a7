#include "tools/analysis/sweep/replay/replay_line.h"

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/analysis/sweep/program/answers.h"

namespace failsim::cli::sweep {

std::string pastable_word(std::string_view word) {
  if (as_one_line(word) == word) return shell_word(word);
  constexpr std::string_view kEscaped = "\t\n\r\\'";
  constexpr std::string_view kLetters = "tnr\\'";
  std::string quoted = "$'";
  for (const char character : word) {
    const auto byte = static_cast<unsigned char>(character);
    if (const std::size_t known = kEscaped.find(character); known != std::string_view::npos) {
      quoted += {'\\', kLetters[known]};
    } else if (byte < ' ' || byte > '~' ||
               byte == '!') {  // bash may expand a '!' from its history.
      quoted += '\\';
      for (const int shift : {6, 3, 0}) quoted += static_cast<char>('0' + (byte >> shift & 7));
    } else {
      quoted += character;
    }
  }
  return quoted + "'";
}

std::string replay_options(const Options& options) {
  std::string words;
  for (const std::string& answer : shown_answers(options))
    words += "--answer " + pastable_word(answer) + " ";
  return words + options.replay;
}

std::string replay_line(const Options& options, const std::string& name, const fs::path& report) {
  if (options.service)
    return "failsim run " + replay_options(options) + " --fault " + pastable_word(name);
  const fs::path as_typed = options.runs / report.filename();
  return "failsim fault sweep --only " + pastable_word(name) + " --baseline " +
         pastable_word(as_typed.string()) + " " + replay_options(options);
}

}  // namespace failsim::cli::sweep
