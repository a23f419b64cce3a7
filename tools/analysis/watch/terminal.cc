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

std::size_t Terminal::width() {
  const std::size_t columns = cli::screen_of(STDOUT_FILENO).columns;
  return columns > 1 ? columns - 1 : 79;
}

void Terminal::draw(const Frame& frame) {
  std::string text = "\x1b[H";
  for (std::size_t i = 0; i < std::min(frame.lines.size(), height()); ++i) {
    if (i > 0) text += '\n';
    std::string line = cut_to_columns(as_one_line(frame.lines[i]), width());
    if (i == frame.marked_line && frame.marked_from < line.size()) {
      const std::size_t length = std::min(frame.marked_bytes, line.size() - frame.marked_from);
      line.insert(frame.marked_from + length, "\x1b[m").insert(frame.marked_from, "\x1b[7m");
    }
    text += line + "\x1b[K";
  }
  std::cout << text << "\x1b[J" << std::flush;
}

std::string Terminal::keys(std::chrono::milliseconds wait) {
  pollfd input = {STDIN_FILENO, POLLIN, 0};
  const bool has_input = ::poll(&input, 1, static_cast<int>(wait.count())) > 0;
  if (is_told_to_end != 0) return {kQuit};
  if (!has_input) return "";
  char bytes[256];
  const ssize_t count = ::read(STDIN_FILENO, bytes, sizeof bytes);
  if (count <= 0) return {kQuit};
  return keys_in({bytes, static_cast<std::size_t>(count)});
}

std::string keys_in(std::string_view bytes) {
  std::string keys;
  while (!bytes.empty()) {
    if (!bytes.starts_with("\x1b[") && !bytes.starts_with("\x1bO")) {
      keys += bytes.front();
      bytes.remove_prefix(1);
      continue;
    }
    const std::size_t last = bytes.find_first_not_of("0123456789;", 2);
    if (last == std::string_view::npos) break;
    const std::string_view code = bytes.substr(2, last - 1);
    if (code == "A" || code == "D") keys += Terminal::kUp;
    if (code == "B" || code == "C") keys += Terminal::kDown;
    if (code == "5~") keys += Terminal::kPageUp;
    if (code == "6~") keys += Terminal::kPageDown;
    bytes.remove_prefix(last + 1);
  }
  return keys;
}

}  // namespace failsim::watch
