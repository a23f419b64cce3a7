// Full-screen, unbuffered access to the terminal for `failsim top`. The destructor restores the
// terminal's settings.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include <termios.h>

namespace failsim::watch {

class Terminal {
 public:
  static constexpr char kUp = '\x10';
  static constexpr char kDown = '\x0e';
  static constexpr char kQuit = 'q';

  Terminal();
  Terminal(const Terminal&) = delete;
  ~Terminal();

  static std::size_t height();
  // Draws the lines as plain text, and highlights line number `marked`.
  static void draw(const std::vector<std::string>& lines, std::size_t marked);
  // Returns the keys pressed within `wait`. Control-C, SIGTERM and the end of input yield kQuit.
  static std::string keys(std::chrono::milliseconds wait);

 private:
  termios before_ = {};
};

}  // namespace failsim::watch
