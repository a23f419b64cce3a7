// The log of a node: one line a fact, on the standard error stream.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace failsim::node {

enum class Level { kInfo, kWarning, kError };

// Writes "<time> <level> <text>" as one line in one write, so that lines of threads never mix.
// Control characters in `text` are shown as '?'.
void log(Level level, std::string_view text);
// Returns such a line.
std::string log_line(std::int64_t unix_time_ns, Level level, std::string_view text);

// ClusterLogLevel and ClusterLogSize. A file that has half the size is renamed to FILE.older, in
// the place of the one before, and the new one begins by saying so.
void limit_log(std::uint32_t cluster_log_level, std::uint64_t size_bytes);

}  // namespace failsim::node
