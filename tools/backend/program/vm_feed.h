// Follows one VM on all nodes of a cluster of real processes (node/runtime/guest_feed.h).
//
// It goes by what the nodes report, by the deadlines of their leases, and by whether their
// processes are dead or stopped. Silence means nothing, so a busy machine cannot stop a program.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <poll.h>

#include "node/hypervisor/guest_feed.pb.h"
#include "storage/posix_file.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

class VmFeed {
 public:
  // Throws a Failure unless the cluster runs as real processes that can report on their guests.
  VmFeed(ClusterDirectory directory, ClusterDescription description, std::string vm_id);

  // Connects to the nodes that have started. Returns false once the supervisor has ended.
  bool follow_processes();
  // Adds the descriptors that are readable when take_report() has something to do.
  void add_descriptors(std::vector<pollfd>& descriptors) const;
  // Takes one report or the end of one connection. Returns false if there is none.
  bool take_report();

  // Returns the guest that makes progress now. If there are two, the later epoch wins.
  std::optional<pb::GuestActivity> activity() const;
  // This is the newest that any living node has reported. It is null if none has.
  const pb::VmStanding* vm() const { return newest_.has_vm() ? &newest_.vm() : nullptr; }

 private:
  struct Host {
    ProcessMark process;
    FileDescriptor socket = {};
    pb::HostReport report = {};
  };

  const ClusterDirectory directory_;
  const ClusterDescription description_;
  const std::string vm_id_;
  ProcessMark supervisor_;
  std::map<NodeId, Host> hosts_;
  pb::HostReport newest_;
};

}  // namespace failsim::cli
