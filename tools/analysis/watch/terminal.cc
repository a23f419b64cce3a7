#include "tools/analysis/watch/terminal.h"

#include <csignal>
#include <iostream>

#include <poll.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "tools/base/errors.h"
#include "tools/base/table.h"

namespace failsim::watch {
namespace {

volatile std::sig_atomic_t is_told_to_end = 0;

}  // namespace

Terminal::Terminal() {
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, [](int) { is_told_to_end = 1; });
  const bool is_known = ::tcgetattr(STDIN_FILENO, &before_) == 0;
  termios raw = before_;
  raw.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO);
  raw.c_cc[VSUSP] = _POSIX_VDISABLE;
  if (!is_known || ::tcsetattr(STDIN_FILENO, TCSANOW, &raw) != 0) {
    cli::fail_errno("Setting up the terminal failed", "Use: failsim status --watch");
  }
  std::cout << "\x1b[?1049h\x1b[?25l";  // the other screen, without a cursor
}

Terminal::~Terminal() {
  std::cout << "\x1b[?25h\x1b[?1049l" << std::flush;
  ::tcsetattr(STDIN_FILENO, TCSANOW, &before_);
}

std::size_t Terminal::height() {
  winsize size = {};
  return ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_row > 0 ? size.ws_row : 24;
}

void Terminal::draw(const std::vector<std::string>& lines, std::size_t marked) {
  const std::size_t columns = cli::screen_of(STDOUT_FILENO).columns;
  std::string frame = "\x1b[H";
  for (std::size_t i = 0; i < std::min(lines.size(), height()); ++i) {
    if (i > 0) frame += '\n';
    if (i == marked) frame += "\x1b[7m";
    frame += cut_to_columns(as_one_line(lines[i]), columns > 1 ? columns - 1 : 79) + "\x1b[m\x1b[K";
  }
  std::cout << frame << "\x1b[J" << std::flush;
}

std::string Terminal::keys(std::chrono::milliseconds wait) {
  pollfd input = {STDIN_FILENO, POLLIN, 0};
  const bool has_input = ::poll(&input, 1, static_cast<int>(wait.count())) > 0;
  if (is_told_to_end != 0) return {kQuit};
  if (!has_input) return "";
  char bytes[256];
  const ssize_t count = ::read(STDIN_FILENO, bytes, sizeof bytes);
  if (count <= 0) return {kQuit};
  std::string keys;
  for (ssize_t i = 0; i < count; ++i) {
    if (bytes[i] != '\x1b') {
      keys += bytes[i];
    } else if (i += 2; i < count && (bytes[i] == 'A' || bytes[i] == 'B')) {
      keys += bytes[i] == 'A' ? kUp : kDown;
    }
  }
  return keys;
}

}  // namespace failsim::watch
