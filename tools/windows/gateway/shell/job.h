// One remote command. It carries input, output and the exit code between the client's thread and
// the worker thread that runs the command.
#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <string>

#include "tools/base/json.h"
#include "tools/windows/gateway/computer.h"
#include "tools/windows/gateway/shell/command_line.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {

inline constexpr std::size_t kLongestInputBytes = std::size_t{4} << 20;

// What a command inherits from its shell.
struct JobSettings {
  Computer computer = {};
  std::uint64_t code_page = kUtf8CodePage;
  cli::json::object environment = {};
  std::string folder = {};  // empty for the account's home
};

class Job {
 public:
  enum class Stream { kOut, kErr };
  struct Output {
    std::string out;  // in the code page
    std::string err;
    std::optional<std::int64_t> exit;  // when nothing more will come
  };

  Job(Command command, JobSettings settings);

  // ---- For the client ----
  // Adds input. Returns true once, when the command can start: at once, unless the input is its
  // script. If the input exceeds kLongestInputBytes, the command fails and this throws.
  bool feed(std::string_view bytes, bool is_end);
  // Returns when there is output, or after `limit` in the time of the cluster.
  void wait_for_output(const cli::ClusterDirectory& directory, std::chrono::nanoseconds limit,
                       std::size_t most_bytes);
  Output take(std::size_t most_bytes);
  bool is_collected() const;
  void cancel();

  // ---- For the worker ----
  // If the script was sent as input, the returned command contains it as its text.
  Command command() const;
  // Returns the job in the format that tools/windows/powershell/host reads.
  cli::json::object order() const;
  // Returns the input that has arrived since the last call, in the same format.
  cli::json::object take_input();
  const Computer& computer() const { return settings_.computer; }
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
  const JobSettings settings_;

  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::string input_;
  std::size_t input_bytes_ = 0;  // including what has been taken
  bool has_input_ended_ = false;
  bool can_start_ = false;
  bool is_canceled_ = false;
  Output unread_;
};

}  // namespace failsim::remote
