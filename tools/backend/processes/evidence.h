// What the launcher knows better than any heartbeat: a process it reaped is dead.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <thread>
#include <vector>

#include "tools/backend/supervisor.h"

namespace failsim::cli {

// Tells it to every other node, each death in a thread of its own, until one has accepted it, or
// it is withdrawn, or this object dies.
class EvidenceReports {
 public:
  explicit EvidenceReports(const SupervisorOptions& options) : options_(options) {}

  void report(std::uint32_t dead_node, std::uint32_t instance, bool left,
              bool computer_is_on = false);
  // A next process of the node is all the evidence that is needed from now on.
  void withdraw(std::uint32_t node);
  // None is needed any more. Returns at once.
  void request_stop();

 private:
  bool tell_all(NodeId dead_node, const std::string& body) const;

  const SupervisorOptions& options_;
  const node::Secret secret_ = options_.directory.secret();
  std::map<std::uint32_t, std::jthread> reports_;  // by the dead node
  std::vector<std::jthread> withdrawn_;            // asked to stop
};

}  // namespace failsim::cli
