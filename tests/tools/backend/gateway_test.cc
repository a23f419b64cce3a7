#include "tools/backend/gateway.h"

#include <gtest/gtest.h>

#include "cluster/fault/answer.h"
#include "node/api/routes.h"

namespace failsim::cli {
namespace {

TEST(GatewayEndpoint, IsOnTheLoopbackUnlessAnAddressIsGiven) {
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"", "127.0.0.1:5985"},      {"0", "127.0.0.1:0"},       {"15985", "127.0.0.1:15985"},
      {"0.0.0.0", "0.0.0.0:5985"}, {"0.0.0.0:0", "0.0.0.0:0"}, {"[::1]:0", "[::1]:0"}};
  for (const auto& [typed, meant] : cases) {
    const auto endpoint = parse_gateway_endpoint(typed);
    ASSERT_TRUE(endpoint) << typed;
    EXPECT_EQ(endpoint->text(), meant);
    EXPECT_EQ(is_on_loopback(*endpoint), !typed.starts_with("0.")) << typed;
  }
  for (const char* typed : {"65536", "-1", "lab:5985", ":0", "127.0.0.1:", "127.0.0.1:0:0"}) {
    EXPECT_FALSE(parse_gateway_endpoint(typed)) << typed;
  }
}

TEST(RestartBackoff, IsAtOnceUntilTheChildKeepsEnding) {
  RestartBackoff revival;
  const RestartBackoff::Clock::time_point now = RestartBackoff::Clock::now();
  for (int death = 1; death < 5; ++death) {
    EXPECT_FALSE(revival.ended(now, now));
    EXPECT_EQ(revival.due(), now);
  }
  EXPECT_TRUE(revival.ended(now, now));
  int starts = 0;
  revival.start_when_due(now, [&] { ++starts; });
  EXPECT_EQ(starts, 0);
  revival.start_when_due(now + RestartBackoff::kPause, [&] { ++starts; });
  EXPECT_EQ(starts, 1);
  EXPECT_FALSE(revival.due());
  EXPECT_FALSE(revival.ended(now - std::chrono::minutes(1), now));
  EXPECT_EQ(revival.due(), now);
}

TEST(ScriptableRoutes, FitTheBoardAndLeaveFaultsHealable) {
  EXPECT_LE(node::scriptable_routes().size(), fault::kMostOperations);
  for (const node::HttpRoute& route : node::scriptable_routes()) {
    EXPECT_EQ(route.path.find("/v1/fault"), std::string_view::npos) << route.operation;
  }
  EXPECT_TRUE(node::scriptable_number("migrate"));
  EXPECT_FALSE(node::scriptable_number("reportEvidence"));
}

}  // namespace
}  // namespace failsim::cli
