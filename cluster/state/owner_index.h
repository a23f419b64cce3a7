// For each node, the groups that it owns and the memory that they use.
//
// The index follows from the node, group and task rows of a ClusterState, which reports every
// change of those rows. A copy shares its contents with the original until one of them changes.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "cluster/base/ids.h"
#include "cluster/proto/state.pb.h"
#include "cluster/state/shared_map.h"

namespace failsim {

class OwnerIndex {
 public:
  struct Totals {
    const pb::Node* row = nullptr;  // The state keeps the row alive.
    std::uint64_t memory_in_use = 0;
    std::uint32_t groups = 0;
    std::uint32_t groups_without_vm = 0;
    std::uint32_t unclustered_vms = 0;  // `groups` includes them.
    std::uint32_t vms_of_process = 0;
  };

  Totals of(NodeId node) const { return node < totals_->size() ? (*totals_)[node] : Totals{}; }

  // Calls `visit` with the name of each group that the node owns. Groups with a VM come first.
  template <typename Visit>
  void for_each_group(NodeId node, Visit visit) const {
    for (auto entry = groups_.lower_bound({node, false, ""});
         entry != groups_.end() && std::get<NodeId>(entry->first) == node; ++entry) {
      visit(std::get<std::string>(entry->first));
    }
  }

  // `vms_of_process` is the number of VMs that belong to the node's incarnation in `row`.
  void put_node(const pb::Node* row, std::uint32_t vms_of_process);
  void add_group(const pb::Vm& group);
  void remove_group(const pb::Vm& group);
  // Counts the VM's memory on its owner and on the nodes of its migration `job`, which may be null.
  void add_memory(const pb::Vm& vm, const pb::Task* job);
  void remove_memory(const pb::Vm& vm, const pb::Task* job);

 private:
  Totals& totals_to_change(NodeId node);
  std::uint32_t* counter_for_kind(const pb::Vm& group);

  std::shared_ptr<std::vector<Totals>> totals_ = std::make_shared<std::vector<Totals>>();
  SharedMap<std::tuple<NodeId, bool, std::string>> groups_;
};

}  // namespace failsim
