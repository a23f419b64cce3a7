// The user's program, which is a command or a PowerShell script.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backend/program/process_tree.h"

namespace failsim::cli::sweep {

class RunClock;
class Secrets;

inline constexpr std::size_t kMostOutputBytes = std::size_t{16} << 20;

enum class StopReason : std::uint8_t {
  kNone,
  kTimeLimit,
  kPrompt,
  kSpinning,
  kFlood,
  kKilled,
  kResourceLimit,
  kComputerOff
};

// This decides what a command finds on its standard input if no --answer is given.
enum class CommandInput : std::uint8_t {
  kStopsAtPrompt,
  kEndsWhenRead,  // The first reader finds the end of the file, even at a prompt.
  kEmpty
};

// The output from `offset` up to the next mark was written at this time of the RunClock.
struct OutputMark {
  std::size_t offset = 0;
  std::int64_t time_ns = 0;
};

// Virtual time has had to follow real time because of this wait.
struct RealTimeWait {
  std::string program;  // This is the name of the process. It is empty if that is unknown.
  std::string wait;     // Examples are "nanosleep" and "a connection to 127.0.0.1:5432".
};

struct ProgramEnd {
  // A signal gives 128 plus its number. A program that was stopped has no exit code.
  std::optional<int> exit;
  StopReason stopped = StopReason::kNone;
  std::string prompt;       // This is the question that had no answer.
  std::string stop_detail;  // If it is set, ending_text() returns it.
  bool has_met_end_of_input = false;
  std::set<std::string> answers = {};  // The prompts got these. They may be passwords.

  std::chrono::milliseconds limit{0};
  std::chrono::milliseconds duration{0};  // The RunClock measures this and the limit.
  std::chrono::milliseconds real_duration{0};
  // It is false on real processes, and if virtual time had to follow real time.
  bool is_time_exact = false;
  std::vector<RealTimeWait> real_time_waits;

  std::string output;  // It contains standard output and standard error.
  std::vector<OutputMark> output_marks;

  // These are known only for a script that has exited or has ended with its computer. They have
  // the messages of the first errors and warnings that it displayed.
  std::vector<std::string> errors;
  std::vector<std::string> warnings;
  // The program has used these, and failsim lacks them (missing_commands.h). They are known for any
  // program, however it has ended. The first copy also has those of the second.
  std::vector<std::string> missing_commands;
  // These nodes have booted, and a script has continued in their start-up tasks.
  std::vector<std::string> continued_on;
};

struct ProgramStart {
  Environment environment;
  std::chrono::milliseconds limit{0};
  std::size_t copies = 1;    // They run at the same time.
  bool keeps_files = false;  // A script finds its folder as the previous run has left it.
  CommandInput input = CommandInput::kStopsAtPrompt;
  // Any thread may request the stop. When request_stop() returns, the program can do nothing more.
  std::stop_token kill;
  std::function<void(std::string_view)> on_output;  // It may be empty.
};

class Program {
 public:
  virtual ~Program() = default;

  // Returns the end of each copy. It leaves none of the run's processes behind.
  virtual std::vector<ProgramEnd> run(RunClock& clock, const ProgramStart& start) = 0;
};

// Returns a predicate such as "exited with 1: LAST LINE" or "did not end within 5m".
std::string ending_text(const ProgramEnd& end);

// Returns the list in this environment variable, with `value` as its first item.
std::string in_front_of(const char* variable, const std::string& value, char separator);

// Runs one of the sweep's own programs in real time, without input. Any thread may call this.
ProgramEnd run_program(const std::vector<std::string>& words, const Environment& environment,
                       std::chrono::milliseconds limit, const std::stop_token& stop = {});

// Returns the output without the escape sequences of terminals, as valid UTF-8.
std::string printable(const std::string& output);
// Returns at most the last twenty lines, each short enough for a message.
std::vector<std::string> end_of_log(const std::string& log);
// Returns the last line that is not blank, shortened for a message.
std::string last_line_of(const std::string& output);

}  // namespace failsim::cli::sweep
