// What a client makes of a request, the interface makes the same request of again.
#include "node/api/declared_request.h"

#include <boost/json/serialize.hpp>

#include "tests/cluster/request/drawn.h"
#include "tests/node/api/asked_api.h"
#include "tools/backend/client/request_call.h"

namespace failsim::node {
namespace {

// Some requests simulate a failure, so the node must accept faults.
class DeclaredRequests : public ApiTest {
 protected:
  DeclaredRequests() {
    node_.faults = std::make_unique<FaultDesk>(1, 1, switchboard_, FaultDesk::Outside{});
  }

  Switchboard switchboard_{[] { return Time{kSecond}; }, 1};
};

TEST_F(DeclaredRequests, ArriveAsTheyWereMade) {
  const request::Names names = {request::node_named, [](const std::string&) { return TaskId{7}; }};
  Random random(2);
  for (const request::Form& form : request::forms()) {
    for (int i = 0; i < 100; ++i) {
      const auto made = request::request_of(form, draw(form, random), names);
      ASSERT_TRUE(made.ok()) << made.error().message;
      const cli::ApiCall call = cli::call_of(made.value());
      send(call.method, call.target, json::serialize(call.body));
      ASSERT_FALSE(node_.asked.empty()) << call.target << " " << json::serialize(call.body);
      pb::Request arrived = node_.asked.back();
      arrived.clear_client();
      arrived.clear_sequence();
      EXPECT_EQ(arrived.SerializeAsString(), made.value().SerializeAsString())
          << arrived.DebugString() << made.value().DebugString();
      node_.asked.clear();
    }
  }
}

}  // namespace
}  // namespace failsim::node
