#include "cluster/state/planned_migration.h"

#include <algorithm>
#include <string>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/migration/bandwidth.h"
#include "cluster/migration/deadlines.h"
#include "cluster/migration/precopy.h"
#include "cluster/state/migration_check.h"
#include "cluster/state/migration_costs.h"
#include "cluster/state/migration_queue.h"
#include "cluster/state/object_name.h"
#include "cluster/vm/guest_model.h"

namespace failsim {
namespace {

std::string milliseconds(Duration duration) {
  return std::to_string(duration / kMillisecond) + " ms";
}

std::optional<Error> parameters_refused(const pb::MigrationParameters& parameters) {
  const auto bad = [](std::string message, std::string next) {
    return Error{Code::kInvalidParameter, std::move(message), std::move(next)};
  };
  if (parameters.downtime_limit_ns() < 0 || parameters.max_downtime_ns() < 0 ||
      parameters.timeout_ns() < 0) {
    return bad("The time limits of a migration cannot be negative.",
               "Leave the limit out, or give a positive one.");
  }
  if (auto error = blackout_refused(parameters.blackout_ns())) return error;
  if (parameters.max_downtime_ns() != 0 && parameters.blackout_ns() > parameters.max_downtime_ns())
    return bad("The blackout is longer than --max-downtime.", "Leave out one of them.");
  if (const std::uint64_t limit = parameters.bandwidth_bytes_per_second(); limit != 0) {
    if (auto error = bandwidth_refused(limit)) return error;
  }
  if (!pb::OnNoConvergence_IsValid(parameters.on_no_convergence())) {
    return bad("There is no action with the number " +
                   std::to_string(parameters.on_no_convergence()) +
                   " for a migration that does not converge.",
               "Give go-on, fail, switch, throttle or post-copy.");
  }
  if (parameters.streams() > kStreamsMax) {
    return bad("A migration cannot have " + std::to_string(parameters.streams()) + " streams.",
               "Give --streams 1 to " + std::to_string(kStreamsMax) + ".");
  }
  if (!pb::Compression_IsValid(parameters.compression())) {
    return bad("There is no compression number " + std::to_string(parameters.compression()) + ".",
               "Give off or zstd.");
  }
  const ThrottleSteps steps = settings_of(parameters).throttle;
  if (parameters.throttle_most_percent() >= 100 || steps.first_percent > steps.most_percent) {
    return bad("A guest cannot be throttled by " + std::to_string(steps.first_percent) +
                   " % at first and by " + std::to_string(parameters.throttle_most_percent()) +
                   " % at most.",
               "Give --throttle FIRST,STEP,MOST, with FIRST at most MOST and MOST at most 99.");
  }
  const Duration limit = settings_of(parameters).downtime_limit;
  const Duration most = parameters.max_downtime_ns();
  if (most != 0 && most < limit) {
    return bad("The maximum downtime of " + milliseconds(most) +
                   " is less than the downtime limit of " + milliseconds(limit) + ".",
               "Give a --max-downtime of at least the --downtime-limit.");
  }
  return std::nullopt;
}

// 0 if none was ever measured.
std::uint64_t observed_link(const ClusterState& state, NodeId one, NodeId other) {
  std::uint64_t observed = 0;
  for (const auto& [id, task] : state.tasks()) {
    const pb::MigrationJob& job = task->job();
    const bool is_between =
        task->has_job() && std::minmax(job.source(), job.target()) == std::minmax(one, other);
    const std::uint64_t rate =
        job.statistics().rounds() == 0 ? 0 : job.statistics().sent_bytes_per_second();
    if (is_between && job.parameters().bandwidth_bytes_per_second() == 0 && rate > 0) {
      observed = rate;
    }
  }
  return observed;
}

// Plays the migrations that are under way at the plan's nodes until `start`. If the plan would be
// queued, plays on until its nodes have a free slot, and sets `start` to that time.
MigrationTimeline migrations_at_its_turn(const ClusterState& state, const MigrationPlan& plan,
                                         Time& start) {
  const auto is_involved = [&plan](NodeId node) {
    return node == plan.source || node == plan.target;
  };
  MigrationTimeline others;
  for (const TaskId id : state.jobs_in_flight()) {
    const pb::MigrationJob& job = state.task(id)->job();
    const pb::Vm& vm = *state.vm(job.vm());
    const bool sends = vm.owner() == job.source() && !is_held(job);
    if (!sends || (!is_involved(job.source()) && !is_involved(job.target()))) continue;
    others.add(id,
               migration_plan(state, vm, job.target(), job.parameters(),
                              plan.link.link != 0 ? plan.link.link : kModelledLinkSpeed),
               job.started_wall_ns() != 0 ? job.started_wall_ns() : start);
  }
  while (others.run_until(start)) {
  }
  const std::uint32_t slots = state.cluster_dword("MaximumParallelMigrations");
  while (std::max(others.migrations_of(plan.source), others.migrations_of(plan.target)) >= slots) {
    start = others.run_until(kNever).value().at;
  }
  return others;
}

}  // namespace

std::optional<Error> migration_refused(const ClusterState& state,
                                       const pb::Request::Migrate& request,
                                       bool may_fail_in_setup) {
  const pb::Vm* vm = state.vm(request.vm());
  if (vm == nullptr && state.group(request.vm()) != nullptr) {
    return Error{Code::kInvalidParameter, "Group '" + request.vm() + "' has no VM.",
                 "'failsim group move " + quoted_name(request.vm()) + "' moves it."};
  }
  if (vm == nullptr) return no_such_vm(request.vm());
  if (const auto error = parameters_refused(request.parameters())) return error;
  if (request.parameters().blackout_ns() != 0 && request.type() != pb::MOVE_LIVE)
    return Error{Code::kInvalidParameter, "Only a live migration has a blackout.", "Leave out --type."};
  const auto failed = failed_checks(state, *vm, request);
  const bool begins = failed.empty() || (may_fail_in_setup && fails_in_setup(failed));
  if (!begins) return joined(failed);
  if (request.no_queue() && would_wait(state, vm->owner(), request.target())) {
    return Error{Code::kClusterBusy,
                 "The migration of VM '" + vm->name() + "' would have to be queued.",
                 "Try again later, or leave out --no-queue and let it wait."};
  }
  return std::nullopt;
}

MigrationPlan migration_plan(const ClusterState& state, const pb::Vm& vm, NodeId target,
                             const pb::MigrationParameters& parameters, std::uint64_t own_link) {
  MigrationPlan plan{habit_of(vm.config()),
                     bytes_in_use(vm.config()) + vm.grown_bytes(),
                     link_limits(state, *state.node(vm.owner())),
                     settings_of(parameters),
                     phase_times(state),
                     vm.owner(),
                     target};
  if (plan.link.link == 0) plan.link.link = own_link;
  return plan;
}

Result<PlannedMigration> plan_migration(const ClusterState& state,
                                        const pb::Request::Migrate& request, const Watched& watched,
                                        std::int64_t wall_time_ns) {
  if (const auto error = migration_refused(state, request)) return *error;
  const pb::Vm& vm = *state.vm(request.vm());
  PlannedMigration planned{migration_plan(state, vm, request.target(), request.parameters(), 0)};
  MigrationPlan& plan = planned.plan;
  const auto limit_to = [&planned](std::uint64_t speed, std::string_view basis) {
    std::uint64_t& lowest = planned.link_bytes_per_second;
    if (std::exchange(lowest, smaller_bandwidth(lowest, speed)) != lowest)
      planned.link_basis = basis;
  };
  limit_to(plan.settings.bandwidth_bytes_per_second, "--bandwidth");
  limit_to(plan.link.link, "MigrationLinkSpeed");
  limit_to(plan.link.source, "MigrationBandwidthLimit");
  if (!vm.config().modelled()) {
    const std::uint64_t measured = watched.link_bytes_per_second > 0
                                       ? watched.link_bytes_per_second
                                       : observed_link(state, vm.owner(), request.target());
    limit_to(measured, "measured");
    plan.link.link = smaller_bandwidth(plan.link.link, measured);
  } else if (plan.link.link == 0) {
    plan.link.link = kModelledLinkSpeed;
    limit_to(plan.link.link, "the default of MigrationLinkSpeed");
  }
  if (planned.link_bytes_per_second == 0) {
    return Error{Code::kNotFound,
                 "The speed of the link from " + state.names().node(vm.owner()) + " to " +
                     state.names().node(request.target()) +
                     " is not known yet: no migration without a bandwidth limit has used it.",
                 "Give a --bandwidth, set MigrationLinkSpeed, or migrate there once."};
  }
  planned.is_watched = watched.guest.has_value();
  if (watched.guest) plan.guest = *watched.guest;
  Time start = wall_time_ns;
  const MigrationTimeline others = migrations_at_its_turn(state, plan, start);
  planned.other_migrations =
      std::max(others.migrations_of(plan.source), others.migrations_of(plan.target));
  planned.forecast = forecast(plan, others, start);
  planned.close_limits = close_limits(plan, others, start);
  return planned;
}

}  // namespace failsim
