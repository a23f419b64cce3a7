#include "tools/analysis/whatif/trial/drawn_cluster.h"

#include <algorithm>
#include <vector>

#include "cluster/base/random.h"

namespace failsim::whatif {
namespace {

std::string drawn_node(std::uint64_t index) {
  return "HV" + std::to_string(index + 1);
}

std::string drawn_rules(Random& random, const RandomClusterShape& shape, std::uint64_t owner) {
  const std::string other = drawn_node(random.below(shape.nodes));
  switch (random.below(15)) {
    case 0:
      return ", Priority: 1000";
    case 1:
      return ", Priority: 3000";
    case 2:
      return ", PreferredOwners: [" + drawn_node(owner) + ", " + other + "]";
    case 3:
      return ", PossibleOwners: [" + drawn_node(owner) + ", " + other + "]";
    case 4:
      return ", AntiAffinityClassNames: [class" + std::to_string(random.below(1 + shape.vms / 40)) +
             "]";
    case 5:
      return ", state: off";
    default:
      return "";
  }
}

}  // namespace

std::string drawn_cluster(std::uint64_t seed, const RandomClusterShape& shape) {
  Random random(seed);
  std::vector<std::uint64_t> used_gibibytes(shape.nodes);
  std::string vms;
  for (std::uint32_t number = 0; number < shape.vms; ++number) {
    const std::uint64_t owner = number % shape.nodes;
    const std::uint64_t gibibytes = std::uint64_t{2} << random.below(4);
    used_gibibytes[owner] += gibibytes;
    vms += "  vm" + std::to_string(number) + ": {owner: " + drawn_node(owner) +
           ", memory: " + std::to_string(gibibytes) + "GiB" + drawn_rules(random, shape, owner) +
           "}\n";
  }
  std::string text = "failsim-cluster: 1\nname: drawn\nwitness: ";
  text += random.below(2) == 0 ? "none" : "share";
  text += shape.sites == 1 ? "" : "\nsites: [S0, S1]";
  text += "\nnetworks: [A, B]\nsettings:\n  SameSubnetDelay: 250\n  SameSubnetThreshold: 3";
  text += "\n  CrossSiteDelay: 250\n  CrossSiteThreshold: 3";
  for (const char* name : {"DynamicQuorum", "ClusterEnforcedAntiAffinity"}) {
    text += std::string("\n  ") + name + ": " + std::to_string(random.below(2));
  }
  text += "\nnodes:\n";
  const std::uint64_t fullest = *std::max_element(used_gibibytes.begin(), used_gibibytes.end());
  for (std::uint32_t node = 0; node < shape.nodes; ++node) {
    const std::uint64_t used = shape.has_equal_nodes ? fullest : used_gibibytes[node];
    text += "  " + drawn_node(node) +
            ": {memory: " + std::to_string(used * 100 / shape.percent_in_use + 1) + "GiB" +
            (shape.sites == 1 ? "" : ", site: S" + std::to_string(node % 2)) + "}\n";
  }
  return text + "vms:\n" + vms;
}

RandomClusterShape small_shape(std::uint64_t seed) {
  Random random(~seed);
  const auto between = [&random](std::uint32_t least, std::uint32_t most) {
    return least + static_cast<std::uint32_t>(random.below(most - least + 1));
  };
  RandomClusterShape shape;
  shape.nodes = between(2, 6);
  shape.vms = shape.nodes * between(2, 6);
  shape.percent_in_use = between(50, 95);
  shape.sites = between(1, 2);
  return shape;
}

}  // namespace failsim::whatif
