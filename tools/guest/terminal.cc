#include "tools/guest/terminal.h"

#include <cstdlib>

#include <sys/ioctl.h>

#include "tools/guest/kernel.h"

namespace failsim::cli::guest {
namespace {

bool is_own_terminal(int descriptor) {
  return ::tcgetsid(descriptor) >= 0;
}

}  // namespace

Terminal::Terminal(boost::asio::io_context& io, FileDescriptor own)
    : io_(io), own_(std::move(own)), wants_keys_(is_own_terminal(STDIN_FILENO)) {
  const std::string what = "Opening a terminal for the program";
  FileDescriptor master(must(::posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC), what));
  must(::unlockpt(master.get()), what);
  program_side_ =
      FileDescriptor(must(::open(::ptsname(master.get()), O_RDWR | O_NOCTTY | O_CLOEXEC), what));
  termios modes = {};
  must(::tcgetattr(own_.get(), &modes), what);
  modes.c_oflag &= ~tcflag_t{OPOST};  // The user's terminal does that.
  must(::tcsetattr(program_side_.get(), TCSANOW, &modes), what);
  output_.emplace(io, std::move(master), [this] { pass_output(); });
  follow_own();
}

Terminal::~Terminal() {
  while (pass_output()) {
  }
  if (former_modes_ && is_in_foreground()) ::tcsetattr(own_.get(), TCSADRAIN, &*former_modes_);
}

std::array<int, 3> Terminal::streams() const {
  std::array<int, 3> streams = {-1, -1, -1};
  for (int descriptor = 0; int& stream : streams) {
    if (is_own_terminal(descriptor++) && is_own_terminal(STDIN_FILENO)) stream = program_side();
  }
  return streams;
}

bool Terminal::is_in_foreground() const {
  return ::tcgetpgrp(own_.get()) == ::getpgrp();
}

void Terminal::follow_own() {
  winsize size = {};
  if (::ioctl(own_.get(), TIOCGWINSZ, &size) == 0) ::ioctl(output_->get(), TIOCSWINSZ, &size);
  if (!is_in_foreground()) return input_.reset();
  if (!input_)
    input_.emplace(io_, FileDescriptor(::open("/dev/tty", O_RDONLY | O_CLOEXEC)),
                   [this] { pass_input(); });
  termios modes = {};
  if (!wants_keys_ || former_modes_ || ::tcgetattr(own_.get(), &modes) != 0) return;
  former_modes_ = modes;
  modes.c_lflag &= ~tcflag_t{ICANON | ECHO | IEXTEN};
  modes.c_iflag &= ~tcflag_t{ICRNL | IXON};
  modes.c_cc[VMIN] = 1;
  modes.c_cc[VTIME] = 0;
  ::tcsetattr(own_.get(), TCSANOW, &modes);
}

// Like any terminal, the program's drops the keys for which it has no space.
void Terminal::pass_input() {
  std::array<char, 4096> keys;
  const ssize_t count = ::read(input_->get(), keys.data(), keys.size());
  if (count < 0 && errno == EAGAIN) return;
  if (count <= 0 || (::write(output_->get(), keys.data(), static_cast<std::size_t>(count)) < 0 &&
                     errno != EAGAIN))
    input_.reset();
}

bool Terminal::pass_output() {
  std::array<char, 4096> text;
  const ssize_t count = ::read(output_->get(), text.data(), text.size());
  if (count <= 0) return false;
  if (!std::exchange(wants_keys_, true)) follow_own();
  return !append_all(own_, "/dev/tty", {text.data(), static_cast<std::size_t>(count)});
}

}  // namespace failsim::cli::guest
