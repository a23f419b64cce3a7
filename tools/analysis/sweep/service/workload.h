// Runs the workload of a service file on a thread of its own, and dates the lines that it prints.
#pragma once

#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "tools/analysis/sweep/service/service_file.h"
#include "tools/backend/program/process_tree.h"

namespace failsim::cli::sweep {

inline constexpr std::size_t kLongestWriteLine = 4096;
inline constexpr std::size_t kMostWrites = 2'000'000;
inline constexpr std::size_t kMostWriteBytes = std::size_t{128} << 20;

// Returns the line without the white space around it. A line that is then empty names no write.
std::string_view write_in(std::string_view line);

struct Acknowledgements {
  std::vector<std::int64_t> times_ns;
  std::vector<std::string> writes;
  std::string errors;  // This is the end of what the workload has written to standard error.
  std::uint64_t starts = 0;
  std::string obstacle;  // This clause says why the workload cannot be used, or is empty.
};

class Workload {
 public:
  // Its standard output is a terminal. It is started again whenever it exits.
  Workload(const std::filesystem::path& folder, const Command& command, Environment environment);

  std::size_t writes_since(std::int64_t time_ns) const;
  std::string obstacle() const;
  // Kills the workload. A line that it has not ended does not count.
  Acknowledgements stop();

 private:
  void run_once(const std::stop_token& stop, const std::filesystem::path& folder,
                const Command& command, Environment& environment);
  // Returns false if there was nothing to read.
  bool take_lines(int terminal);

  std::string unfinished_line_;
  std::size_t bytes_ = 0;
  mutable std::mutex mutex_;  // This guards seen_.
  Acknowledgements seen_;
  std::jthread thread_;
};

}  // namespace failsim::cli::sweep
