// Keeps the status and the output of a VM's program in its folder. If the disk of this machine is
// full, it holds them in memory, and writes them when there is space again.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include <boost/asio/steady_timer.hpp>

#include "tools/guest/program_folder.h"

namespace failsim::cli::guest {

// Returns the time for a status.
inline std::int64_t unix_now() {
  return std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
}

class ProgramRecord {
 public:
  ProgramRecord(boost::asio::io_context& io, ProgramFolder folder, ProgramStatus status)
      : folder_(std::move(folder)), status_(std::move(status)), retry_(io) {}

  const ProgramStatus& status() const { return status_; }
  // Applies the change, and writes the status.
  void change(const std::function<void(ProgramStatus&)>& edit);
  void note_start(bool follows_failure);
  void append_to_log(std::string_view text);

 private:
  void write();

  const ProgramFolder folder_;
  ProgramStatus status_;
  bool is_status_unwritten_ = false;
  std::string unwritten_output_;
  boost::asio::steady_timer retry_;
};

}  // namespace failsim::cli::guest
