// Reads the files that `whatif` and `up --import` are given: one YAML cluster file, or the CSV
// files of Get-VM, Get-ClusterNode and Get-VMHost. A file's content decides its kind, not its name.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cluster/base/units.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/base/file_text.h"

namespace failsim::whatif {

// The limit applies to each CSV file.
inline constexpr std::uint64_t kLongestInventory = 32 * kMebibyte;

struct InputFile {
  std::string path;  // for messages
  std::string bytes;
};

// The columns of one CSV file that have no effect on the cluster.
struct IgnoredColumns {
  std::string path;
  std::vector<std::string> titles;
};

// Each problem and warning is one line, which starts with its place in a file if it has one.
struct ClusterInput {
  std::optional<ClusterFile> cluster;  // empty if there are problems
  std::vector<std::string> problems;
  std::vector<std::string> warnings;
  bool is_inventory = false;
  std::vector<IgnoredColumns> ignored_columns;
};

// What the caller supplies beside the files. An inventory does not warn of lacking it.
struct InventoryOptions {
  ProfileChoice profile = {};
  bool has_witness = false;
  std::vector<std::string> columns = {};  // the values of --column
  scenario::Encoding encoding = {};
};

// `node_memory_bytes` is the memory of the nodes for which the files give none, or 0.
ClusterInput read_cluster_input(const std::vector<InputFile>& files,
                                std::uint64_t node_memory_bytes = 0,
                                const InventoryOptions& options = {});

}  // namespace failsim::whatif
