#include "tools/control/migrations.h"

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "cluster/request/commands.h"

namespace failsim::control {

Task<TaskId> suspend_or_resume(Cluster& cluster, std::string vm, RequestedState state) {
  VmRow row = co_await cluster.vm(vm);
  // A migration cannot be suspended during Setup.
  while (state == RequestedState::kSuspend && row.job != 0) {
    const MigrationRow migration = co_await cluster.migration(vm, row.job);
    if (migration.at.phase != MigrationState::kSetup) break;
    co_await cluster.pause(cluster.now() + 5 * kMillisecond);
    row = co_await cluster.vm(vm);
  }
  if (row.job == 0) fail(request::no_migration_under_way(vm));
  pb::Request request;
  pb::Request::RequestStateChange& change = *request.mutable_request_state_change();
  change.set_job(row.job);
  change.set_requested_state(static_cast<std::uint32_t>(state));
  change.set_timeout_ns(cluster.time_limit());
  const pb::Reply reply = co_await cluster.ask(request);
  if (reply.return_value() == 0) co_return row.job;
  if (return_value_of(reply.return_value()) == ReturnValue::kTimeout) {
    fail(Code::kTimeout, "The migration of " + vm + " has not reached that state yet.",
         "See its state: 'failsim migrate list'.");
  }
  if (reply.message().empty()) fail(request::state_not_reached(vm));
  // The reply's own hint names the states of RequestStateChange, which this caller does not use.
  const bool is_suspended = stands_still(static_cast<JobState>(reply.job_state()));
  fail(Code::kInvalidState, reply.message(),
       is_suspended ? "Continue it with 'failsim migrate resume " + shell_word(vm) + "'."
                    : "Follow it with 'failsim migrate watch " + shell_word(vm) + "'.");
}

bool is_still_active(Faults& faults, const fault::MigrationFault& fault, const Strike& strike) {
  for (const ActiveFault& active : faults.list()) {
    if (active.id != strike.fault.id) continue;
    if (!active.counts || active.counts->hits != 0) return true;
    faults.heal(active.id);
    fail(fault.never_struck("Nothing reached it before the migration ended."));
  }
  return false;
}

InjectedFault inject_aimed(const fault::MigrationFault& fault, const ClusterNames& names,
                           const std::function<fault::MigrationNodes()>& nodes,
                           const std::function<InjectedFault(const fault::Order&)>& inject) {
  try {
    return inject(must(fault.order(names, nodes())));
  } catch (const Failure& failure) {
    fail(fault.never_struck(failure.error.message));
  }
}

Task<AimedFault> aim_fault(Cluster& cluster, std::string vm, fault::MigrationFault fault) {
  const VmRow row = co_await cluster.vm(vm);
  const ClusterNames names = cluster.fault_names();
  // Any two nodes can stand in for those of the migration.
  std::vector<NodeId> nodes = cluster.members();
  std::erase_if(nodes, is_witness);
  cluster.check_fault(must(fault.order(names, {nodes.front(), nodes.back(), nodes.front()})));
  if (!row.idle_state.empty())
    fail(fault.never_struck(vm + " is " + row.idle_state + ", so it cannot be live-migrated."));
  AimedFault aimed{vm, fault, row.job, nullptr, nullptr};
  aimed.inject = [&cluster, fault, names](NodeId source, NodeId target) {
    const auto now = [&] { return fault::MigrationNodes{source, target, cluster.leader()}; };
    return inject_aimed(fault, names, now, std::bind_front(&Cluster::inject, &cluster));
  };
  if (fault.breakpoint) aimed.trap = cluster.set_trap(row, fault, aimed.inject);
  co_return std::move(aimed);
}

Task<Strike> strike(Cluster& cluster, AimedFault aimed, TaskId job, std::function<void()> waiting) {
  // The parameters of a coroutine outlive its end, but the migration has to continue then.
  const std::unique_ptr<Trap> trap = std::move(aimed.trap);
  const auto struck = [&] { return trap ? trap->strike(job) : std::nullopt; };
  Error missed = aimed.fault.missed(aimed.vm);
  while (job != 0) {
    if (const std::optional<Strike> done = struck()) co_return *done;
    std::optional<MigrationRow> row;
    try {
      row = co_await cluster.migration(aimed.vm, job);
    } catch (const Failure& failure) {
      missed = failure.error;
    }
    // A simulation does not wait for its client, so the fault may have struck during that read.
    if (const std::optional<Strike> done = struck()) co_return *done;
    if (row && !row->outcome.empty()) missed.message += " " + row->outcome;
    if (!row || row->is_complete) break;
    if (!aimed.fault.breakpoint) co_return Strike{aimed.inject(row->source, row->target), row->at};
    if (row->at.phase > aimed.fault.breakpoint->phase) break;
    if (waiting) waiting();
    co_await cluster.pause(kNever);
  }
  fail(missed);
}

}  // namespace failsim::control
