// What the shared volume has answered to a guest.
#pragma once

#include <cstdint>

#include "cluster/base/error.h"
#include "node/hypervisor/volume_port.h"

namespace failsim::node {

// A saved state is written and read in pieces of so many bytes.
inline constexpr std::uint64_t kStatePieceBytes = 512 * 1024;

inline bool is(const pb::VolumeReply& reply, Code code) {
  return reply.code() == static_cast<std::uint32_t>(code);
}

}  // namespace failsim::node
