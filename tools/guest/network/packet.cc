#include "tools/guest/network/packet.h"

#include <boost/endian/conversion.hpp>
#include <netinet/in.h>

namespace failsim::cli::guest {
namespace {

// The offsets are those of RFC 791, RFC 768 and RFC 9293.
constexpr std::size_t kTotalLength = 2;
constexpr std::size_t kFragment = 6;
constexpr std::size_t kProtocol = 9;
constexpr std::size_t kHeaderChecksum = 10;
constexpr std::size_t kAddresses = 12;
constexpr std::size_t kIpHeader = 20;
constexpr std::size_t kUdpLength = 4;
constexpr std::size_t kUdpChecksum = 6;
constexpr std::size_t kUdpHeader = 8;
constexpr std::size_t kTcpFlags = 13;
constexpr std::size_t kTcpChecksum = 16;
constexpr std::size_t kTcpHeader = 20;

template <typename Number>
Number number_at(std::string_view bytes, std::size_t offset) {
  return boost::endian::endian_load<Number, sizeof(Number), boost::endian::order::big>(
      reinterpret_cast<const unsigned char*>(bytes.data() + offset));
}

template <typename Number>
void put_number(std::string& bytes, std::size_t offset, std::uint64_t number) {
  boost::endian::endian_store<Number, sizeof(Number), boost::endian::order::big>(
      reinterpret_cast<unsigned char*>(bytes.data() + offset), static_cast<Number>(number));
}

std::size_t ip_header_bytes(std::string_view packet) {
  return std::size_t{4} * (number_at<std::uint8_t>(packet, 0) % 16U);
}

std::uint64_t sum_of(std::string_view bytes) {
  std::uint64_t sum = 0;
  for (std::size_t offset = 0; offset + 1 < bytes.size(); offset += 2)
    sum += number_at<std::uint16_t>(bytes, offset);
  if (bytes.size() % 2 == 1) sum += std::uint64_t{256} * static_cast<std::uint8_t>(bytes.back());
  return sum;
}

// It is never 0, which would mean "none" in a datagram.
std::uint64_t checksum_for(std::uint64_t sum) {
  return 0xffff - sum % 0xffff;
}

}  // namespace

std::optional<PacketHeader> header_of(std::string_view packet) {
  if (packet.size() < kIpHeader || number_at<std::uint8_t>(packet, 0) / 16 != 4 ||
      number_at<std::uint16_t>(packet, kTotalLength) != packet.size())
    return std::nullopt;
  const std::size_t begin = ip_header_bytes(packet);
  if (begin < kIpHeader || begin > packet.size()) return std::nullopt;
  PacketHeader header{.from = {number_at<Address>(packet, kAddresses)},
                      .to = {number_at<Address>(packet, kAddresses + 4)}};
  const auto protocol = number_at<std::uint8_t>(packet, kProtocol);
  const bool is_fragment = (number_at<std::uint16_t>(packet, kFragment) & 0x3fff) != 0;
  if (is_fragment || (protocol != IPPROTO_TCP && protocol != IPPROTO_UDP)) return header;

  const bool is_segment = protocol == IPPROTO_TCP;
  header.kind = is_segment ? PacketHeader::Kind::kSegment : PacketHeader::Kind::kDatagram;
  header.length = begin + (is_segment ? kTcpHeader : kUdpHeader);
  if (header.length > packet.size()) return std::nullopt;
  header.from.port = number_at<std::uint16_t>(packet, begin);
  header.to.port = number_at<std::uint16_t>(packet, begin + 2);
  constexpr int kSyn = 0x02;
  constexpr int kAck = 0x10;
  header.is_syn =
      is_segment && (number_at<std::uint8_t>(packet, begin + kTcpFlags) & (kSyn | kAck)) == kSyn;
  return header;
}

std::string readdressed(std::string_view packet, Endpoint from, Endpoint to) {
  std::string changed(packet);
  const std::string_view bytes = changed;
  const std::size_t begin = ip_header_bytes(packet);
  put_number<Address>(changed, kAddresses, from.address);
  put_number<Address>(changed, kAddresses + 4, to.address);
  put_number<std::uint16_t>(changed, begin, from.port);
  put_number<std::uint16_t>(changed, begin + 2, to.port);

  const auto protocol = number_at<std::uint8_t>(packet, kProtocol);
  const std::size_t checksum = begin + (protocol == IPPROTO_TCP ? kTcpChecksum : kUdpChecksum);
  put_number<std::uint16_t>(changed, kHeaderChecksum, 0);
  put_number<std::uint16_t>(changed, checksum, 0);
  put_number<std::uint16_t>(changed, kHeaderChecksum, checksum_for(sum_of(bytes.substr(0, begin))));
  const std::uint64_t pseudo_header =
      sum_of(bytes.substr(kAddresses, 8)) + protocol + bytes.size() - begin;
  put_number<std::uint16_t>(changed, checksum,
                            checksum_for(pseudo_header + sum_of(bytes.substr(begin))));
  return changed;
}

std::string datagram_of(std::string_view payload, Endpoint from, Endpoint to) {
  std::string packet = std::string(kIpHeader + kUdpHeader, '\0').append(payload);
  packet[0] = 0x45;  // It has version 4, and no options.
  packet[kProtocol - 1] = 64;
  packet[kProtocol] = IPPROTO_UDP;
  put_number<std::uint16_t>(packet, kTotalLength, packet.size());
  put_number<std::uint16_t>(packet, kIpHeader + kUdpLength, packet.size() - kIpHeader);
  return readdressed(packet, from, to);
}

}  // namespace failsim::cli::guest
