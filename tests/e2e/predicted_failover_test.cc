// Random clusters of real processes lose a node, and their VMs end where `whatif` predicted.
#include <fstream>

#include "tests/e2e/running_cluster.h"
#include "tests/tools/analysis/whatif/read_cluster.h"
#include "tools/analysis/whatif/trial/drawn_cluster.h"
#include "tools/analysis/whatif/trial/played.h"
#include "tools/backend/client/cluster_view.h"

namespace failsim::test {
namespace {

class PredictedFailover : public ClusterTest, public testing::WithParamInterface<std::uint64_t> {
 protected:
  // Returns an empty string if no group is pending, and exactly the predicted groups are online.
  std::string difference_from(const whatif::Places& predicted, const whatif::Names& names) {
    whatif::Places found;
    for (const json::value& row : array("group list")) {
      const json::object& group = row.as_object();
      const std::string state = enum_name_in(group, "state");
      if (state == "Pending") return text_in(group, "name") + " is pending.";
      if (state != "Online") continue;
      found[text_in(group, "name")] = names.node_called(text_in(group, "owner_node")).value();
    }
    return whatif::first_misprediction(predicted, found);
  }
};

TEST_P(PredictedFailover, HappensOnRealProcesses) {
  const std::uint64_t seed = GetParam();
  whatif::RandomClusterShape shape = whatif::small_shape(seed);
  shape.has_equal_nodes = false;
  const std::string text = whatif::drawn_cluster(seed, shape);
  SCOPED_TRACE(text);
  const whatif::ClusterFile file = whatif::cluster_of(text);
  const whatif::Case loss =
      whatif::cases_of(file.state, file.names, whatif::CaseKind::kNode).at(seed % shape.nodes);
  const whatif::Outcome outcome =
      whatif::Forecast(file.state, file.names).prediction({loss}).outcomes.front();

  const std::string path = (base_ / "random.yaml").string();
  std::ofstream(path) << text;
  ASSERT_NO_FATAL_FAILURE(up("--set CrossSiteThreshold=40 --import " + path));
  const std::string victim = file.names.nodes.at(loss.nodes.front());
  object("node kill " + victim);
  if (!outcome.has_quorum) {
    EXPECT_TRUE(
        poll_until_true([this] { return !flag_in(cli::cluster_view(client()), "quorum"); }));
    return;
  }
  wait_for_node(victim, "Down");
  const whatif::Places predicted = whatif::places_predicted(file.state, outcome);
  EXPECT_TRUE(until([&] { return difference_from(predicted, file.names).empty(); }))
      << difference_from(predicted, file.names);
}

INSTANTIATE_TEST_SUITE_P(DeepSeeds, PredictedFailover, testing::Range<std::uint64_t>(1, 51),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace failsim::test
