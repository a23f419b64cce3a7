#include "cluster/raft/checksum.h"

#include <algorithm>
#include <array>

#include <isa-l/crc.h>

namespace failsim::raft {
namespace {

// The library counts bytes in an int.
constexpr std::size_t kCallBytesMax = std::size_t{1} << 30;

// Least significant byte first, whatever the machine.
std::uint32_t add_number(std::uint32_t crc, std::uint64_t number) {
  std::array<char, 8> bytes{};
  for (char& byte : bytes) {
    byte = static_cast<char>(number & 0xff);
    number >>= 8;
  }
  return crc32c(crc, std::string_view(bytes.data(), bytes.size()));
}

}  // namespace

std::uint32_t crc32c(std::uint32_t crc, std::string_view bytes) {
  crc = ~crc;
  while (!bytes.empty()) {
    const std::size_t now = std::min(bytes.size(), kCallBytesMax);
    // It only reads, whatever its signature says.
    auto* from = const_cast<unsigned char*>(reinterpret_cast<const unsigned char*>(bytes.data()));
    crc = crc32_iscsi(from, static_cast<int>(now), crc);
    bytes.remove_prefix(now);
  }
  return ~crc;
}

std::uint32_t chain_checksum(std::uint32_t previous, const pb::LogEntry& entry) {
  std::uint32_t crc = add_number(0, previous);
  crc = add_number(crc, entry.term());
  crc = add_number(crc, entry.index());
  for (const pb::Voter& voter : entry.configuration().voters()) {
    crc = add_number(crc, voter.node());
    crc = add_number(crc, voter.store_id());
    crc = add_number(crc, voter.learns() ? 1 : 0);
  }
  return crc32c(crc, entry.command());
}

}  // namespace failsim::raft
