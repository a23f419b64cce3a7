// What is wrong with a scenario, and where: told before anything starts.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace failsim::scenario {

// Where something stands in its file; 0 when it was not read from one.
struct Position {
  std::uint32_t line = 0;
  std::uint32_t column = 0;
};

struct Problem {
  Position position;
  std::string text;  // one sentence, with its full stop
  std::string next;  // what to do next, a sentence; may be empty
};

// "file:line:column: sentence. next"
std::string to_line(const std::string& file, const Problem& problem);

}  // namespace failsim::scenario
