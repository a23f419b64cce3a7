// The steps and reactions of a scenario's YAML.
#pragma once

#include <vector>

#include "tools/base/yaml_node.h"
#include "tools/scenario/scenario.h"

namespace failsim::scenario {

// What is wrong goes to the problems; a step that could not be read is left out. An undefined node
// holds no steps. The steps under `during` follow their hold step in the result.
std::vector<Step> read_steps(const YAML::Node& node, const ClusterNames& names,
                             Problems& problems);
std::vector<Reaction> read_reactions(const YAML::Node& node,
                                     const ClusterNames& names, Problems& problems);

}  // namespace failsim::scenario
