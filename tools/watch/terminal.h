// The whole terminal, key by key; it is given back as it was.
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
  // Whatever the lines hold is text. One of them stands out.
  static void draw(const std::vector<std::string>& lines, std::size_t marked);
  // Those pressed within the time. Control-C, SIGTERM and the end of the input are kQuit.
  static std::string keys(std::chrono::milliseconds wait);

 private:
  termios before_ = {};
};

}  // namespace failsim::watch
