// What a verdict of `failsim whatif` assumes, and which parts of its input it ignores. Every output
// format ends with them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <boost/json/object.hpp>

#include "cluster/state/cluster_state.h"
#include "tools/backend/cluster_file/cluster_input.h"

namespace failsim::whatif {

struct Assumption {
  std::string name;  // the key in the JSON output, such as "link_bytes_per_second"
  boost::json::value value;
  std::string sentence;
};

struct Assumptions {
  std::vector<Assumption> made;
  std::vector<IgnoredColumns> ignored_columns;
  std::vector<std::string> ignored_settings;  // properties that are set and have no effect
};

// Returns the assumptions that all analyses of this cluster share.
std::vector<Assumption> assumptions_about(const ClusterState& state,
                                          std::uint64_t link_bytes_per_second);
// Returns the names of the properties without effect that are set in any of these states.
std::vector<std::string> ignored_settings_of(const std::vector<const ClusterState*>& states);

std::string assumption_lines(const Assumptions& assumptions);
std::string assumptions_html(const Assumptions& assumptions);
// Adds the keys `assumptions` and `ignored`.
void add_assumptions(const Assumptions& assumptions, boost::json::object& answer);

}  // namespace failsim::whatif
