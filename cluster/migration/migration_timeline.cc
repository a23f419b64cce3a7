#include "cluster/migration/migration_timeline.h"

#include <algorithm>
#include <utility>

#include "cluster/base/units.h"
#include "cluster/base/wide.h"
#include "cluster/migration/transfer_rate.h"

namespace failsim {
namespace {

// The guest goes on writing while the cluster agrees on Move.
constexpr Duration kMoveAgreementTime = 8 * kMillisecond;

std::string length_of(Duration time) {
  return show_duration_ms(static_cast<std::uint64_t>(time / kMillisecond));
}

}  // namespace

// ---- One migration ------------------------------------------------------------------------------

MigrationTimeline::Migration::Migration(const MigrationPlan& planned, Time start)
    : plan(planned),
      started_at(start),
      memory(plan.guest, plan.memory_bytes),
      policy(plan.settings, plan.memory_bytes, {plan.guest, {}}),
      next_at(start + plan.times.setup_time + kCoordinationTime - kMoveAgreementTime),
      deadline(phase_deadline(MigrationState::kSetup, plan.times, start, start,
                              plan.settings.timeout)) {}

void MigrationTimeline::Migration::step(Time now) {
  if (now < next_at) return time_out(now);
  if (stage == Stage::kSetup) return enter(Stage::kPreCopy, now);
  if (stage == Stage::kAwaitingMove) {
    memory.execute(kMoveAgreementTime);
    paused_at = now;
    deadline =
        phase_deadline(MigrationState::kMove, plan.times.with_blackout(plan.settings.blackout), now,
                       started_at, plan.settings.timeout);
    const bool is_post_copy = forecast.ends_with == PrecopyDecision::kPostCopy;
    return enter(is_post_copy ? Stage::kHandover : Stage::kLastPages, now);
  }
  if (stage != Stage::kHandover) return transfer(now);
  forecast.downtime = now - paused_at;
  enter(forecast.ends_with == PrecopyDecision::kPostCopy ? Stage::kPostCopy : Stage::kEnded, now);
}

void MigrationTimeline::Migration::transfer(Time now) {
  if (stage == Stage::kPreCopy) memory.execute(now - std::exchange(executed_until, now));
  const TransferModel::Step step =
      model.next(now, memory, std::max(model.usual_part(), memory.rest_of_piece()));
  if (step.action == TransferModel::Action::kWait) {
    next_at = step.until;
  } else if (step.action == TransferModel::Action::kSend) {
    model.acknowledge(step.bytes, now);
  } else if (stage == Stage::kPreCopy) {
    end_round(step.round, now);
  } else {
    enter(stage == Stage::kLastPages ? Stage::kHandover : Stage::kEnded, now);
  }
}

void MigrationTimeline::Migration::end_round(const RoundEnd& round, Time now) {
  policy.set_bandwidth(rate);
  forecast.ends_with = policy.round_ended(round);
  switch (forecast.ends_with) {
    case PrecopyDecision::kContinue:
      memory.set_steps_per_second(static_cast<std::uint64_t>(
          Wide{plan.guest.steps_per_second()} * (100 - policy.throttle_percent()) / 100));
      return model.begin_round(TransferModel::Round::kPreCopy, memory, now);
    case PrecopyDecision::kFail:
      forecast.failure = policy.not_converging();
      return enter(Stage::kEnded, now);
    case PrecopyDecision::kSwitch:
    case PrecopyDecision::kSwitchForced:
    case PrecopyDecision::kPostCopy:
      return enter(Stage::kAwaitingMove, now);
  }
}

void MigrationTimeline::Migration::enter(Stage next, Time now) {
  stage = next;
  next_at = now;
  switch (next) {
    case Stage::kSetup:
      return;
    case Stage::kPreCopy:
      executed_until = now;
      deadline = phase_deadline(MigrationState::kDataTransfer, plan.times, now, started_at,
                                plan.settings.timeout);
      return model.begin_round(TransferModel::Round::kPreCopy, memory, now);
    case Stage::kAwaitingMove:
      next_at = now + kMoveAgreementTime;
      return;
    case Stage::kHandover:
      next_at = std::max(now + kHandoverTime, paused_at + plan.settings.blackout);
      return;
    case Stage::kPostCopy:
      deadline = 0;  // The deadline of post-copy allows at least twice the time that it takes.
      [[fallthrough]];
    case Stage::kLastPages:
      return model.begin_round(TransferModel::Round::kLast, memory, now);
    case Stage::kEnded:
      forecast.rounds = policy.rounds();
      forecast.sent_bytes = model.sent_bytes();
      forecast.total = now - started_at;
      forecast.throttle_percent = policy.throttle_percent();
      forecast.not_converging = policy.not_converging();
      return;
  }
}

void MigrationTimeline::Migration::time_out(Time now) {
  const MigrationState phase = stage == Stage::kSetup      ? MigrationState::kSetup
                               : stage < Stage::kLastPages ? MigrationState::kDataTransfer
                                                           : MigrationState::kMove;
  forecast.failure = "it exceeds " +
                     std::string(limit_of_deadline(phase, now, started_at, plan.settings.timeout)) +
                     " in " + std::string(name(phase));
  if (phase == MigrationState::kMove) {
    forecast.downtime = now - paused_at;
    const Duration rest = failsim::add(next_at - now, time_to_send(memory.dirty_bytes(), rate));
    if (stage == Stage::kLastPages)
      forecast.failure +=
          ", where the last pages need " + length_of(failsim::add(forecast.downtime, rest));
  }
  enter(Stage::kEnded, now);
}

// ---- All of them --------------------------------------------------------------------------------

void MigrationTimeline::add(TaskId job, const MigrationPlan& plan, Time start) {
  migrations_.try_emplace(job, plan, std::max(start, now_));
}

void MigrationTimeline::remove(TaskId job) {
  if (migrations_.erase(job) != 0) share_links();
}

std::uint32_t MigrationTimeline::migrations_of(NodeId node) const {
  return static_cast<std::uint32_t>(std::ranges::count_if(migrations_, [node](const auto& one) {
    return one.second.plan.source == node || one.second.plan.target == node;
  }));
}

std::optional<MigrationTimeline::Ended> MigrationTimeline::run_until(Time limit) {
  while (!migrations_.empty()) {
    auto& [job, migration] =
        *std::ranges::min_element(migrations_, {}, [](auto& one) { return one.second.due_at(); });
    if (migration.due_at() > limit) {
      now_ = std::max(now_, limit);
      break;
    }
    now_ = migration.due_at();
    const bool used_link = migration.uses_link();
    migration.step(now_);
    if (migration.stage == Stage::kEnded) {
      Ended ended{job, now_, std::move(migration.forecast)};
      remove(ended.job);
      return ended;
    }
    if (migration.uses_link() != used_link) share_links();
  }
  return std::nullopt;
}

void MigrationTimeline::share_links() {
  LinkLoad load;
  for (const auto& [job, one] : migrations_) {
    if (one.uses_link()) load.add(one.plan.source, one.plan.target);
  }
  for (auto& [job, one] : migrations_) {
    if (!one.uses_link()) continue;
    one.rate = smaller_bandwidth(one.plan.settings.bandwidth_bytes_per_second,
                                 load.share(one.plan.link, one.plan.source, one.plan.target));
    one.model.set_rate(one.rate, now_);
    if (one.stage != Stage::kAwaitingMove && one.stage != Stage::kHandover) one.next_at = now_;
  }
}

}  // namespace failsim
