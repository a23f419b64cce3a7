// Renders a stream snapshot as the lines of `failsim top`, and maps its keys to commands.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/base/json.h"

namespace failsim::watch {

// A node, or a VM under its node.
struct TopRow {
  bool is_vm = false;
  std::string name;
  std::string text;
};

// Returns the lines that never scroll: the quorum, the problems with the worst first, and the
// faults.
std::vector<std::string> top_head(const boost::json::object& snapshot,
                                  std::size_t most_lines = SIZE_MAX);
std::vector<TopRow> top_rows(const boost::json::object& snapshot);

std::string keys_for(const TopRow& row);
// The words of the command; none if the key means nothing on this row.
std::vector<std::string> command_for(const TopRow& row, char key);

}  // namespace failsim::watch
