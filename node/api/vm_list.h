// Caches the response to GET /v1/vms for one version of the cluster state. The JSON is rendered
// once; each request only fills in the live guest data that the owner nodes report.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "cluster/state/cluster_state.h"
#include "node/api/service.h"
#include "node/model/model.h"

namespace failsim::node {

// Thread-safe.
class VmList {
 public:
  explicit VmList(std::shared_ptr<const ClusterState> state);

  const std::shared_ptr<const ClusterState>& state() const { return state_; }
  // Returns a JSON array of all VMs.
  std::string text(const LiveByVm& live, std::shared_ptr<model::ComputerView> computers = {}) const;

 private:
  struct Written {
    const pb::Vm* vm = nullptr;
    std::string text;       // without a guest
    std::size_t guest = 0;  // where its null stands
  };

  std::shared_ptr<const ClusterState> state_;
  std::vector<Written> vms_;
  std::size_t bytes_ = 0;
};

}  // namespace failsim::node
