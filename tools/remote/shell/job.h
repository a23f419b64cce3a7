// One remote command. It carries input, output and the exit code between the client's thread and
// the worker thread that runs the command.
#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <string>

#include "tools/client/json.h"
#include "tools/remote/shell/command_line.h"

namespace failsim::remote {

inline constexpr std::size_t kLongestInputBytes = std::size_t{4} << 20;

class Job {
 public:
  enum class Stream { kOut, kErr };
  struct Output {
    std::string out;  // in the code page
    std::string err;
    std::optional<std::int64_t> exit;  // when nothing more will come
  };

  Job(Command command, cli::json::object environment, std::uint64_t code_page);

  // ---- For the client ----
  // Adds input. Returns true once, when the command has enough input to start. Throws if the input
  // exceeds kLongestInputBytes.
  bool feed(std::string_view bytes, bool is_end);
  // Returns the pending output, waiting up to `wait` if there is none.
  Output take(std::chrono::nanoseconds wait, std::size_t most_bytes);
  bool is_collected() const;
  void cancel();

  // ---- For the worker ----
  // If the script was sent as input, the returned command contains it as its text.
  Command command() const;
  // Returns the job in the format that tools/powershell/host reads.
  cli::json::object order() const;
  // Returns true if the output buffer is full; the worker should stop writing until it drains.
  bool is_full() const;
  bool is_canceled() const;
  // write() and finish() do nothing once the job has finished.
  void write(Stream stream, std::string_view text);
  void finish(std::int64_t exit);
  // Prints the error to standard error and finishes with exit code 1.
  void fail(const Error& error);

 private:
  const Command command_;
  const cli::json::object environment_;
  const std::uint64_t code_page_;

  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::string input_;
  bool has_input_ = false;
  bool is_canceled_ = false;
  Output unread_;
};

}  // namespace failsim::remote
