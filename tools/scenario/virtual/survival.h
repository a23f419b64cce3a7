// Determines which node failures small clusters survive, by running one simulation for each choice
// of failing nodes. A cluster has survived if its VM runs afterwards.
#pragma once

#include <cstdint>
#include <vector>

namespace failsim::scenario {

struct Survived {
  std::uint32_t times = 0;
  std::uint32_t of = 0;  // runs
};

struct Survival {
  std::uint32_t nodes = 0;
  bool has_witness = false;
  Survived one = {};
  Survived then_another = {};  // when the cluster has come to rest
  Survived two_at_once = {};
};

// Covers clusters of two to five nodes, with and without a file share witness.
std::vector<Survival> survival_table(bool has_dynamic_quorum);

}  // namespace failsim::scenario
