// The checksum of what goes over a data connection: CRC-32C, at the speed of memory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "cluster/raft/checksum.h"

namespace failsim::node {

// CRC-32C (Castagnoli) of `bytes`, continuing from `crc`; 0 begins.
inline std::uint32_t fast_crc32c(std::uint32_t crc, std::span<const std::byte> bytes) {
  return raft::crc32c(crc, {reinterpret_cast<const char*>(bytes.data()), bytes.size()});
}

}  // namespace failsim::node
