#include "tools/guest/network/packet_switch.h"

#include <deque>

#include <gtest/gtest.h>

namespace failsim::cli::guest {
namespace {

constexpr Place kOne = {1, 0b01};
constexpr Place kTwo = {2, 0b01};
constexpr Place kThree = {3, 0b01};

class PacketSwitchTest : public testing::Test {
 protected:
  PacketSwitchTest() {
    for (NodeId node = 1; node <= 3; ++node)
      boards_.emplace_back([this] { return now_; }, node)
          .set_place(node, {1, 2, 3}, {.networks = 2});
  }

  // Each node takes the fault if it has a part in it.
  void inject(const std::string& line) {
    ++fault_;
    int performers = 0;
    for (node::Switchboard& board : boards_)
      performers += board.inject(fault_, fault::parse_order(line).value(), "") ? 1 : 0;
    ASSERT_GT(performers, 0) << line;
  }
  void heal() {
    for (node::Switchboard& board : boards_) board.heal(fault_);
    switch_.reschedule();
  }
  void send(Place from, Place to, std::size_t bytes = 1) {
    switch_.send(std::string(bytes, 'x'), to.host, from, to, now_);
  }
  int arrivals() {
    int count = 0;
    switch_.release(now_, [&count](std::string_view) { ++count; });
    return count;
  }

  Time now_ = kSecond;
  std::deque<node::Switchboard> boards_;
  std::uint64_t fault_ = 0;
  PacketSwitch switch_{[this](NodeId node) { return node - 1 < 3 ? &boards_[node - 1] : nullptr; }};
};

TEST_F(PacketSwitchTest, OnlyTheSendersOfAFaultNeedIt) {
  for (const char* line : {"link-cut node-1->node-2 class=heartbeat", "link-cut node-1->volume",
                           "link-rate node-1->all rate=1MiB/s class=data", "disk-stall node-1",
                           "link-cut node-2->node-1"})
    inject(line);
  EXPECT_FALSE(switch_.is_needed(kOne));
  EXPECT_TRUE(switch_.is_needed(kTwo));
}

TEST_F(PacketSwitchTest, AnIsolatedNodeIsCutInBothDirectionsButNotWithinItself) {
  inject("isolate node-2");
  EXPECT_TRUE(switch_.is_needed(kOne));
  EXPECT_EQ(switch_.blocking_fault(kOne, kTwo), fault_);
  EXPECT_EQ(switch_.blocking_fault(kTwo, kOne), fault_);
  EXPECT_EQ(switch_.blocking_fault(kOne, kThree), 0U);
  EXPECT_FALSE(switch_.is_cut(kTwo, kTwo));
}

TEST_F(PacketSwitchTest, AVmNeedsOneOfItsOwnNetworks) {
  inject("isolate node-2 network=2");
  EXPECT_FALSE(switch_.is_cut(kOne, kTwo));
  EXPECT_FALSE(switch_.is_cut({1, 0b11}, {2, 0b11}));
  EXPECT_TRUE(switch_.is_cut({1, 0b11}, {2, 0b10}));
  EXPECT_TRUE(switch_.is_cut(kOne, {2, 0b10}));
  EXPECT_TRUE(switch_.is_cut(kOne, {3, 0}));
  EXPECT_FALSE(switch_.is_cut(kOne, {1, 0}));
}

TEST_F(PacketSwitchTest, AHoldKeepsALimitedQueueForEachPeerUntilItIsHealed) {
  inject("link-hold node-1->node-2");
  for (int count = 0; count < 10'000; ++count) send(kOne, kTwo, 1500);
  EXPECT_LE(switch_.queued_bytes(), kMostQueuedPerPeer);
  send(kOne, kThree);
  EXPECT_EQ(arrivals(), 1);
  heal();
  EXPECT_GT(arrivals(), 2000);
  EXPECT_EQ(switch_.queued_bytes(), 0U);
}

TEST_F(PacketSwitchTest, ADelayAddsToTheLatencyBetweenSites) {
  boards_[0].set_layout({.sites = 2, .site_latency = 5 * kMillisecond});
  EXPECT_TRUE(switch_.is_needed(kOne));
  inject("link-delay node-1->node-2 min=20ms");
  send(kOne, kTwo);
  EXPECT_EQ(switch_.release(now_, nullptr), now_ + 25 * kMillisecond);
}

}  // namespace
}  // namespace failsim::cli::guest
