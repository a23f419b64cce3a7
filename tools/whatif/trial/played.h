// The cases of an outlook in virtual time: with heartbeats, elections, a log and guests.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "tools/sim/world.h"
#include "tools/whatif/cluster_file.h"
#include "tools/whatif/outlook.h"

namespace failsim::whatif {

// Where each group runs; none that does not.
using Places = std::map<std::string, NodeId>;
Places places_in(const ClusterState& state);
// As the outcome has it, which began with this state.
Places places_foretold(const ClusterState& before, const Outcome& outcome);
// The first group that is not where it was foretold, for people; empty if there is none.
std::string first_surprise(const Places& foretold, const Places& found);

// What cannot be set up or does not come to rest is a std::runtime_error.
class PlayedCluster {
 public:
  // Its nodes are of one size, and its settings are numbers.
  PlayedCluster(const ClusterFile& file, std::uint64_t seed);

  struct Played {
    Places places;  // none without a quorum
    Duration recovery = 0;
  };
  // The nodes lose their power, or are drained. A cluster plays one case.
  Played play(const Case& one);

 private:
  const ClusterState& state() const { return world_.furthest()->state(); }
  void ask(pb::Request request);
  // Until no task is open and no event has come for so long. Returns the time of the last one.
  Time come_to_rest(Duration quiet);

  sim::World world_;
  std::uint64_t asked_ = 0;
  std::uint64_t answered_ = 0;
};

}  // namespace failsim::whatif
