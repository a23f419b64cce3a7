// What the faults of a link mean to the connections of migrations.
#include "node/base/boottime.h"
#include "node/faults/hypervisor_faults.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace failsim::node {
namespace {

class HypervisorFaultsTest : public testing::Test {
 protected:
  HypervisorFaultsTest() { switchboard.set_place(1, {1, 2, 3}); }

  void inject(const std::string& line) {
    const Result<fault::Order> order = fault::parse_order(line);
    ASSERT_TRUE(order);
    ASSERT_TRUE(switchboard.inject(++last_id, order.value(), "the test"));
  }
  // Whether so many bytes have to wait.
  static bool waits(DataFaults& connection, std::size_t bytes) {
    std::vector<std::byte> content(bytes);
    iovec piece{content.data(), content.size()};
    connection.admit(&piece, 1);
    return connection.is_held();
  }

  static constexpr std::size_t kMebibyte = 1024 * 1024;
  Switchboard switchboard{true_boottime_now, 7};
  std::unique_ptr<HypervisorFaults> faults = hypervisor_faults(1, switchboard);
  std::uint64_t last_id = 0;
};

TEST_F(HypervisorFaultsTest, TheRateOfALinkIsThatOfItsConnectionsTogether) {
  inject("link-rate node-1->node-2 rate=64KiB/s");
  const auto one = faults->connection_to(2);
  const auto two = faults->connection_to(2);
  EXPECT_FALSE(waits(*one, kMebibyte)) << "the link is free";
  EXPECT_TRUE(waits(*two, 1)) << "behind the 16 s of the first";
  EXPECT_TRUE(waits(*faults->connection_to(2), 1)) << "another connection frees nothing";
}

TEST_F(HypervisorFaultsTest, AnotherLinkHasARateOfItsOwn) {
  inject("link-rate node-1->all rate=64KiB/s");
  waits(*faults->connection_to(2), kMebibyte);
  EXPECT_FALSE(waits(*faults->connection_to(3), kMebibyte));
}

TEST_F(HypervisorFaultsTest, WhatWaitsGoesOnWhenTheLinkIsHealed) {
  for (const char* fault : {"link-rate node-1->node-2 rate=64KiB/s",
                            "link-delay node-1->node-2 min=60s", "link-hold node-1->node-2"}) {
    inject(fault);
    const auto connection = faults->connection_to(2);
    waits(*connection, kMebibyte);
    EXPECT_TRUE(waits(*connection, kMebibyte)) << fault;
    ASSERT_TRUE(switchboard.heal(last_id));
    EXPECT_FALSE(connection->is_held()) << fault;
  }
}

}  // namespace
}  // namespace failsim::node
