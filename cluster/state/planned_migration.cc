#include "cluster/state/planned_migration.h"

#include <algorithm>
#include <string>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/migration/bandwidth.h"
#include "cluster/migration/precopy.h"
#include "cluster/migration/transfer_rate.h"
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

}  // namespace

std::optional<Error> migration_refused(const ClusterState& state,
                                       const pb::Request::Migrate& request, ApplyVersion version,
                                       bool may_fail_in_setup) {
  const pb::Vm* vm = state.vm(request.vm());
  if (vm == nullptr && state.group(request.vm()) != nullptr &&
      version >= ApplyVersion::kMembership) {
    return Error{Code::kInvalidParameter, "Group '" + request.vm() + "' has no VM.",
                 "'failsim group move " + quoted_name(request.vm()) + "' moves it."};
  }
  if (vm == nullptr) return no_such_vm(request.vm());
  if (const auto error = parameters_refused(request.parameters())) return error;
  const auto failed = failed_checks(state, *vm, request, version);
  const bool begins = failed.empty() || (may_fail_in_setup && fails_in_setup(state, failed));
  if (!begins) return joined(failed);
  if (request.no_queue() && would_wait(state, vm->owner(), request.target())) {
    return Error{Code::kClusterBusy,
                 "The migration of VM '" + vm->name() + "' would have to be queued.",
                 "Try again later, or leave out --no-queue and let it wait."};
  }
  return std::nullopt;
}

Result<PlannedMigration> plan_migration(const ClusterState& state,
                                        const pb::Request::Migrate& request,
                                        const Watched& watched) {
  if (const auto error = migration_refused(state, request)) return *error;
  const pb::Vm& vm = *state.vm(request.vm());
  const PrecopySettings settings = settings_of(request.parameters());
  PlannedMigration plan;
  const auto limit_to = [&plan](std::uint64_t speed, std::string_view basis) {
    if (smaller_bandwidth(plan.link_bytes_per_second, speed) == plan.link_bytes_per_second) return;
    plan.link_bytes_per_second = speed;
    plan.link_basis = basis;
  };
  limit_to(settings.bandwidth_bytes_per_second, "--bandwidth");
  limit_to(migration_link_speed(state), "MigrationLinkSpeed");
  limit_to(migration_bandwidth_of(state, *state.node(vm.owner())), "MigrationBandwidthLimit");
  if (!vm.config().modelled()) {
    limit_to(watched.link_bytes_per_second > 0 ? watched.link_bytes_per_second
                                               : observed_link(state, vm.owner(), request.target()),
             "measured");
  } else if (migration_link_speed(state) == 0) {
    limit_to(kModelledLinkSpeed, "the default of MigrationLinkSpeed");
  }
  if (plan.link_bytes_per_second == 0) {
    return Error{Code::kNotFound,
                 "The speed of the link from " + state.names().node(vm.owner()) + " to " +
                     state.names().node(request.target()) +
                     " is not known yet: no migration without a bandwidth limit has used it.",
                 "Give a --bandwidth, set MigrationLinkSpeed, or migrate there once."};
  }
  const pb::VmConfig& config = vm.config();
  const std::uint64_t sent = config.fill() == pb::FILL_ZERO
                                 ? working_set_pages_of(config) * kPageBytes
                                 : config.memory_bytes();
  plan.is_watched = watched.guest.has_value();
  const DirtyHabit guest = watched.guest.value_or(habit_of(config));
  plan.guest = guest.in_numbers();
  plan.forecast = forecast(settings, sent, guest, plan.link_bytes_per_second);
  plan.memory_bytes = sent;
  plan.setup = migration_setup_time(state);
  plan.forecast.total = add(plan.forecast.total, plan.setup);
  return plan;
}

}  // namespace failsim
