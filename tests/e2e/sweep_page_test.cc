// The timeline of a run's page, drawn from the evidence of a virtual cluster.
#include "tests/e2e/sweep_fixture.h"

namespace failsim::test {
namespace {

TEST_F(FaultSweep, DrawsRequestsFaultsNodesAndOutagesOnOneTimeline) {
  const auto page_of = [this](const std::string& fault, int exit) {
    const Outcome outcome =
        shell("failsim run --profile fast " + fault +
              " --setup 'failsim vm create web --owner node-2 --modelled --start' -- sh -c '"
              "failsim node pause node-2; sleep 10; failsim node kill node-2; sleep 20; "
              "failsim node start node-2; sleep 10'");
    EXPECT_EQ(outcome.exit, exit) << outcome.err << outcome.out;
    return report_file("report.html");
  };
  const std::string page = page_of("--fault 'kill node-3 at=9900ms'", 1);
  for (const std::string bar :
       {"kill node-3", "node pause node-2", "paused, at 0:00.", "no quorum, at 0:10.", "VM web"})
    EXPECT_TRUE(includes_text(page, "title=\"" + bar)) << bar;
  EXPECT_FALSE(includes_text(page_of("", 1), "no quorum, at"));
}

}  // namespace
}  // namespace failsim::test
