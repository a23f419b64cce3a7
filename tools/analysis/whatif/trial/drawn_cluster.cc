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

std::string drawn_from(Random& random, const std::vector<std::string>& choices) {
  return choices[random.below(choices.size())];
}

std::string drawn_devices(Random& random, std::uint32_t vm) {
  std::string text = drawn_from(random, {"", ", volume: Data"});
  const std::string file = std::to_string(vm) + ".vhdx'";
  const std::string data = R"('C:\ClusterStorage\Data\)" + file;
  const std::string logs = R"('C:\ClusterStorage\Logs\)" + file;
  const std::string disks = random.below(20) == 0
                                ? R"('D:\VMs\)" + file
                                : drawn_from(random, {"", data, logs, data + ", " + logs});
  if (!disks.empty()) text += ", disks: [" + disks + "]";
  const std::string adapters =
      drawn_from(random, {"", "LAN", "LAN", "LAN", "LAN, DMZ", "{switch: DMZ, protected: false}"});
  return adapters.empty() ? text : text + ", adapters: [" + adapters + "]";
}

// The text ends inside the section `settings`.
std::string drawn_dependencies(Random& random, const RandomClusterShape& shape) {
  std::string text = drawn_from(random, {"", "\nprofile: 2022", "\nrealistic: true"});
  text += "\nnetworks: [A, B]\nnetwork-settings: {B: {Role: " +
          drawn_from(random, {"0", "1", "1", "3"}) + "}}";
  text += "\nswitches: {LAN: {network: " + drawn_from(random, {"A", "[A, B]"}) +
          "}, DMZ: {network: B}}";
  const bool has_pool = random.below(2) == 0;
  text += "\nvolumes: {Data: {}, Logs: {";
  text += has_pool ? drawn_from(random, {"", "Resiliency: 2", "Resiliency: 2", "Resiliency: 1"})
                   : drawn_from(random, {"", "UnreachableFrom: [HV1]"});
  text += "}}\ngroups:";
  for (const char* role : {"sql", "files"}) {
    text += std::string("\n  ") + role + ": {owner: " + drawn_node(random.below(shape.nodes));
    text += std::string(", resources: {") + role +
            "-ip: {type: IP Address, Network: " + drawn_from(random, {"A", "A", "B"}) + "}, " +
            role + "-app: {depends-on: [" + role + "-ip]}}}";
  }
  text += "\nconfiguration:\n  group_set/back: {Groups: [" +
          drawn_from(random, {"sql", "vm0", "sql, vm0"}) + "]}";
  text += "\n  group_set/front: {Groups: [files, vm1, vm2], Providers: [back]}";
  return text + "\nsettings:\n  S2DEnabled: " + (has_pool ? "1" : "0");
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
           ", memory: " + std::to_string(gibibytes) + "GiB" + drawn_rules(random, shape, owner);
    vms += (shape.has_dependencies ? drawn_devices(random, number) : "") + "}\n";
  }
  std::string text = "failsim-cluster: 1\nname: drawn\nwitness: ";
  text += random.below(2) == 0     ? "none"
          : shape.has_dependencies ? drawn_from(random, {"share", "disk"})
                                   : "share";
  text += shape.sites == 1 ? "" : "\nsites: [S0, S1]";
  if (shape.has_dependencies) {
    text += drawn_dependencies(random, shape);
  } else {
    text += "\nnetworks: [A, B]\nsettings:\n  SameSubnetDelay: 250\n  SameSubnetThreshold: 3";
    text += "\n  CrossSiteDelay: 250\n  CrossSiteThreshold: 3";
  }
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
