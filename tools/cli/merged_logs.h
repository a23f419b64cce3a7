// Merges node logs by the times of their lines. It keeps one line of each log in memory.
//
// The lines of one log stay in their order, and a line without a time follows its predecessor.
#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <string>

#include <sys/types.h>

#include "cluster/base/ids.h"

namespace failsim::cli {

class MergedLogs {
 public:
  using Print = std::function<void(NodeId, const std::string& line)>;

  // Begins with the last `tail` lines of the file, which need not exist yet. A node that was added
  // before is ignored.
  void add(NodeId node, const std::filesystem::path& path, std::uint64_t tail);
  // Prints the new lines. An unfinished last line is printed only if `is_final`.
  void print_new(bool is_final, const Print& print);

 private:
  struct Log {
    // Returns false unless the path has a new file, as after a rotation.
    bool open_new_file();
    bool read_line(bool is_final);

    std::filesystem::path path;
    std::ifstream file;
    ino_t inode = 0;
    std::string line;
    std::string time;
  };

  std::map<NodeId, Log> logs_;
};

}  // namespace failsim::cli
