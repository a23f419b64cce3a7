// Paths inside the sandbox that both the gateway and its preloaded library need.
#pragma once

namespace failsim::remote {

// The account's disk. Its folder C is the drive C:.
inline constexpr const char* kSandboxDisk = "/disk";

}  // namespace failsim::remote
