// Finds out why each move began, and why a live migration failed.
#include <algorithm>

#include "cluster/vm/task_result.h"
#include "node/incident/inquiry.h"
#include "node/incident/phrases.h"

namespace failsim::incident {

Draft& Inquiry::origin_of_move(const Role& role, const Record& event) {
  const std::int64_t time = event.wall_time_ns();
  const std::string source = object_of(event.node());
  const Episodes::Episode* episode = nullptr;
  std::string text = "The cluster moved roles.";
  switch (event.context().trigger()) {
    case pb::TRIGGER_MOVE:
      if (event.context().is_reset()) return requested(event, "");
      if (event.context().is_requested() || !event.kind().ends_with("-moves")) {
        // Without the ID of their requests, moves that are close in time share an incident.
        const bool is_known = !event.context().request_id().empty();
        return planned(event,
                       is_known ? " requested a move of " + role.name + "." : " requested a move.");
      }
      break;
    case pb::TRIGGER_DRAIN:
      episode = drains_.latest(source, time);
      break;
    case pb::TRIGGER_NETWORK:
      episode = networks_.latest(role.object(), time);
      break;
    case pb::TRIGGER_FAILURE:
      episode = failed_resources_.latest(role.object(), time);
      break;
    case pb::TRIGGER_FAILBACK:
      text = "The cluster failed roles back to " + field(event, "target") + ".";
      break;
    case pb::TRIGGER_BALANCER:
      text = "The cluster balanced the load of its nodes (AutoBalancerLevel).";
      break;
    case pb::TRIGGER_SAME_NODE:
      text = "The cluster moved roles to satisfy an affinity rule.";
      break;
    default:
      break;
  }
  return episode != nullptr ? *episode->draft : planned(Cause::Kind::kCluster, text, time);
}

void Inquiry::follow_jobs(const Role& vm) {
  const Record* move = nullptr;
  for (const Record* event : vm.events) {
    const std::int64_t time = event->wall_time_ns();
    if (is(*event, "vm-moves")) move = event;
    const bool is_end = is(*event, "task") && field(*event, "task_kind") == "migrate";
    const TaskId id =
        (is_end ? event_field(*event, "task") : event_field(*event, "job_id")).number();
    if (id == 0) {
      if (!is(*event, "migration-failed")) continue;
      Draft* drain =
          event->context().is_requested() ? nullptr : drains_.at(object_of(event->node()), time);
      quote(drain != nullptr
                ? *drain
                : draft_for({Cause::Kind::kCluster, "The cluster refused a live migration."}, time),
            *event);
      continue;
    }
    Job& job = jobs_[id];
    if (job.events.empty()) {
      job.vm = &vm;
      job.link.first = event->node();
      if (move != nullptr && move->wall_time_ns() == time) job.move = move;
    }
    if (is(*event, "migrated")) job.link.second = event->node();
    if (is(*event, "migration-failed"))
      job.link.second = state_.names().find_node(field(*event, "target"));
    job.events.push_back(event);
  }
}

void Inquiry::follow_job(TaskId id, Job& job) {
  if (const pb::Task* task = state_.task(id))
    job.link = {task->job().source(), task->job().target()};
  const Record& first = *job.events.front();
  const bool has_beginning =
      is(first, "queued") || field(first, "to") == "Setup" || first.context().is_requested();
  job.origin = has_beginning ? &origin_of_move(*job.vm, job.move != nullptr ? *job.move : first)
                             : &planned(Cause::Kind::kUnknown,
                                        "VMs were migrated. The events that say why are gone.",
                                        first.wall_time_ns());
  const std::string vm = job.vm->object();
  const Record* report = nullptr;
  bool has_ended = false;
  for (const Record* event : job.events) {
    const std::int64_t time = event->wall_time_ns();
    if (is(*event, "migration-failed")) report = event;
    has_ended = has_ended || is(*event, "task");
    if (is(*event, "queued") && reason_code(*event) == Why::MIGRATION_LIMIT) {
      remark(*job.origin, *event,
             {"@ waited in the migration queue.",
              vm,
              {history_.setting("MaximumParallelMigrations", time)}});
    } else if (is(*event, "migrated")) {
      Remark moved{"@ [was|were] live-migrated to #.", vm, {}, name_of(job.link.second)};
      const Record* arrival = event;
      if (job.move != nullptr && job.move->context().trigger() == pb::TRIGGER_DRAIN) {
        moved.settings = {history_.setting("MaximumParallelMigrations", time)};
        // The drain completes when the last VM has a new owner, which is before its job reports.
        for (const Record* earlier : between(job.vm->events, first.wall_time_ns(), time)) {
          if (is(*earlier, "owner") && reason_code(*earlier) == Why::LIVE_MIGRATION)
            arrival = earlier;
        }
      }
      remark(*job.origin, *arrival, moved);
    } else if (is(*event, "pages-complete")) {
      follow_post_copy(job, *event);
    } else if (is(*event, "not-converging")) {
      const Verdict slow = blame_.for_transfer(job.link, *job.vm, true, first.wall_time_ns(), time);
      for (const Suspect* suspect : slow.causes.empty() ? slow.candidates : slow.causes)
        draft_of(*suspect).may_have_contributed = true;
      quote(*job.origin, *event);
    } else if (is(*event, "digest") && !event_field(*event, "match").flag()) {
      const Verdict verdict =
          blame_.for_harm(Harm::kLosesPage, job.link.first, nullptr, first.wall_time_ns(), time);
      quote(draft_for(verdict, "A migration corrupted the memory of a VM.", time), *event);
    } else if (is(*event, "task") && event_field(*event, "result").named().value() != 0) {
      job.failure = &cause_of_failed_job(job, *event);
      job.failure->incident.failed_jobs.push_back(id);
    }
  }
  if (!has_ended && state_.task(id) != nullptr && !state_.task(id)->complete()) {
    remark(*job.origin, first,
           {"@ [is|are] still being migrated to #.", vm, {}, name_of(job.link.second)});
    job.origin->is_unresolved = true;
  }
  if (job.failure == nullptr) return;
  const Record& end = report != nullptr ? *report : *job.events.back();
  if (job.failure == absences_.at(object_of(job.link.first), end.wall_time_ns())) {
    // The incident already says what happened to the source node, and where the VM went.
    remark(*job.failure, end,
           {"The live [migration|migrations] of @ to # failed.", vm, {}, name_of(job.link.second)});
    job.failure->has_failure = true;
  } else {
    quote(*job.failure, end);
  }
  if (job.origin != job.failure)
    remark(*job.origin, first, {"@ began a live migration that did not complete.", vm});
}

// Each wait for a page may be too short for an outage, although the guest hardly gets to run.
void Inquiry::follow_post_copy(const Job& job, const Record& end) {
  const auto began =
      std::ranges::find_if(job.events, [](const Record* event) { return is(*event, "post-copy"); });
  const std::int64_t time = end.wall_time_ns();
  const std::int64_t start =
      (began != job.events.end() ? *began : job.events.front())->wall_time_ns();
  const Duration waited =
      static_cast<Duration>(event_field(end, "stalled_us").number()) * kMicrosecond;
  if (waited < history_.cluster_value("GuestWaitThreshold", time) * kMillisecond ||
      2 * waited < time - start)
    return;
  const Verdict slow = blame_.for_transfer(job.link, *job.vm, true, start, time);
  Draft& draft =
      slow.is_empty() ? *job.origin : draft_for(slow, "The pages of a post-copy were late.", start);
  draft.has_failure = true;
  remark(draft, end,
         {"@ waited for pages during most of a post-copy (#).",
          job.vm->object(),
          {},
          span_text(waited) + " of " + span_text(time - start)});
}

Draft& Inquiry::cause_of_failed_job(const Job& job, const Record& end) {
  const std::int64_t start = job.events.front()->wall_time_ns();
  const std::int64_t time = end.wall_time_ns();
  const auto result = static_cast<VMTaskResult>(event_field(end, "result").named().value());
  const std::string migration = "live migration of " + job.vm->name;
  if (result == VMTaskResult::kCancelled) {
    if (const Verdict point = blame_.for_cancel(time); !point.causes.empty())
      return draft_for(point, "", time);
    return planned(end, " canceled the " + migration + ".");
  }
  const bool is_target_paused = std::ranges::any_of(
      job.events, [](const Record* event) { return reason_code(*event) == Why::TARGET_PAUSED; });
  if (const auto pauses = between(pauses_[job.link.second], start, time);
      is_target_paused && !pauses.empty()) {
    const Record& pause = *pauses.back();
    return event_field(pause, "drain").flag()
               ? drain_of(pause)
               : requested(pause, " paused " + name_of(pause.node()) + ".");
  }
  const bool is_slow = result == VMTaskResult::kTimeOutError;
  const std::int64_t lately =
      std::max(start, blame_.before(time, 2 * history_.detection_time(time) + kSecond));
  for (const NodeId node : {job.link.first, job.link.second}) {
    if (const auto* absence = absences_.first_within(object_of(node), lately, time))
      return *absence->draft;
  }
  const bool has_failed_check = std::ranges::any_of(
      job.events, [](const Record* event) { return !field(*event, "check").empty(); });
  if (Draft* silence = silences_.at(object_of(job.link.second), time);
      silence != nullptr && has_failed_check)
    return *silence;
  if (has_failed_check || time == start)
    return draft_for(
        {Cause::Kind::kCluster, "The " + migration + " did not pass the cluster's checks."}, time);
  if (end.context().is_requested())
    return requested(end, "'s request ended the " + migration + ".");
  Verdict verdict =
      blame_.for_harm(Harm::kCrashesGuest, kNoNode, job.vm, blame_.before(lately, kSecond), time);
  if (verdict.is_empty() && result == VMTaskResult::kOutOfMemoryError) {
    verdict = blame_.for_harm(Harm::kTakesMemory, job.link.second, nullptr, lately, time);
  }
  if (verdict.is_empty() && result == VMTaskResult::kDiskRelatedError) {
    verdict = blame_.for_harm(Harm::kStallsVolume, job.link.second, nullptr, lately, time);
  }
  if (verdict.is_empty()) verdict = blame_.for_transfer(job.link, *job.vm, is_slow, lately, time);
  if (verdict.is_empty()) verdict = blame_.for_lost_quorum(lately);
  // The Setup and Move phases also wait for messages between each node and the leader.
  const bool waited_for_leader =
      is_slow && std::ranges::any_of(job.events, [](const Record* event) {
        return is(*event, "migration-failed") &&
               (field(*event, "phase") == "Setup" || field(*event, "phase") == "Move");
      });
  for (const NodeId node : {job.link.first, job.link.second}) {
    if (verdict.is_empty() && waited_for_leader) verdict = blame_.for_silence(node, lately, time);
  }
  // The job may have ended because its guest was already lost.
  for (const pb::Outage& outage : job.vm->outages) {
    if (verdict.is_empty() && outage.cause() != pb::Outage::LIVE_MIGRATION &&
        outage.cause() != pb::Outage::PAGE_WAIT && !outage.resumed_in_place() &&
        outage.start_ns() <= time && time <= end_of(outage))
      return cause_of(*job.vm, outage);
  }
  const bool is_diverging = std::ranges::any_of(
      job.events, [](const Record* event) { return is(*event, "not-converging"); });
  if (verdict.is_empty() && (is_slow || is_diverging)) {
    return draft_for(
        {Cause::Kind::kCluster, "The " + migration + " could not finish within its limits."}, time);
  }
  return draft_for(verdict, "The " + migration + " failed.", time);
}

}  // namespace failsim::incident
