// The cluster of a text that has to be one.
#pragma once

#include <stdexcept>
#include <string>

#include "tools/whatif/cluster_file.h"

namespace failsim::whatif {

inline ClusterFile cluster_of(const std::string& text) {
  ClusterReading reading = read_cluster_file(text);
  if (!reading.cluster) throw std::runtime_error(scenario::to_line("", reading.problems.front()));
  return std::move(*reading.cluster);
}

}  // namespace failsim::whatif
