// Renders a stream snapshot as the lines of `failsim top`, and maps its keys to commands.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/analysis/watch/terminal.h"
#include "tools/base/json.h"
#include "tools/base/table.h"

namespace failsim::watch {

// A node or a VM.
struct TopRow {
  bool is_vm = false;
  std::string name;
  cli::Row cells = {};
  std::string counted_as = {};          // its state, or the label of its worst problem
  std::size_t problem_rank = SIZE_MAX;  // Lower is worse, and SIZE_MAX means no problem.
  bool is_migrating = false;
};

// Returns the lines that never scroll: the quorum, the problems with the worst first, and the
// faults.
std::vector<std::string> top_head(const boost::json::object& snapshot,
                                  std::size_t most_lines = SIZE_MAX);

// Returns the nodes, followed by the VMs. In both lists, those with problems come first, and then
// the VMs that are migrating. A row matches the filter if it contains each of its words, in any
// letter case. A word that is the name of a node matches only that node and its VMs.
std::vector<TopRow> top_rows(const boost::json::object& snapshot, const std::string& filter = "");

// Returns the text for a file or a pipe, which has every row.
std::vector<std::string> top_listing(const boost::json::object& snapshot,
                                     const std::vector<TopRow>& rows);

// What the interactive view shows besides the snapshot.
struct TopView {
  std::vector<TopRow> rows;
  std::size_t chosen = 0;
  std::vector<std::string> events = {};  // They are shown if the nodes and VMs leave space.
  std::vector<std::string> foot = {};
};

// Lays out one screen. The nodes have priority over the VMs. If there is no line for each node,
// only the first ones get a line, and the names of the others are packed into columns.
Frame top_frame(const boost::json::object& snapshot, const TopView& view, std::size_t width,
                std::size_t height);

std::string keys_for(const TopRow& row);
// The words of the command; none if the key means nothing on this row.
std::vector<std::string> command_for(const TopRow& row, char key);

}  // namespace failsim::watch
