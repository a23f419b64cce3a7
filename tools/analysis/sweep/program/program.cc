#include "tools/analysis/sweep/program/program.h"

#include <cstdlib>

#include <boost/algorithm/string/trim.hpp>
#include <poll.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"

namespace failsim::cli::sweep {

std::string ending_text(const ProgramEnd& end) {
  if (end.exit) {
    const std::string last = last_line_of(end.output);
    return "exited with " + std::to_string(*end.exit) + (last.empty() ? "" : ": " + last);
  }
  if (!end.stop_detail.empty()) return end.stop_detail;
  if (end.stopped == StopReason::kPrompt)
    return "asked the operator" + (end.prompt.empty() ? "" : ": " + last_line_of(end.prompt));
  if (end.stopped == StopReason::kKilled) return "was killed";
  return "did not end within " + show_duration_ms(static_cast<std::uint64_t>(end.limit.count()));
}

std::string in_front_of(const char* variable, const std::string& value, char separator) {
  const char* const present = std::getenv(variable);
  return present == nullptr || *present == '\0' ? value : value + separator + present;
}

ProgramEnd run_program(const std::vector<std::string>& words, const Environment& environment,
                       std::chrono::milliseconds limit, const std::stop_token& stop) {
  constexpr std::chrono::milliseconds kStopInterval{100};
  using Clock = std::chrono::steady_clock;
  const Clock::time_point began = Clock::now();
  ProgramEnd end;
  end.limit = limit;
  GuardedProgram program(words, environment);
  while (!end.exit && end.duration < limit && end.output.size() <= kMostOutputBytes &&
         !stop.stop_requested()) {
    pollfd readable{program.output(), POLLIN, 0};
    ::poll(&readable, 1, static_cast<int>(std::min(limit - end.duration, kStopInterval).count()));
    end.exit = program.read(end.output);
    end.duration = std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - began);
  }
  if (!end.exit) end.stopped = end.duration < limit ? StopReason::kFlood : StopReason::kTimeLimit;
  return end;
}

std::string printable(const std::string& output) {
  std::string text;
  for (std::size_t at = 0; at < output.size(); ++at) {
    if (output.compare(at, 2, "\x1b[") == 0) {
      at = output.find_first_not_of("0123456789;?", at + 2);
      if (at == std::string::npos) break;
    } else if (output[at] != '\r') {
      text += output[at] == '\t' ? ' ' : output[at];
    }
  }
  return as_lines(text);
}

std::vector<std::string> end_of_log(const std::string& log) {
  constexpr std::size_t kLines = 20;
  constexpr std::size_t kColumns = 300;
  constexpr std::size_t kBytes = 32 << 10;
  std::string text = printable(log.substr(log.size() - std::min(log.size(), kBytes)));
  std::vector<std::string> lines;
  while (lines.size() < kLines) {
    text.erase(text.find_last_not_of(" \n") + 1);
    if (text.empty()) break;
    const std::size_t begin = text.rfind('\n') + 1;
    lines.insert(lines.begin(), cut_to_columns(text.substr(begin), kColumns));
    text.erase(begin);
  }
  return lines;
}

std::string last_line_of(const std::string& output) {
  constexpr std::size_t kColumns = 200;
  std::string text = boost::trim_copy(printable(output));
  // PowerShell prints the position and the category of an error below its message.
  if (text.find("+ FullyQualifiedErrorId", text.rfind('\n') + 1) != std::string::npos) {
    for (std::size_t end = text.rfind('\n'); end != std::string::npos; end = text.rfind('\n')) {
      const std::string line = boost::trim_copy(text.substr(end));
      if (!line.empty() && !line.starts_with('+') && !line.starts_with("At ")) break;
      text.resize(end);
    }
  }
  return cut_to_columns(boost::trim_copy(text.substr(text.rfind('\n') + 1)), kColumns);
}

}  // namespace failsim::cli::sweep
