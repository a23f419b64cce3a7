// Lets the invariants follow a VM or a group across renames.
//
// Hypervisors and the shared volume know a VM by the name of its guest, which never changes. The
// checker therefore replaces the current name in rows and events with that name, before it reports
// them as facts. A group without a VM keeps its first name in the same way. While nothing has been
// renamed, this class changes nothing.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "cluster/state/cluster_state.h"
#include "tools/check/fact.h"

namespace failsim::history {

class FirstNames {
 public:
  // Every event must be passed in for the first time in the order of the event numbers.
  RowPtr<pb::EventRecord> of(RowPtr<pb::EventRecord> event, const ClusterState& state);
  // Translates a name as of the newest event.
  const std::string& of(const std::string& name) const;

  static RowPtr<pb::Vm> of(RowPtr<pb::Vm> vm);
  static RowPtr<pb::Task> of(RowPtr<pb::Task> task, const ClusterState& state);

 private:
  void note_arrival(const pb::EventRecord& event, const std::string& name,
                    const ClusterState& state);

  std::uint64_t last_event_ = 0;
  std::map<std::string, std::string> first_names_;               // by current name
  std::set<std::string> taken_;                                  // the values of first_names_
  std::map<std::uint64_t, RowPtr<pb::EventRecord>> translated_;  // for replicas that lag
};

}  // namespace failsim::history
