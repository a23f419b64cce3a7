// The baseline for write benchmarks: a local three-member etcd cluster with default settings, and
// clients that write to its leader over gRPC, as etcd's own clients do. The destructor stops it.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include <sys/types.h>

#include "tools/base/files.h"
#include "tools/dev/benchmark/cleanup.h"
#include "tools/dev/benchmark/http_load.h"

namespace failsim::bench {

// The methods throw a cli::Failure on error.
class EtcdPeer {
 public:
  static bool is_there();

  // The members keep their data in this directory, which they make.
  explicit EtcdPeer(cli::fs::path directory);
  ~EtcdPeer();
  EtcdPeer(const EtcdPeer&) = delete;
  EtcdPeer& operator=(const EtcdPeer&) = delete;

  // Each writer has a connection, and waits for its answer before it writes again.
  LoadResult write(std::uint32_t writers, std::chrono::milliseconds duration) const;
  // User and system time of all members so far.
  double cpu_seconds() const;

 private:
  void end() const;

  const cli::fs::path directory_;
  const std::vector<pid_t> members_;
  Undo undo_;
};

}  // namespace failsim::bench
