#include "cluster/state/witness.h"

#include "cluster/property/resource_types.h"
#include "cluster/state/core_groups.h"
#include "cluster/state/resource_view.h"

namespace failsim {

const pb::Resource* witness_disk(const ClusterState& state) {
  if (state.cluster().witness() != kDiskWitness) return nullptr;
  for (const pb::Resource* row : state.resources_of(std::string(kClusterGroup))) {
    if (row->type() == kPhysicalDisk) return row;
  }
  return nullptr;
}

bool stands_for_witness(const ClusterState& state, const std::string& resource) {
  const pb::Resource* disk = witness_disk(state);
  return disk != nullptr ? disk->name() == resource : is_witness_resource(state, resource);
}

pb::ResourceState built_in_witness_state(const pb::Cluster& cluster) {
  return cluster.has_witness_resource() ? cluster.witness_resource().state() : pb::RESOURCE_ONLINE;
}

bool is_witness_stopped(const ClusterState& state) {
  const pb::Resource* disk = witness_disk(state);
  if (disk == nullptr) return built_in_witness_state(state.cluster()) != pb::RESOURCE_ONLINE;
  // A disk that has no vote must be online to get one.
  if (!state.cluster().witness_votes() && disk->state() != pb::RESOURCE_ONLINE) return true;
  return !disk->wanted() || disk->state() == pb::RESOURCE_FAILED;
}

}  // namespace failsim
