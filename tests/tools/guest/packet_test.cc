#include "tools/guest/network/packet.h"

#include <gtest/gtest.h>

#include "cluster/base/random.h"
#include "tests/fuzz/target.h"

namespace failsim::cli::guest {
namespace {

TEST(Packet, ADatagramReadsAsItWasWritten) {
  const std::string packet = datagram_of("odd", {kLocalhost, 53}, {0x0a000001, 40000});
  const PacketHeader header = header_of(packet).value();
  EXPECT_EQ(header.kind, PacketHeader::Kind::kDatagram);
  EXPECT_EQ(header.from, (Endpoint{kLocalhost, 53}));
  EXPECT_EQ(header.to, (Endpoint{0x0a000001, 40000}));
  EXPECT_EQ(packet.substr(header.length), "odd");
  EXPECT_FALSE(header_of(packet.substr(1)));
  EXPECT_FALSE(header_of(packet + "x"));
}

TEST(Packet, AFragmentHasNoPorts) {
  std::string packet = datagram_of("rest", {kLocalhost, 1}, {kLocalhost, 2});
  packet[7] = 1;
  EXPECT_EQ(header_of(packet).value().kind, PacketHeader::Kind::kOther);
}

TEST(Packet, DamagedPacketsAreReadOrRefused) {
  Random random(1);
  int segments = 0;
  for (int round = 0; round < 20'000; ++round) {
    std::string packet = datagram_of(std::string(random.below(60), 'x'), {1, 2}, {3, 4});
    if (random.below(2) == 0) packet[9] = 6;
    for (auto changes = random.below(4); changes != 0; --changes)
      packet[random.below(packet.size())] = static_cast<char>(random.below(256));
    LLVMFuzzerTestOneInput(reinterpret_cast<const std::uint8_t*>(packet.data()), packet.size());
    segments += header_of(packet).value_or(PacketHeader()).kind == PacketHeader::Kind::kSegment;
  }
  EXPECT_GT(segments, 5000);
}

}  // namespace
}  // namespace failsim::cli::guest
