#include "tools/analysis/sweep/program/prompt_pipe.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/analysis/sweep/program/process_status.h"
#include "tools/analysis/sweep/program/program.h"
#include "tools/base/errors.h"

namespace failsim::cli::sweep {
namespace {

constexpr std::size_t kLongestPrompt = 4096;

// The `read` of a shell takes single bytes, and shows its prompt only on a terminal.
bool is_asking(const PipeReader& reader, const std::string& shown) {
  if (reader.bytes == 1) return true;
  if (shown.empty()) return false;
  return !shown.ends_with('\n') || shown.ends_with("?\n") || reader.program == "pwsh" ||
         reader.program.starts_with("python");
}

// PowerShell lists the choices below the question, on lines that begin with a bracket.
std::string prompt_in(std::string shown) {
  if (const std::size_t help = shown.rfind("[?] Help"); help != std::string::npos) {
    shown.resize(help + 1);
    for (std::size_t at = 0; (at = shown.rfind('\n')) != std::string::npos && shown[at + 1] == '[';)
      shown.resize(at);
  }
  std::string line = last_line_of(shown);
  if (line.ends_with(':')) line.pop_back();
  return line;
}

}  // namespace

PromptPipe::PromptPipe(const Options& options, CommandInput input)
    : answers_(options),
      has_answers_(!options.answers.empty()),
      ends_when_read_(options.answers.empty() && input == CommandInput::kEndsWhenRead) {
  int ends[2];
  struct stat status = {};
  if (::pipe2(ends, O_CLOEXEC) != 0 || ::fstat(ends[0], &status) != 0)
    fail_errno("Opening a pipe failed", "Try again.");
  read_end_ = FileDescriptor(ends[0]);
  write_end_ = FileDescriptor(ends[1]);
  ::fcntl(write_end_.get(), F_SETFL, O_NONBLOCK);
  inode_ = status.st_ino;
}

void PromptPipe::serve(pid_t root, ProgramEnd& end, const std::function<void()>& read_output) {
  if (!shows_system_calls(root)) write_end_ = {};
  if (write_end_.get() < 0) return;
  const std::optional<PipeReader> reader = find_pipe_reader(root, inode_);
  // Closing the pipe for a program that only polls it would take the answers away from later
  // prompts.
  if (!reader && (has_answers_ || !is_pipe_polled(root, inode_))) return;
  read_output();
  const std::size_t length = std::min(end.output.size() - answered_until_, kLongestPrompt);
  const std::string shown = printable(end.output.substr(end.output.size() - length));
  if (!reader || ends_when_read_ || !is_asking(*reader, shown)) {
    end.has_met_end_of_input = true;
    write_end_ = {};
    return;
  }
  const std::optional<std::string> answer = answers_.take(prompt_in(shown), false);
  if (!answer) {
    end.stopped = StopReason::kPrompt;
    end.prompt = prompt_in(shown);
    return;
  }
  end.answers.insert(*answer);
  const std::string line = *answer + "\n";
  if (::write(write_end_.get(), line.data(), line.size()) != std::ssize(line))
    fail_usage("The value of --answer is too long for a pipe.", "");
  answered_until_ = end.output.size();
}

}  // namespace failsim::cli::sweep
