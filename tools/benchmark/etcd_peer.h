// Three members of etcd on this machine, with its defaults, and clients that write to their leader
// by gRPC, as etcd's own do. Gone with the object.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include <sys/types.h>

#include "tools/benchmark/cleanup.h"
#include "tools/benchmark/http_load.h"
#include "tools/client/files.h"

namespace failsim::bench {

// The methods end in a cli::Failure when what they ask for does not come about.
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
