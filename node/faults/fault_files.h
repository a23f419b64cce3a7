// Keeps the faults that nodes perform in files, so that they outlive the process of their node.
//
// A node writes a file for each of its faults, and reads them again when it starts. The supervisor
// lists and heals faults through the same files, even while their node is down or frozen. After it
// has changed a file, it sends the node kOrdersSignal. The process that removes a file reports the
// end of the fault: that is the node, or the supervisor if the node has no process.
//
// The supervisor creates the folder, which is named after its process ID. A node without a
// supervisor keeps no files.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <vector>

#include <sys/types.h>

#include "node/faults/switchboard.h"

namespace failsim::node {

class FaultFiles {
 public:
  static constexpr const char* kFolder = "active-faults";
  static constexpr Time kHealed = 0;  // A fault that the supervisor has healed has this `until`.

  struct Entry {
    NodeId node = kNoNode;
    FaultInForce fault;  // Its times are those of true_boottime_now().
  };

  FaultFiles(const std::filesystem::path& cluster, pid_t supervisor)
      : folder_(cluster / kFolder / std::to_string(supervisor)) {}

  const std::filesystem::path& folder() const { return folder_; }
  bool exist() const { return std::filesystem::exists(folder_); }

  // Returns the faults of the wanted nodes, sorted by ID and then by node.
  Result<std::vector<Entry>> read(const std::function<bool(NodeId)>& is_wanted) const;
  std::optional<Error> write(NodeId node, const FaultInForce& fault) const;
  std::optional<Error> remove(NodeId node, std::uint64_t id) const;

 private:
  std::string path_of(NodeId node, std::uint64_t id) const;

  std::filesystem::path folder_;
};

}  // namespace failsim::node
