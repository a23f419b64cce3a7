// A client's end of tools/backend/client/lockstep_protocol.h. Code that only sleeps or reads the
// time uses ClusterClock instead, which works on every cluster.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>

#include "storage/posix_file.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/client/lockstep_protocol.h"

namespace failsim::cli {

fs::path lockstep_folder(const ClusterDirectory& directory);

// Returns null unless the cluster is in lockstep.
std::shared_ptr<const lockstep::Page> lockstep_page(const ClusterDirectory& directory);
// Only the backend calls this. It creates the page unless that exists.
std::shared_ptr<lockstep::Page> writable_lockstep_page(const ClusterDirectory& directory);

// The destructor cancels the connection's wait, or ends its turn.
class LockstepConnection {
 public:
  // Throws a Failure if the cluster does not run in lockstep.
  explicit LockstepConnection(const ClusterDirectory& directory);
  ~LockstepConnection();
  LockstepConnection(const LockstepConnection&) = delete;
  LockstepConnection& operator=(const LockstepConnection&) = delete;

  void send(const lockstep::Message& message) const;
  // Blocks until the reply comes. Returns false if the cluster was reset or stopped, or if the
  // descriptor `stop` became readable first.
  bool receive(int stop = -1) const;
  // Sends and receives. Throws a Failure if the cluster was reset or stopped.
  void wait(const lockstep::Message& message) const;
  // It is readable when receive() would not block.
  int descriptor() const { return socket_.get(); }

 private:
  FileDescriptor socket_;
};

// Does what `changed.wait_for()` does. If the cluster is in lockstep, the limit is in its time.
bool wait_in_cluster_time(const ClusterDirectory& directory, std::condition_variable& changed,
                          std::unique_lock<std::mutex>& lock, std::chrono::nanoseconds limit,
                          const std::function<bool()>& holds);

}  // namespace failsim::cli
