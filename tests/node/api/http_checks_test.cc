#include "node/http/checks.h"

#include <gtest/gtest.h>

namespace failsim::node {
namespace {

TEST(HttpChecks, OnlyTheWholeTokenIsAccepted) {
  EXPECT_TRUE(is_bearer_of("secret", "Bearer secret"));
  EXPECT_TRUE(is_bearer_of("secret", "bearer secret"));
  for (const char* wrong : {"", "secret", "Bearer", "Bearer ", "Bearer secre", "Bearer secret2",
                            "Bearer Secret", "Basic secret", "Bearer  secret"}) {
    EXPECT_FALSE(is_bearer_of("secret", wrong)) << wrong;
  }
  EXPECT_FALSE(is_bearer_of("", "Bearer "));
}

TEST(HttpChecks, AHostIsThisMachine) {
  for (const char* host :
       {"127.0.0.1", "127.77.3.254:7080", "localhost", "LocalHost:1", "[::1]", "[::1]:7080"}) {
    EXPECT_TRUE(is_loopback_host(host)) << host;
  }
  for (const char* host : {"", "example.com", "localhost.example.com", "127.0.0.1.example.com",
                           "128.0.0.1", "127.0.0", "127.0.0.256", "127.0.0.1:", "127.0.0.1:x",
                           "127.0.0.1:123456", "::1", "[::2]", "user@127.0.0.1"}) {
    EXPECT_FALSE(is_loopback_host(host)) << host;
  }
}

TEST(HttpChecks, AnOriginIsTheVeryAddressThatIsAsked) {
  EXPECT_TRUE(is_own_origin("http://127.77.3.1:7080", "http", "127.77.3.1:7080"));
  EXPECT_TRUE(is_own_origin("http://LocalHost:7080", "http", "localhost:7080"));
  for (const char* origin : {"", "null", "http://example.com", "127.77.3.1:7080", "file://",
                             "http://localhost:7080", "http://127.77.3.1", "http://127.77.3.2:7080",
                             "https://127.77.3.1:7080"}) {
    EXPECT_FALSE(is_own_origin(origin, "http", "127.77.3.1:7080")) << origin;
  }
}

}  // namespace
}  // namespace failsim::node
