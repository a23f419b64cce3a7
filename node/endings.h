// How a node process tells its launcher what is to become of it.
#pragma once

namespace failsim::node {

// It has taken the state of a forced quorum, and is to be started again at once.
inline constexpr int kExitRejoins = 75;

// A file in the directory of a node that was evicted, or of a witness that is none any more: it is
// not started.
inline constexpr const char* kEvictedFile = "evicted";

}  // namespace failsim::node
