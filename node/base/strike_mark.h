// A node that is being recorded creates a file in its directory when a fault strikes that had to
// wait for an operation. The file outlives the fault and the node's process, so a scenario can tell
// such a fault from one that hit nothing.
#pragma once

#include <cstdint>
#include <string>

namespace failsim::node {

inline std::string strike_mark(std::uint64_t fault) {
  return "fault-" + std::to_string(fault) + ".struck";
}

}  // namespace failsim::node
