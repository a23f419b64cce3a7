// Checks that any packet which can be read can also get other addresses, and keeps all else.
#include <string>

#include "tests/fuzz/target.h"
#include "tools/guest/network/packet.h"

namespace {

using namespace failsim::cli::guest;

// A correct checksum makes the sum of RFC 1071 all ones.
bool sums_to_ones(std::string bytes) {
  bytes.resize(bytes.size() + bytes.size() % 2);
  std::uint32_t sum = 0;
  for (std::size_t at = 0; at < bytes.size(); at += 2) {
    sum += static_cast<std::uint8_t>(bytes[at]) * 256U + static_cast<std::uint8_t>(bytes[at + 1]);
    sum = (sum & 0xffff) + (sum >> 16);
  }
  return sum == 0xffff;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using failsim::require;
  const std::string packet(data, data + size);
  const std::optional<PacketHeader> header = header_of(packet);
  if (!header || header->kind == PacketHeader::Kind::kOther) return 0;
  const std::string reply = readdressed(packet, header->to, header->from);
  const PacketHeader read = header_of(reply).value();
  require(read.from == header->to && read.to == header->from && read.is_syn == header->is_syn);
  require(reply.substr(read.length) == packet.substr(header->length));

  const std::size_t begin = std::size_t{4} * (data[0] % 16U);
  const std::string pseudo_header = reply.substr(12, 8) + '\0' + reply[9] +
                                    static_cast<char>((size - begin) / 256) +
                                    static_cast<char>(size - begin);
  require(sums_to_ones(reply.substr(0, begin)));
  require(sums_to_ones(pseudo_header + reply.substr(begin)));
  return 0;
}
