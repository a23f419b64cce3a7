// How a node process tells the supervisor whether to restart it.
#pragma once

namespace failsim::node {

// Exit code: the node has adopted the state of a forced quorum and must be restarted immediately.
inline constexpr int kExitRejoins = 75;

// Marker file in the directory of an evicted node or a former witness. The supervisor does not
// start such a member.
inline constexpr const char* kEvictedFile = "evicted";

}  // namespace failsim::node
