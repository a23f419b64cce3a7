// Runs of the virtual world that are written down, for the tests of what is done with them.
#pragma once

#include <sstream>
#include <string>

#include "tools/analysis/explore/draw.h"
#include "tools/check/history.h"

namespace failsim::history {

struct RecordedRun {
  scenario::Outcome result;
  std::string history;
};

// What a seed draws for three nodes.
inline RecordedRun record_seed(std::uint64_t seed) {
  std::ostringstream out;
  HistoryWriter writer(out,
                       RunIdentity{"seed " + std::to_string(seed), "failsim simulate", "virtual"});
  RecordedRun run;
  run.result = explore::run_drawn(explore::draw(seed, 3), nullptr, &writer);
  run.history = out.str();
  return run;
}

// The first line that holds this text, without its end; empty if there is none.
inline std::string line_with(const std::string& history, const std::string& text) {
  const std::size_t at = history.find(text);
  if (at == std::string::npos) return "";
  const std::size_t begin = history.rfind('\n', at) + 1;
  return history.substr(begin, history.find('\n', at) - begin);
}

}  // namespace failsim::history
