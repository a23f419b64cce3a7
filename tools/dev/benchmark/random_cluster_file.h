// A temporary cluster file with a generated cluster, for the benchmarks of `whatif` and `--import`.
#pragma once

#include <cstdint>
#include <fstream>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "tools/analysis/whatif/trial/drawn_cluster.h"
#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/base/files.h"
#include "tools/dev/benchmark/cleanup.h"
#include "tools/dev/benchmark/command.h"

namespace failsim::bench {

inline std::string name_of(const whatif::RandomClusterShape& shape) {
  return std::to_string(shape.nodes) + " nodes, " + std::to_string(shape.vms) + " VMs";
}

// The file exists for the lifetime of the object.
class RandomClusterFile {
 public:
  RandomClusterFile(std::uint64_t seed, const whatif::RandomClusterShape& shape)
      : RandomClusterFile(whatif::drawn_cluster(seed, shape)) {}
  explicit RandomClusterFile(std::string text)
      : text_(std::move(text)),
        path_(cli::fs::temp_directory_path() / ("failsim-whatif-" + cli::random_hex(4) + ".yaml")),
        undo_([path = path_] { cli::remove_file(path); }) {
    std::ofstream(path_) << text_;
  }

  const std::string& path() const { return path_; }
  whatif::ClusterFile read() const {
    whatif::ClusterReading reading = whatif::read_cluster_file(text_);
    if (!reading.cluster) throw std::runtime_error(to_line(path_, reading.problems.front()));
    return std::move(*reading.cluster);
  }
  // Runs `failsim whatif` on the file.
  CommandResult ask(std::vector<std::string> words) const {
    words.insert(words.begin(), {beside("failsim"), "whatif", path_});
    CommandResult result = run_command(words);
    if (result.exit != 0) throw std::runtime_error(result.errors);
    return result;
  }

 private:
  const std::string text_;
  const std::string path_;
  Undo undo_;
};

}  // namespace failsim::bench
