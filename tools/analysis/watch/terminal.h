// Full-screen, unbuffered access to the terminal for `failsim top`. The destructor restores the
// terminal's settings.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <termios.h>

namespace failsim::watch {

// The text of a whole screen. A part of one line may be highlighted.
struct Frame {
  std::vector<std::string> lines;
  std::size_t marked_line = SIZE_MAX;
  std::size_t marked_from = 0;  // in bytes
  std::size_t marked_bytes = SIZE_MAX;
};

class Terminal {
 public:
  // Special keys are reported as control characters, so that they cannot be mistaken for text.
  static constexpr char kUp = '\x10';
  static constexpr char kDown = '\x0e';
  static constexpr char kPageUp = '\x02';
  static constexpr char kPageDown = '\x06';
  static constexpr char kEscape = '\x1b';
  static constexpr char kQuit = '\x03';

  Terminal();
  Terminal(const Terminal&) = delete;
  ~Terminal();

  static std::size_t height();
  // The last column is not counted, because writing there makes some terminals scroll.
  static std::size_t width();
  static void draw(const Frame& frame);
  // Returns the keys pressed within `wait`. Control-C, SIGTERM and the end of input yield kQuit.
  static std::string keys(std::chrono::milliseconds wait);

 private:
  termios before_ = {};
};

// Translates the bytes that a terminal sends into keys. Unknown escape sequences are dropped.
std::string keys_in(std::string_view bytes);

}  // namespace failsim::watch
