// Turns Control-C, SIGTERM and SIGHUP into a stop request, so that a report can still be written.
#pragma once

#include <stop_token>
#include <thread>

namespace failsim::cli::sweep {

// This is thrown after a run that an interruption has cut short.
struct Interrupted {};

// There can be only one at a time. The signals stay caught after its destruction, so that they
// cannot cut the result short.
class Interruption {
 public:
  Interruption();
  ~Interruption();
  Interruption(const Interruption&) = delete;
  Interruption& operator=(const Interruption&) = delete;

  std::stop_token token() const { return source_.get_token(); }
  bool has_happened() const { return source_.stop_requested(); }

 private:
  std::stop_source source_;
  std::jthread waiting_;
};

}  // namespace failsim::cli::sweep
