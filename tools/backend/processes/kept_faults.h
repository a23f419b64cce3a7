// The supervisor's side of node/faults/fault_files.h. It injects, lists and heals the faults that
// nodes perform without asking the nodes, so that this also works while a node is down or frozen.
// Every function throws a Failure if a file cannot be read or written.
#pragma once

#include <set>

#include "node/faults/fault_files.h"
#include "node/incident/action_log.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/processes/fault_teller.h"
#include "tools/control/faults.h"

namespace failsim::cli {

class KeptFaults {
 public:
  using ProcessOf = std::function<std::optional<pid_t>(const std::string& child)>;

  // Discards the faults of an earlier supervisor.
  KeptFaults(const ClusterDirectory& directory, ProcessOf process_of, FaultTeller& teller);

  // Injects or renews a part of a fault. The node takes it over when it runs again.
  void inject(std::uint64_t id, const control::FaultPart& part, const std::string& by);
  std::vector<control::ActiveFault> list() const;
  std::vector<control::ActiveFault> heal(std::optional<std::uint64_t> id);
  // Ends the healed and expired faults of nodes without a process, and those of evicted nodes.
  // Returns the time until the next fault of a node without a process expires.
  std::optional<Duration> end_due();

 private:
  using Entry = node::FaultFiles::Entry;

  std::vector<Entry> active() const;
  void write(const Entry& entry) const;
  // Writes to the cluster's events and to the journal of actions.
  void tell(const char* what, const node::FaultInForce& fault, const incident::ActionNote& note);

  const ClusterDirectory directory_;
  const node::FaultFiles files_;
  const ProcessOf process_of_;
  FaultTeller& teller_;
  std::set<std::uint64_t> healed_;
};

}  // namespace failsim::cli
