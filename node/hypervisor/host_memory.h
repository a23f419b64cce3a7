// Checks the free memory of the host before a guest's memory is allocated. Without the check, the
// kernel's OOM killer would end the node when the host or its cgroup runs out of memory.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace failsim::node {

// Returns MemAvailable, or the remainder of a cgroup v2 limit if that is less. Only tests set
// `root`.
std::uint64_t host_memory_free(const std::string& root = "");

// Returns the reason why the host cannot provide `bytes` for a guest, or nothing if it can.
std::optional<std::string> host_memory_refusal(const std::string& node, const std::string& vm,
                                               std::uint64_t bytes);

}  // namespace failsim::node
