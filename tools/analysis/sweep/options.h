// The options of a fault sweep, as `failsim fault sweep` takes them.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tools/backend/client/directory.h"

namespace failsim::cli::sweep {

struct Options {
  using Milliseconds = std::chrono::milliseconds;

  std::vector<std::string> command;
  // Creates and starts a cluster whose nodes intercept requests. It must end with this process.
  std::function<void(const ClusterDirectory&)> launch;
  // If this is set, the sweep runs a single cluster there instead of in a temporary directory.
  std::optional<ClusterDirectory> directory;
  std::string setup;  // a shell command, or empty

  std::vector<std::string> expect;  // conditions
  std::vector<std::string> always;
  std::vector<std::string> checks;  // shell commands
  bool reruns = false;

  std::optional<Milliseconds> timeout;  // The command has to end within this time.
  Milliseconds fault_duration{0};
  Milliseconds time_limit{0};  // This limits requests and the wait for a stable cluster.

  std::vector<std::string> only;  // names of cases
  bool has_pairs = false;
  std::optional<Milliseconds> budget;
  std::size_t jobs = 1;
  std::uint64_t shard = 1;
  std::uint64_t shards = 1;

  fs::path runs;       // where the directory of the report is created
  std::string replay;  // the words that follow `--only CASE` in the command that repeats a run
};

}  // namespace failsim::cli::sweep
