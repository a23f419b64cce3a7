// One command, between the client that waits for it and the thread that runs it.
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
  // True once: when the command has all the input that it needs, and can begin. Throws beyond
  // kLongestInputBytes.
  bool feed(std::string_view bytes, bool is_end);
  // Waits so long for anything at all.
  Output take(std::chrono::nanoseconds wait, std::size_t most_bytes);
  bool is_collected() const;
  void cancel();

  // ---- For who runs it ----
  // A script that came as input stands in its text.
  Command command() const;
  // As tools/powershell/host takes it.
  cli::json::object order() const;
  // The client does not keep up: nothing more is to be written for now.
  bool is_full() const;
  bool is_canceled() const;
  // Both do nothing after its end.
  void write(Stream stream, std::string_view text);
  void finish(std::int64_t exit);
  // Says it on standard error, and ends with 1.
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
