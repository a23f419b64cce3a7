#include "cluster/state/post_copy_deadline.h"

#include <utility>

#include "cluster/migration/bandwidth.h"
#include "cluster/migration/post_copy.h"
#include "cluster/migration/transfer_rate.h"
#include "cluster/state/functional_level.h"
#include "cluster/state/migration_costs.h"

namespace failsim {
namespace {

// Of what the node may send in all, if as many send as may; 0 = any.
std::uint64_t least_share(const ClusterState& state, NodeId source) {
  const pb::Node* node = state.node(source);
  if (node == nullptr) return 0;
  LinkLimits limits = link_limits(state, *node);
  if (limits.link == 0 && version_in_force(state) >= ApplyVersion::kWitnesses) {
    limits.link = kModelledLinkSpeed;
  }
  return bandwidth_share(smaller_bandwidth(limits.link, limits.source),
                         state.cluster_dword("MaximumParallelMigrations"));
}

}  // namespace

Duration post_copy_limit(const ClusterState& state, const pb::Vm& vm, const pb::MigrationJob& job) {
  pb::MigrationParameters parameters = job.parameters();
  parameters.set_bandwidth_bytes_per_second(
      smaller_bandwidth(parameters.bandwidth_bytes_per_second(), least_share(state, job.source())));
  return post_copy_limit(vm.config(), parameters);
}

PostCopyLimits post_copy_limits(const ClusterState& state) {
  PostCopyLimits limits;
  for (const TaskId job : state.jobs_in_flight()) {
    const pb::Task* task = state.task(job);
    const pb::Vm* vm = task == nullptr ? nullptr : state.vm(task->job().vm());
    if (vm == nullptr || !pages_follow(*vm, *task)) continue;
    limits[task->id()] = post_copy_limit(state, *vm, task->job());
  }
  return limits;
}

void extend_post_copies(ClusterState& state, const PostCopyLimits& before, ApplyVersion version) {
  for (const auto& [id, limit] : post_copy_limits(state)) {
    const auto former = before.find(id);
    if (former == before.end()) continue;
    pb::Task task = *state.task(id);
    pb::MigrationJob& job = *task.mutable_job();
    const bool is_granted = version >= ApplyVersion::kMemoryAndNames && job.granted_ns() != 0;
    const Duration granted = is_granted ? job.granted_ns() : former->second;
    if (limit <= granted) continue;
    job.set_phase_deadline_ns(add(job.phase_deadline_ns(), limit - granted));
    if (is_granted) job.set_granted_ns(limit);
    state.put(std::move(task));
  }
}

}  // namespace failsim
