#include "cluster/state/post_copy_deadline.h"

#include <utility>
#include <vector>

#include "cluster/migration/bandwidth.h"
#include "cluster/migration/post_copy.h"
#include "cluster/migration/transfer_rate.h"
#include "cluster/state/migration_costs.h"

namespace failsim {
namespace {

// Of what the node may send in all, if as many send as may; 0 = any.
std::uint64_t least_share(const ClusterState& state, NodeId source) {
  const pb::Node* node = state.node(source);
  if (node == nullptr) return 0;
  LinkLimits limits = link_limits(state, *node);
  if (limits.link == 0) limits.link = kModelledLinkSpeed;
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

void extend_post_copies(ClusterState& state) {
  const std::vector<TaskId> jobs(state.jobs_in_flight().begin(), state.jobs_in_flight().end());
  for (const TaskId id : jobs) {
    const pb::Task* found = state.task(id);
    const pb::Vm* vm = found == nullptr ? nullptr : state.vm(found->job().vm());
    if (vm == nullptr || !pages_follow(*vm, *found)) continue;
    const Duration limit = post_copy_limit(state, *vm, found->job());
    if (limit <= found->job().granted_ns()) continue;
    pb::Task task = *found;
    pb::MigrationJob& job = *task.mutable_job();
    job.set_phase_deadline_ns(add(job.phase_deadline_ns(), limit - job.granted_ns()));
    job.set_granted_ns(limit);
    state.put(std::move(task));
  }
}

}  // namespace failsim
