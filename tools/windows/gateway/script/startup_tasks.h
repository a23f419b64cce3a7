// Finds the start-up task in which a sweep's script continues after a node has booted. It reads the
// cluster's files and sends no request to a node, so no fault of the sweep can strike it.
//
// A script and its tasks run one after another. If they would overlap on Windows, this class throws
// a Failure, so that the run gets no verdict.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "tools/windows/gateway/computer.h"

namespace failsim::remote {

struct StartupTask {
  Computer computer;
  std::string name;
  std::string xml;
};

class StartupTasks {
 public:
  // Only later boots count.
  explicit StartupTasks(cli::ClusterDirectory directory);

  // Throws if a task has become due while a script ran on this computer. Must be called when that
  // script ends, and before it changes records, so that a new task waits for the next boot.
  void check_none_due_beside(const Computer& running);
  // Returns the task of a computer that has booted. Of two copies of the script, only one gets it.
  std::optional<StartupTask> take_due();
  // Like take_due(), but waits for a computer with a task that is restarting, or that a fault has
  // killed. It gives up when the descriptor `stop` is readable.
  std::optional<StartupTask> await_next(int stop);
  // Returns a task whose computer has gone off, or is about to.
  std::optional<StartupTask> pending() const;

 private:
  std::optional<StartupTask> notice_boot(NodeId node);
  std::optional<StartupTask> task_of(NodeId node, const Computer& computer) const;

  cli::ClusterDirectory directory_;
  std::map<NodeId, Computer> last_boots_;
};

// Must be called after a reset of the cluster, whose boots then repeat.
void forget_taken_tasks(const cli::ClusterDirectory& directory);

}  // namespace failsim::remote
