// Gives a program in the foreground a terminal of its own, and connects that with the user's.
//
// The program is in another session, so it cannot have the user's terminal as /dev/tty. Control-C
// still reaches the keeper, and not the program.
#pragma once

#include <array>
#include <optional>

#include <termios.h>

#include "tools/guest/readable.h"

namespace failsim::cli::guest {

class Terminal {
 public:
  // `own` is /dev/tty. Throws a Failure if there is no pseudo-terminal.
  Terminal(boost::asio::io_context& io, FileDescriptor own);
  // Shows the rest of the output, and restores the modes of the user's terminal.
  ~Terminal();
  Terminal(const Terminal&) = delete;
  Terminal& operator=(const Terminal&) = delete;

  int program_side() const { return program_side_.get(); }
  // Returns the program's standard streams for a BootPlan.
  std::array<int, 3> streams() const;
  // Call it after SIGWINCH and SIGCONT.
  void follow_own();

 private:
  bool is_in_foreground() const;
  void pass_input();
  bool pass_output();

  boost::asio::io_context& io_;
  const FileDescriptor own_;
  FileDescriptor program_side_;
  std::optional<Readable> output_;
  std::optional<Readable> input_;
  // A command whose input is redirected leaves the keyboard alone until its program prompts.
  bool wants_keys_ = false;
  std::optional<termios> former_modes_;
};

}  // namespace failsim::cli::guest
