// Reads and writes the few fields of IPv4 packets that a VM's network needs.
//
// The bytes come from the user's program, so nothing about them is trusted.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace failsim::cli::guest {

// It is in the byte order of this machine.
using Address = std::uint32_t;

inline constexpr Address kLocalhost = 0x7f000001;
inline constexpr std::size_t kLargestPacket = 65535;
inline constexpr std::size_t kEthernetMtu = 1500;

inline bool is_loopback(Address address) {
  return address >> 24 == kLocalhost >> 24;
}

struct Endpoint {
  Address address = 0;
  std::uint16_t port = 0;

  auto operator<=>(const Endpoint&) const = default;
};

struct PacketHeader {
  // A fragment is kOther, and has no ports.
  enum class Kind : std::uint8_t { kOther, kSegment, kDatagram };

  Kind kind = Kind::kOther;
  Endpoint from = {};
  Endpoint to = {};
  bool is_syn = false;     // The segment asks for a connection.
  std::size_t length = 0;  // A datagram's payload begins here.
};

// Returns nothing unless the bytes are one whole IPv4 packet.
std::optional<PacketHeader> header_of(std::string_view packet);

// `packet` must be a segment or a datagram. The result has correct checksums.
std::string readdressed(std::string_view packet, Endpoint from, Endpoint to);
// The payload must fit into a packet.
std::string datagram_of(std::string_view payload, Endpoint from, Endpoint to);

}  // namespace failsim::cli::guest
